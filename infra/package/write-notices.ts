import { readdirSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join, sep } from "node:path";
import * as z from "zod";

const Manifest = z.object({
  name: z.string(),
  version: z.string(),
  license: z.string(),
  author: z.union([z.string(), z.object({ name: z.string() }).transform(({ name }) => name)]).optional(),
});

type Library = z.infer<typeof Manifest> & { readonly texts: readonly string[] };

/** The last `node_modules` wins, because a package may have its own copy of another. */
const packageFolderPattern = /^.*\/node_modules\/(?:@[^/]+\/)?[^./][^/]*(?=\/)/u;

/**
 * Writes the licences of the libraries that the bundled files belong to, and lists their versions in CycloneDX. npm and
 * vulnerability scanners do not see a bundled library otherwise.
 */
export async function writeNotices(dist: string, bundledFiles: readonly string[]): Promise<void> {
  const folders = new Set(
    bundledFiles.flatMap((file) => packageFolderPattern.exec(file.replaceAll(sep, "/"))?.[0] ?? []),
  );
  const byRelease = new Map([...folders].map(readLibrary).map((library) => [formatRelease(library), library]));
  const libraries = [...byRelease.values()].toSorted((a, b) => (formatRelease(a) < formatRelease(b) ? -1 : 1));
  const heading = "Suy Tôn's bundles contain the following libraries.\n";
  await writeFile(join(dist, "THIRD-PARTY-NOTICES.txt"), [heading, ...libraries.map(formatNotice)].join("\n"));
  const bom = { bomFormat: "CycloneDX", specVersion: "1.5", version: 1, components: libraries.map(toComponent) };
  await writeFile(join(dist, "bundled.cdx.json"), `${JSON.stringify(bom, null, 2)}\n`);
}

function readLibrary(folder: string): Library {
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(?:licen[cs]e|notice|copying|copyright)/iu.test(entry.name))
    .map(({ name }) => read(name).trim());
  return { ...Manifest.parse(JSON.parse(read("package.json"))), texts };
}

const formatRelease = ({ name, version }: Library): string => `${name}@${version}`;

function formatNotice(library: Library): string {
  const { license, texts, author = "its authors" } = library;
  const reference = `By ${author}. The package contains no licence text; see https://spdx.org/licenses/${license}.`;
  const body = texts.length > 0 ? texts : [reference];
  return `${"-".repeat(80)}\n${formatRelease(library)} (${license})\n\n${body.join("\n\n")}\n`;
}

function toComponent({ name, version, license }: Library): object {
  const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
  return { type: "library", name, version, purl, licenses: [{ expression: license }] };
}
