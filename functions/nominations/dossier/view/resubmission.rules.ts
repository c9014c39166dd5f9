import { type Slot, slotNames } from "#schemas/catalogue/documents/slots.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { textFields } from "#schemas/nominations/dossier-texts.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { ReturnReason } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { filesOfVersion } from "../../documents/file-order.rules.ts";
import { isWholeScan } from "../../documents/whole-scan.rules.ts";
import { formatPoints } from "../../scores/scores.rules.ts";
import type { DossierContent } from "../../submit/dossier-version.rules.ts";

const comparedFields = ["nomineeName", "position", ...textFields] as const;

/** One changed line: the words that differ, between the words that stayed. */
export type LineEdit = {
  readonly before: string;
  readonly removed: string;
  readonly added: string;
  readonly after: string;
};

export type DossierChange =
  | {
      readonly kind: "text";
      readonly field: (typeof comparedFields)[number] | "scores";
      readonly edits: readonly LineEdit[];
    }
  /** With nothing added or removed, the pages were reordered. */
  | {
      readonly kind: "files";
      readonly added: readonly AcceptedFile[];
      readonly removed: readonly AcceptedFile[];
    }
  | { readonly kind: "turns"; readonly turned: readonly AcceptedFile[] };

/** A document, or the typed text if `slot` is undefined, that was asked about or changed. */
export type RevisedPart = {
  readonly slot: Slot | undefined;
  readonly requests: readonly string[];
  readonly changes: readonly DossierChange[];
};

type UnitReply = { readonly text: string; readonly by: "unit" | "writer" };

export const readReply = ({ facts: { reply: text }, actor }: NominationEvent): UnitReply | undefined =>
  text === undefined
    ? undefined
    : { text, by: actor.kind === "person" && actor.role !== "officer" ? "writer" : "unit" };

export function findReply(events: readonly NominationEvent[], version: number): UnitReply | undefined {
  const event = events.find(({ kind, facts }) => kind === "resubmitted" && facts.version === String(version));
  return event && readReply(event);
}

export type Resubmission = {
  readonly returnedBy: StageName | undefined;
  readonly submittedAt: Instant;
  /** Those of a vote, which name no part. */
  readonly reasons: readonly string[];
  readonly reply: UnitReply | undefined;
  /** The parts that were asked about come first. */
  readonly parts: readonly RevisedPart[];
};

/**
 * Finds the sequence number of the stage whose return led to a dossier version. Every opened stage and every earlier
 * revision has taken one number.
 */
export function findReturnStageSeq(events: readonly NominationEvent[], version: number): number | undefined {
  const event = events.filter(({ kind }) => kind === "returned")[version - 2];
  if (!event) return undefined;
  const opened = events.filter(({ kind, number }) => kind === "stage-opened" && number < event.number);
  return opened.length + version - 2;
}

/** Puts each request beside what changed in the part that it concerns. */
export function compareVersions(
  previous: DossierContent,
  current: DossierContent,
  files: readonly DossierFile[],
  reasons: readonly ReturnReason[],
): readonly RevisedPart[] {
  const filesIn = (version: DossierContent, slot: Slot) =>
    filesOfVersion(version, files).filter((file) => file.slot === slot);
  // A version from before format 5 did not record the position.
  const fields = comparedFields.filter((field) => field !== "position" || previous[field] !== undefined);
  const scanIn = (version: DossierContent) => filesOfVersion(version, files).filter(isWholeScan);
  // A change to the whole scan answers each paper that was asked for, and is shown beside those requests.
  const inScan = reasons.flatMap(({ slot }) => (!slot || (slot === "score-sheet" && current.scores) ? [] : slot));
  const scanChanges = inScan.length > 0 ? compareFiles(scanIn(previous), scanIn(current)) : [];
  return [undefined, ...slotNames.filter((slot) => slot !== "whole-dossier" || scanChanges.length === 0)]
    .map((slot) => ({
      slot,
      requests: reasons.filter((request) => request.slot === slot).map(({ reason }) => reason),
      changes:
        slot === undefined
          ? fields.flatMap((field) => compareText(field, previous[field], current[field]))
          : [
              ...compareFiles(filesIn(previous, slot), filesIn(current, slot)),
              ...(inScan.includes(slot) ? scanChanges : []),
              ...(slot === "score-sheet" ? compareText("scores", listScores(previous), listScores(current)) : []),
            ],
    }))
    .filter(({ requests, changes }) => requests.length + changes.length > 0)
    .toSorted((a, b) => Number(b.requests.length > 0) - Number(a.requests.length > 0));
}

/** Compares by content, so that the same file sent again is no change. */
function compareFiles(before: readonly AcceptedFile[], after: readonly AcceptedFile[]): readonly DossierChange[] {
  const [old, fresh] = [before.map(({ sha256 }) => sha256), after.map(({ sha256 }) => sha256)];
  const turned = after.filter((file) => {
    const earlier = before.filter(({ sha256 }) => sha256 === file.sha256);
    return earlier.length > 0 && earlier.every((one) => one.turned !== file.turned);
  });
  const turns = turned.length > 0 ? [{ kind: "turns", turned } as const] : [];
  if (old.join() === fresh.join()) return turns;

  const added = after.filter(({ sha256 }) => !old.includes(sha256));
  return [{ kind: "files", added, removed: before.filter(({ sha256 }) => !fresh.includes(sha256)) }, ...turns];
}

const listScores = ({ scores = [] }: DossierContent): string =>
  scores
    .map(
      ({ criterion, self }) =>
        `${criterion.name}: ${[formatPoints(self.points, "vi"), self.reached, self.evidence].filter((part) => part !== "").join(" · ")}`,
    )
    .join("\n");

function compareText(
  field: Extract<DossierChange, { kind: "text" }>["field"],
  before = "",
  after = "",
): readonly DossierChange[] {
  return before === after ? [] : [{ kind: "text", field, edits: diffLines(before, after) }];
}

/** Pairs dropped and new lines, the most similar first. Moved lines are no edit. */
export function diffLines(before: string, after: string): readonly LineEdit[] {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)];
  const dropped = new Set(oldLines.filter((line) => !newLines.includes(line)));
  const added = newLines.filter((line) => !oldLines.includes(line));
  const pairs =
    added.length * dropped.size > maxComparedPairs
      ? []
      : added.flatMap((line) => [...dropped].map((old) => ({ old, line, edit: diffWords(old, line) })));
  const edits = new Map<string, LineEdit>();
  for (const { old, line, edit } of pairs.toSorted((a, b) => keptLength(b.edit) - keptLength(a.edit))) {
    if (!edits.has(line) && dropped.delete(old)) edits.set(line, edit);
  }
  return [
    ...added.map((line) => edits.get(line) ?? diffWords("", line)),
    ...[...dropped].map((line) => diffWords(line, "")),
  ];
}

/** Above this the text was rewritten, and is shown as whole lines. */
const maxComparedPairs = 2500;

const splitLines = (text: string) => text.split("\n").filter((line) => line.trim() !== "");

const keptLength = ({ before, after }: LineEdit) => before.length + after.length;

function diffWords(oldLine: string, newLine: string): LineEdit {
  const [old, fresh] = [oldLine.split(" "), newLine.split(" ")];
  const start = countCommon(old, fresh);
  const end = countCommon(old.slice(start).toReversed(), fresh.slice(start).toReversed());
  return {
    before: fresh.slice(0, start).join(" "),
    removed: old.slice(start, old.length - end).join(" "),
    added: fresh.slice(start, fresh.length - end).join(" "),
    after: fresh.slice(fresh.length - end).join(" "),
  };
}

function countCommon(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((word, at) => word !== b[at]);
  return index === -1 ? a.length : index;
}
