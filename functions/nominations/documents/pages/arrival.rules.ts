/* An upload's key alone says where it goes. These rules say what happens if that place is no longer there. */

import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import {
  abandonsUpload,
  findChoiceTime,
  isSameBatch,
  isSameFile,
  listSiblings,
  wasChosenBefore,
  wasSentAfterChoice,
  wasSentBefore,
} from "./batches.rules.ts";
import { isHeld, listHeldVersions, pagesOf, splitAtReplacement } from "./unfinished.rules.ts";

const lostPlaceReasons = ["discarded-version", "page-taken", "same-page"] as const;

export type LostPlaceReason = (typeof lostPlaceReasons)[number];

/**
 * Judges a file that passed its inspection. Returns undefined if it takes its place, `obsolete` if its sender loses
 * nothing by its being dropped, and otherwise the reason that she is told.
 */
export function judgeArrival(
  files: readonly DossierFile[],
  file: AcceptedFile,
): LostPlaceReason | "obsolete" | undefined {
  const siblings = listSiblings(files, file).filter((other) => other.state === "accepted");
  const kept = siblings.filter((page) => !(isHeld(page) && page.removed));
  const occupant = kept.find(({ batch }) => batch?.index === file.batch?.index);
  if (occupant?.sha256 === file.sha256) return "obsolete";

  const reason = findLostPlace(files, file, siblings, occupant);
  if (reason === undefined) return siblings.length === 0 && wasAbandoned(files, file) ? "obsolete" : undefined;
  return needsTelling(files, file, reason) ? reason : "obsolete";
}

function findLostPlace(
  files: readonly DossierFile[],
  file: AcceptedFile,
  siblings: readonly AcceptedFile[],
  occupant: AcceptedFile | undefined,
): LostPlaceReason | undefined {
  const held = siblings.filter((page) => isHeld(page) && !page.removed);
  const hasEnded = siblings.length > 0 && held.length === 0;
  if (hasEnded) return siblings.every(isHeld) ? "discarded-version" : "page-taken";
  if (isSuperseded(files, file) || namesLeavingPage(files, file) || fillsDiscardedVersion(files, file))
    return "discarded-version";

  if (occupant) return "page-taken";
  return held.some((page) => isSameFile(page, file)) ? "same-page" : undefined;
}

/** Lists the pages of the other replacements of the whole paper that have taken effect. */
const listReplacements = (files: readonly DossierFile[], file: DossierFile): AcceptedFile[] =>
  files
    .filter((other) => other.state === "accepted")
    .filter((page) => page.slot === file.slot && page.batch?.replacesAll && !isHeld(page) && !isSameBatch(page, file));

/** Whether the whole paper has been replaced by files that were chosen after this one. */
export const isSuperseded = (files: readonly DossierFile[], file: DossierFile): boolean =>
  listReplacements(files, file).some((page) => wasChosenBefore(files, file, page));

/** Whether it would have left with the old version anyway, had its check been quicker. */
const wasSentBeforeReplacement = (files: readonly DossierFile[], file: DossierFile): boolean =>
  listReplacements(files, file).some((page) => wasSentBefore(file, findChoiceTime(files, page)));

/** Whether it replaces a page that has left, or that an earlier press has made part of the old version. */
function namesLeavingPage(files: readonly DossierFile[], file: AcceptedFile): boolean {
  const isNamed = ({ id }: AcceptedFile) => id === file.batch?.replaces;
  if (file.batch?.replaces === undefined) return false;
  if (!pagesOf(files, file.slot).some(isNamed)) return true;

  return listHeldVersions(files, file.slot).some(
    ({ replacesAll, old, arrived: [first] }) =>
      replacesAll && old.some(isNamed) && !wasSentBefore(file, findChoiceTime(files, first)),
  );
}

/** Until a replacement's first file is checked, it may turn out to be the earlier of the two. */
function fillsDiscardedVersion(files: readonly DossierFile[], file: AcceptedFile): boolean {
  const versions = listHeldVersions(files, file.slot);
  const isOwn = ({ arrived }: (typeof versions)[number]) => arrived.some((page) => isSameBatch(page, file));
  if (!splitAtReplacement(versions).discarded.some(isOwn)) return false;

  return versions.slice(0, versions.findIndex(isOwn)).some(({ replacesAll, arrived: [first] }) => {
    const hasBegun = listSiblings(files, first).some(({ batch }) => batch?.index === 0);
    return replacesAll && hasBegun && wasSentAfterChoice(files, file, first);
  });
}

/** Only a batch's first file counts. The files before a later one have arrived, and it fills their gap. */
function wasAbandoned(files: readonly DossierFile[], file: DossierFile): boolean {
  const { batch } = file;
  if (batch?.size === undefined || batch.index > 0) return false;
  return files.some(
    (other) => !isSameBatch(other, file) && abandonsUpload(other, batch) && !wasSentBefore(file, other.batch?.sentAt),
  );
}

/** One refusal speaks for all the pages of a discarded version. */
function needsTelling(files: readonly DossierFile[], file: AcceptedFile, reason: LostPlaceReason): boolean {
  const isNotice = (other: DossierFile) => other.state === "refused" && other.reason === reason && !other.removed;
  const isTold = reason === "discarded-version" && listSiblings(files, file).some(isNotice);
  const isSwappedIn =
    file.batch?.replaces !== undefined && pagesOf(files, file.slot).some((page) => isSameFile(page, file));
  return !isTold && !isSwappedIn && !wasSentBeforeReplacement(files, file) && !wasAbandoned(files, file);
}

/** Whether a refusal would tell its sender nothing that she needs. One that explains a gap is always shown. */
export function isObsoleteRefusal(
  files: readonly DossierFile[],
  file: Extract<DossierFile, { state: "refused" }>,
): boolean {
  const isOwn = ({ batch }: DossierFile) => batch?.index === file.batch?.index;
  const siblings = listSiblings(files, file);
  const held = siblings.filter((page) => page.state === "accepted" && isHeld(page) && !page.removed);
  const explainsGap = held.length > 0 && !held.some(isOwn);
  if (explainsGap || lostPlaceReasons.some((reason) => reason === file.reason)) return false;

  const isCopy = siblings.some((other) => isOwn(other) && other.name === file.name && other.size === file.size);
  return isCopy || wasAbandoned(files, file) || wasSentBeforeReplacement(files, file);
}
