import { build } from "esbuild";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { manifest } from "../../functions/manifest.ts";
import { bundling } from "../../schemas/bundling.ts";
import { bundledFunctions } from "./bundled-functions.ts";
import type { Figure } from "./figure.ts";
import { median } from "./percentile.ts";

const subject = "bundles";
const root = join(import.meta.dirname, "../..");
const loads = 9;
/** The most that a function of pages may take to load, measured in the database's client alone. */
const clientsAim = 1.25;

/** How many bundles there are, how large, and how long a fresh process takes to load a usual one. */
export const bundles = async (): Promise<Figure[]> => {
  using bundled = await bundledFunctions();
  const files = bundled.files
    .map((file) => ({ ...file, kilobytes: statSync(file.path).size / 1000 }))
    .sort((one, other) => one.kilobytes - other.kilobytes);
  const usual = files[Math.floor(files.length / 2)];
  const largest = files.at(-1);
  if (!usual || !largest) throw new Error("there are no bundles");
  const total = files.reduce((sum, { kilobytes }) => sum + kilobytes, 0);

  return [
    { subject, figure: "functions", value: files.length, unit: "count" },
    { subject, figure: "all together", value: total / 1000, unit: "MB" },
    { subject, figure: `largest (${largest.name})`, value: largest.kilobytes, unit: "KB" },
    { subject, figure: `median (${usual.name})`, value: usual.kilobytes, unit: "KB" },
    { subject, figure: "loading the median, fresh process", ...loading(usual.path) },
    ...(await besideClient(files)),
  ];
};

/**
 * What somebody's first click waits for: each function of pages, in turn with the client that all of them need, as it
 * comes. Time of the processor, since others may be at work here, too. The page that only says that there is nothing
 * stands for what no page can do without: frame, schemas and keys.
 */
const besideClient = async (
  files: readonly { readonly name: string; readonly path: string }[],
): Promise<Figure[]> => {
  const folder = mkdtempSync(join(tmpdir(), "client-"));
  const client = join(folder, "client.js");
  const least = join(folder, "least.js");
  try {
    const contents = `import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
      export const handler = () => new DynamoDBClient({});`;
    const stdin = { contents, resolveDir: import.meta.dirname };
    const smallest = manifest.ReadPages.routes["GET /{path+}"];
    await Promise.all([
      build({ ...bundling, stdin, outfile: client }),
      build({ ...bundling, entryPoints: [smallest], absWorkingDir: root, outfile: least }),
    ]);
    const beside = (path: string) => {
      const turns = Array.from({ length: loads }, () => [load(path), load(client)] as const);
      return median(turns.map(([own]) => own)) / median(turns.map(([, alone]) => alone));
    };
    const figure = (what: string) => `loading ${what}, beside the database's client alone`;
    const pages = new Map<string, object>(Object.entries(manifest));
    return [
      { subject, figure: figure("the smallest page"), value: beside(least), unit: "×" },
      ...files
        .filter(({ name }) => "routes" in (pages.get(name) ?? {}) && name !== "ServeAssets")
        .map(({ name, path }): Figure => ({
          subject,
          figure: figure(name),
          value: beside(path),
          unit: "×",
          aim: clientsAim,
        })),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

const program = `const begun = process.cpuUsage();
require(process.argv[1]);
const { user, system } = process.cpuUsage(begun);
process.stdout.write(String((user + system) / 1000));
process.exit();`;

const load = (path: string): number =>
  Number(execFileSync(process.execPath, ["-e", program, path], { encoding: "utf8", env: {} }));

const loading = (path: string) =>
  ({ value: median(Array.from({ length: loads }, () => load(path))), unit: "ms" }) as const;
