import { slotNames } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";

/** Returns a dossier's files in reading order: by slot, then by page. Refused, removed and held ones are not in it. */
export const currentFiles = (files: readonly DossierFile[]): AcceptedFile[] =>
  files
    .filter((file) => file.state === "accepted")
    .filter((file) => !file.removed && !file.held && !isUnfinishedAddition(file))
    .toSorted((a, b) => slotNames.indexOf(a.slot) - slotNames.indexOf(b.slot) || (a.position ?? 0) - (b.position ?? 0));

/** Data format 20 marks one with `expected` alone. It has shown such pages of signed minutes, so those stay readable. */
const isUnfinishedAddition = ({ expected, nominationId }: AcceptedFile): boolean =>
  expected !== undefined && parseIdKind(nominationId) !== "session";

/** Returns the files of a submitted version as they were submitted, ignoring later moves and turns. */
export function filesOfVersion(
  { fileIds, turns }: Pick<DossierVersion, "fileIds" | "turns">,
  files: readonly DossierFile[],
): AcceptedFile[] {
  const accepted = files.filter((file) => file.state === "accepted");
  const submitted = fileIds.flatMap((id) => accepted.find((file) => file.id === id) ?? []);
  return submitted.map((file) => {
    const turned = turns ? turns[file.id] : getFormerTurn(file);
    return turned === file.turned ? file : { ...file, turned };
  });
}

/** Returns how a photo was turned in a record from before format 20, which stores no turns. */
export const getFormerTurn = ({ formerTurn, turned }: AcceptedFile): AcceptedFile["turned"] =>
  formerTurn === 0 ? undefined : (formerTurn ?? turned);
