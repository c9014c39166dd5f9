import { slots } from "../../../schemas/catalogue/documents/slots.ts";
import type {
  ProvinceSubmission,
  SubmissionEntry,
  SubmissionFile,
} from "../../../schemas/submissions/province-submission.ts";
import { filesOfVersion } from "../../nominations/files/file-order.rules.ts";
import { hashDossier } from "../../nominations/routing/submission.rules.ts";
import { Altered } from "../../platform/pure/errors.ts";
import { fileNameForType, toFileSlug } from "../../platform/pure/file-name.ts";
import type { Deps } from "../../ports/deps.ts";

export type ContentDeps = Pick<
  Deps,
  | "drawMinutes"
  | "files"
  | "hasher"
  | "mode"
  | "nominations"
  | "publicUrl"
  | "registry"
  | "sessions"
>;

type BundleFile = { readonly name: string; readonly read: () => Promise<Uint8Array> };

/** Loads the files of one folder. Its order never changes, so that a later part can resume in it. */
export type BundleFolder = () => Promise<readonly BundleFile[]>;

/** Lists a bundle's folders: the submission, the minutes of each vote, and each dossier. */
export function listBundleFolders(
  deps: ContentDeps,
  { entries, issue }: ProvinceSubmission,
): BundleFolder[] {
  const papers = [
    ...(issue?.signed ?? []).map((file, index) => stored(deps, `to-trinh-${index + 1}`, file)),
    ...(issue?.minutes ?? []).map((file, index) =>
      stored(deps, `bien-ban/bien-ban-hoi-dong-${index + 1}`, file),
    ),
  ];
  return [
    () => Promise.resolve(papers),
    ...entries.map((entry, index) => () => loadDossier(deps, entry, index)),
  ];
}

/** Names are ASCII, because older unzip programs garble any other. */
const stored = ({ files }: ContentDeps, path: string, file: SubmissionFile): BundleFile => ({
  name: path.replace(/[^/]+$/u, (name) => fileNameForType(name, file.type)),
  read: async () => {
    const [content, sha256] = await Promise.all([
      files.download(file.key, file.versionId),
      files.computeHash(file),
    ]);
    if (typeof content !== "object" || sha256 !== file.sha256)
      throw new Altered(`File ${file.key} does not match its hash`);
    return content.bytes;
  },
});

async function loadDossier(deps: ContentDeps, entry: SubmissionEntry, index: number) {
  const { nominationId, dossierVersion, name } = entry;
  if (nominationId === undefined || dossierVersion === undefined) return [];
  const [dossier, received] = await Promise.all([
    deps.nominations.findDossier(nominationId, dossierVersion),
    deps.nominations.listFiles(nominationId),
  ]);
  const files = dossier ? filesOfVersion(dossier, received) : [];
  if (!dossier || hashDossier({ ...dossier, files }, deps.hasher) !== dossier.hash)
    throw new Altered(`Version ${dossierVersion} of ${nominationId} does not match its hash`);
  const folder = `ho-so/${String(index + 1).padStart(3, "0")}-${toFileSlug(name).slice(0, 50)}`;
  return files.map((file, order) => {
    const title = toFileSlug(slots[file.slot].vi).slice(0, 30);
    return stored(deps, `${folder}/${String(order + 1).padStart(2, "0")}-${title}`, file);
  });
}
