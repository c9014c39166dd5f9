import { type AcceptedFile, type DossierFile, maxFilesPerDocument } from "#schemas/files/dossier.ts";
import { isObsoleteRefusal, isSuperseded, judgeArrival } from "./arrival.rules.ts";
import { isSameBatch, joinBatch, wasSentBefore } from "./batches.rules.ts";
import { finishVersion, renumber } from "./finish.rules.ts";
import {
  applyChanges,
  asRemoved,
  describeVersion,
  hasPage,
  listHeldVersions,
  pagesOf,
  splitAtReplacement,
} from "./unfinished.rules.ts";

/** Returns the records to write when a checked file enters its slot. A refused file replaces no page. */
export function insertIntoSlot(files: readonly DossierFile[], checked: DossierFile): DossierFile[] {
  const file = joinBatch(files, checked);
  const changed = file.state === "refused" ? recordRefusal(files, file) : recordPage(files, file);
  return applyChanges(changed, listUnreachable(applyChanges(files, changed), file).map(asRemoved));
}

const recordRefusal = (files: readonly DossierFile[], file: Extract<DossierFile, { state: "refused" }>) =>
  isObsoleteRefusal(files, file) ? [asRemoved(file)] : [...clearRefusals(files, file), file];

function recordPage(files: readonly DossierFile[], file: AcceptedFile): DossierFile[] {
  if (judgeArrival(files, file) !== undefined) return [{ ...file, held: true, removed: true }];

  // Its digest covers its position, so it has one from the start.
  const position = Math.min(maxFilesPerDocument, (file.batch?.index ?? 0) + 1);
  const held: AcceptedFile = { ...file, held: true, position };
  const after = [...files, held];
  // Without script, and through the API, nobody says how many files follow, so each is a whole version.
  const version =
    file.batch?.size === undefined
      ? describeVersion(after, [held])
      : listHeldVersions(after, file.slot).find((one) => hasPage(one, held));
  return [...clearRefusals(files, file), ...(version?.missing === 0 ? finishVersion(after, version) : [held])];
}

/**
 * Lists the held pages that nothing can finish any more. A batch's first file may show that it was replaced. A version
 * that two replacements have followed goes too, so that the last one's write stays within a transaction's 100 items.
 */
function listUnreachable(files: readonly DossierFile[], { slot }: DossierFile): AcceptedFile[] {
  const versions = listHeldVersions(files, slot);
  const twiceDiscarded = splitAtReplacement(splitAtReplacement(versions).discarded).discarded;
  return versions
    .filter((version) => twiceDiscarded.includes(version) || isSuperseded(files, version.arrived[0]))
    .flatMap(({ arrived }) => arrived);
}

export const clearRefusals = (files: readonly DossierFile[], file: DossierFile): DossierFile[] =>
  files.filter((older) => clearsRefusal(file, older)).map(asRemoved);

/**
 * A new attempt clears the refusals of earlier ones. A page's refusal remains until its own gap is filled, as does any
 * other refusal in the evidence slot, or one that the sender could not yet have seen.
 */
function clearsRefusal(file: DossierFile, older: DossierFile): boolean {
  if (older.state !== "refused" || older.removed || older.slot !== file.slot) return false;
  if (wasSentBefore(file, older.receivedAt)) return false;
  if (!isSameBatch(older, file)) return older.slot !== "evidence";
  return older.batch?.index === file.batch?.index && (older.slot !== "evidence" || file.batch?.size !== undefined);
}

/** Returns the records to write so that a removed page stands where it stood. `copy` is its new record. */
export function restorePage(files: readonly DossierFile[], copy: AcceptedFile): DossierFile[] {
  const pages = pagesOf(files, copy.slot);
  const place = pages.filter(({ position = 0 }) => position < (copy.position ?? 0)).length;
  return renumber(pages.toSpliced(place, 0, copy), pages);
}

/**
 * Returns the records to write so that a file becomes page `to` (from 1); none if it already is, or if there is no such
 * page.
 */
export function movePage(files: readonly DossierFile[], file: DossierFile, to: number): AcceptedFile[] {
  const pages = pagesOf(files, file.slot);
  const page = pages.find(({ id }) => id === file.id);
  const occupant = pages[to - 1];
  if (!page || !occupant || page === occupant) return [];
  return renumber(pages.filter((other) => other !== page).toSpliced(to - 1, 0, page), pages);
}
