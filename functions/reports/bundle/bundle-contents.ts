import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { Altered } from "#functions/platform/pure/errors.ts";
import { fileNameForType, toFileSlug } from "#functions/platform/pure/files/file-name.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadDrawnContent } from "#functions/submissions/draw/load-drawn-content.ts";
import { arrangeAsPrinted } from "#functions/submissions/draw/printed-order.rules.ts";
import { drawSessionMinutes } from "#functions/votes/minutes/draw-session-minutes.ts";
import { arrangeSignedMinutes } from "#functions/votes/minutes/signed-minutes.rules.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ProvinceSubmission, SubmissionEntry, SubmissionFile } from "#schemas/submissions/province-submission.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { buildScoreWorkbook, withLaterPoints } from "./score-workbook.rules.ts";

export type ContentDeps = Pick<
  Deps,
  | "drawMinutes"
  | "files"
  | "hasher"
  | "makeWorkbook"
  | "nominations"
  | "publicUrl"
  | "readDrawnContent"
  | "registry"
  | "sessions"
>;

type BundleFile = { readonly name: string; readonly read: () => Promise<Uint8Array> };

/** Loads the files of one folder. Its order never changes, so that a later part can resume in it. */
export type BundleFolder = () => Promise<readonly BundleFile[]>;

/** Lists a bundle's folders: the submission, the minutes of each vote, and each dossier. */
export async function listBundleFolders(
  deps: ContentDeps,
  { drawn, entries, issue }: Pick<ProvinceSubmission, "drawn" | "entries" | "issue">,
): Promise<BundleFolder[]> {
  const found = await deps.nominations.findMany(entries.flatMap((one) => one.nominationId ?? []));
  const voteIds = new Set(found.flatMap((one) => one.blocResult?.meetingId ?? one.sessionId ?? []));
  const sheets = new Map(found.map(({ id, scoreSheet }) => [id, scoreSheet]));
  const sections = await loadPrintedSections(deps, drawn, entries);
  const papers = [
    ...(issue?.signed ?? []).map((file, index) => stored(deps, `to-trinh-${index + 1}`, file)),
    ...(issue?.minutes ?? []).map((file, index) => stored(deps, `bien-ban/bien-ban-hoi-dong-${index + 1}`, file)),
  ];
  return [
    () => Promise.resolve(papers),
    ...[...voteIds].toSorted((a, b) => a.localeCompare(b)).map((id) => () => loadMinutes(deps, id)),
    ...entries.map(
      (entry) => () => loadDossier(deps, entry, nameFolder(entry, sections), sheets.get(entry.nominationId ?? "")),
    ),
  ];
}

/** Only the paper itself says where it printed an entry. */
async function loadPrintedSections(deps: ContentDeps, drawn: SubmissionFile, entries: readonly SubmissionEntry[]) {
  const content = await loadDrawnContent(deps, drawn);
  if (!("address" in content)) throw new Altered(`The drawn file ${drawn.key} is not a proposal`);
  return arrangeAsPrinted(entries, content.appendix.sections);
}

/** Numbers a dossier's folder as the submission numbers its row: from 1 in each award's section. */
function nameFolder(entry: SubmissionEntry, sections: readonly (readonly SubmissionEntry[])[]): string {
  const section = sections.find((rows) => rows.includes(entry)) ?? [];
  const parent = sections.length > 1 ? `ho-so/muc-${sections.indexOf(section) + 1}` : "ho-so";
  return `${parent}/${String(section.indexOf(entry) + 1).padStart(3, "0")}-${toFileSlug(entry.name).slice(0, 50)}`;
}

/** Names are ASCII, because older unzip programs garble any other. */
const stored = ({ files }: ContentDeps, path: string, file: SubmissionFile): BundleFile => ({
  name: path.replace(/[^/]+$/u, (name) => fileNameForType(name, file.type)),
  read: async () => {
    const [content, sha256] = await Promise.all([files.download(file.key, file.versionId), files.computeHash(file)]);
    if (typeof content !== "object" || sha256 !== file.sha256)
      throw new Altered(`File ${file.key} does not match its hash`);
    return content.bytes;
  },
});

/** Loads the signed minutes of a meeting or a ballot. A ballot that has none gets them drawn, unsigned. */
async function loadMinutes(deps: ContentDeps, id: string): Promise<BundleFile[]> {
  const isMeeting = parseIdKind(id) === "meeting";
  const session = isMeeting ? undefined : await deps.sessions.find(id);
  if (!isMeeting && session?.state !== "announced") return [];

  const body = session?.allianceId === undefined ? "bo-phieu" : toFileSlug(session.bodyName).slice(0, 50);
  const path = `bien-ban/bien-ban-${isMeeting ? "hop-khoi" : body}-${id}`;
  const { pages, note } = arrangeSignedMinutes(await deps.sessions.listMeetingFiles(id));
  if (!session || pages.length > 0) {
    const signed = pages.map(({ number, file }) => stored(deps, `${path}-${number}`, file));
    if (!note) return signed;
    return [...signed, { name: `${path}-${note.ending}`, read: () => Promise.resolve(Buffer.from(note.text)) }];
  }

  const facts = { leaderId: session.leader?.organisationId, voted: new Set<string>() };
  const read = () => drawSessionMinutes(deps, session, () => Promise.resolve(facts));
  return [{ name: `${path}-chua-ky.pdf`, read }];
}

async function loadDossier(deps: ContentDeps, entry: SubmissionEntry, folder: string, sheet: Nomination["scoreSheet"]) {
  const { nominationId, dossierVersion, name } = entry;
  if (nominationId === undefined || dossierVersion === undefined) return [];
  const [dossier, received] = await Promise.all([
    deps.nominations.findDossier(nominationId, dossierVersion),
    deps.nominations.listFiles(nominationId),
  ]);
  const files = dossier ? filesOfVersion(dossier, received) : [];
  if (!dossier || hashDossier({ ...dossier, files }, deps.hasher) !== dossier.hash)
    throw new Altered(`Version ${dossierVersion} of ${nominationId} does not match its hash`);
  const documents = files.map((file, order) => {
    const title = toFileSlug(slots[file.slot].vi).slice(0, 30);
    return stored(deps, `${folder}/${String(order + 1).padStart(2, "0")}-${title}`, file);
  });
  if (!dossier.scores) return documents;
  const lines = withLaterPoints(dossier.scores, sheet);
  const read = () => deps.makeWorkbook(buildScoreWorkbook(name, lines));
  return [...documents, { name: `${folder}/${toFileSlug(slots["score-sheet"].vi)}.xlsx`, read }];
}
