import { awardOf } from "../../schemas/catalogue/awards.ts";
import { isDrawn, slotNames, type Slot } from "../../schemas/catalogue/slots.ts";
import type { AcceptedFile, DossierFile } from "../../schemas/dossier.ts";
import type { NominationEvent } from "../../schemas/event.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { Scale } from "../../schemas/scale.ts";
import { type DetailField, detailsOf } from "./editing.rules.ts";
import { currentFiles } from "./file-order.rules.ts";

/** A file that was not taken. */
export type RefusedFile = Extract<DossierFile, { state: "refused" }>;

/** `refused`: the last file was not taken; `fix`: a return asks for another one; `asked`: the head is to confirm it. */
export type EntryState = "done" | "missing" | "asked" | "refused" | "fix" | "optional";

/** One kind of paper, and where it stands. */
export type SlotEntry = {
  readonly slot: Slot;
  readonly required: boolean;
  /** Its files are separate documents, not the pages of one. */
  readonly several: boolean;
  readonly state: EntryState;
  readonly files: readonly AcceptedFile[];
  readonly refused: readonly RefusedFile[];
  /** Why it came back, until it was answered. */
  readonly reasons: readonly string[];
  /** Filled by points for each criterion of the cluster's scale, not by a file. */
  readonly byScale: boolean;
  readonly filled: boolean;
};

/** One field of the form, and where it stands. */
type TextEntry = {
  readonly field: DetailField;
  readonly required: boolean;
  readonly state: EntryState;
};

/** Everything a dossier consists of. */
export type Checklist = {
  readonly texts: readonly TextEntry[];
  readonly slots: readonly SlotEntry[];
  /** What a return says about the text, until the text was changed. */
  readonly textReasons: readonly string[];
};

/** A gap that stops a submission. */
export type Gap =
  | { readonly kind: "text"; readonly field: DetailField }
  | { readonly kind: "slot"; readonly slot: Slot; readonly byScale?: boolean };

/** Where a place of a dossier is filled, below the page of the nomination. */
export const slotPlace = ({
  slot,
  byScale,
  files: [file] = [],
  state,
}: Pick<SlotEntry, "slot"> & Partial<SlotEntry>): string => {
  if (byScale === true) return "scores";
  // The system's own papers come from the text, as long as there is no file of the unit's.
  if (!isDrawn(slot) || (file && !file.confirmed)) return `files#${slot}`;
  return file && state === "fix" ? "details" : "report";
};

/** `describedAt`: when the text was last changed, as the events say; `scale`: by which its cluster scores. */
type Facts = {
  readonly nomination: Nomination;
  readonly files: readonly DossierFile[];
  readonly describedAt?: Instant | undefined;
  readonly scale?: Scale | undefined;
};

/** What the award asks of this nominee, beside what is there. */
export const checklist = ({ nomination, files, describedAt, scale }: Facts): Checklist => ({
  texts: textEntries(nomination),
  slots: slotEntries(nomination, files, scale),
  textReasons:
    nomination.state === "returned" && (describedAt ?? "") <= nomination.since
      ? nomination.returnReasons.flatMap(({ slot, reason }) => (slot === undefined ? [reason] : []))
      : [],
});

/** Whose word on the system's own papers is awaited. */
export const askedHead = ({ head }: Pick<Nomination, "head">): string | undefined =>
  head?.answered ? undefined : head?.name;

/** For what papers are: a nomination, or all that came by one list. */
type Papered = Pick<
  Nomination,
  "award" | "head" | "state" | "since" | "returnReasons" | "scoreSheet"
>;

/** The papers that an award asks for, beside those that are there; with a scale, points in place of a score sheet. */
export const slotEntries = (
  of: Papered,
  files: readonly DossierFile[],
  scale?: Scale,
): readonly SlotEntry[] => {
  const { required, optional } = awardOf(of.award);
  return slotNames
    .filter((slot) => required.includes(slot) || optional.includes(slot))
    .map((slot) => {
      const entry = slotEntry(of, files, slot, required.includes(slot));
      const byScale = slot === "score-sheet" && (scale ?? of.scoreSheet) !== undefined;
      return byScale ? scoredEntry(of, entry) : entry;
    });
};

/** How many papers that must be there are missing. */
export const papersMissing = (entries: readonly SlotEntry[]): number =>
  entries.filter(({ required, filled }) => required && !filled).length;

/** What must still be filled before the dossier may go out. */
export const gapsOf = ({ texts, slots }: Checklist): readonly Gap[] => [
  ...texts.flatMap(({ field, state }) =>
    state === "missing" ? [{ kind: "text", field } as const] : [],
  ),
  ...slots.flatMap(({ slot, required, filled, byScale }) =>
    required && !filled ? [{ kind: "slot", slot, ...(byScale && { byScale }) } as const] : [],
  ),
];

const textEntries = (nomination: Nomination): TextEntry[] => {
  const details = detailsOf(nomination);
  const entry = (field: DetailField, required: boolean): TextEntry => ({
    field,
    required,
    state: details[field] !== "" ? "done" : required ? "missing" : "optional",
  });
  return [
    entry("nomineeName", true),
    ...(nomination.nominee.kind === "individual" ? [entry("position", true)] : []),
    entry("achievements", true),
    entry("earlierAwards", false),
  ];
};

const slotEntry = (
  nomination: Papered,
  all: readonly DossierFile[],
  slot: Slot,
  required: boolean,
): SlotEntry => {
  const here = all.filter((file) => file.slot === slot && !file.removed);
  const files = currentFiles(here);
  const refused = here.filter((file) => file.state === "refused");
  const answered =
    nomination.state !== "returned" || files.some((file) => file.receivedAt > nomination.since);
  const reasons = answered
    ? []
    : nomination.returnReasons.flatMap((asked) => (asked.slot === slot ? [asked.reason] : []));
  const state = (): EntryState => {
    if (reasons.length > 0) return "fix";
    if (refused.length > 0) return "refused";
    if (files.length > 0) return "done";
    if (isDrawn(slot) && askedHead(nomination) !== undefined) return "asked";
    return required ? "missing" : "optional";
  };
  return {
    slot,
    required,
    several: slot === "evidence",
    state: state(),
    files,
    refused,
    reasons,
    byScale: false,
    filled: files.length > 0,
  };
};

/** A score sheet that the unit fills by points; a file of before there was a scale does not count. */
const scoredEntry = (
  { state, since, returnReasons, scoreSheet }: Papered,
  entry: SlotEntry,
): SlotEntry => {
  const filled = scoreSheet?.lines.every(({ self }) => self.points !== undefined) ?? false;
  const reasons =
    state !== "returned" || (scoreSheet !== undefined && scoreSheet.at > since)
      ? []
      : returnReasons.flatMap(({ slot, reason }) => (slot === entry.slot ? [reason] : []));
  return {
    ...entry,
    byScale: true,
    filled,
    reasons,
    state: reasons.length > 0 ? "fix" : filled ? "done" : "missing",
  };
};

/** When the text of a nomination was last changed by its officers. */
export const describedAt = (events: readonly NominationEvent[]): Instant | undefined =>
  events.findLast(({ kind }) => kind === "described")?.at;
