import type { NewEvent, NominationEvent } from "../../../schemas/event.ts";
import { type Freeze, FreezeKind, FreezeOutcome } from "../../../schemas/freeze.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { type Instant, Line, type LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { citationsIn, citedNumber } from "../../nominations/describe/citations.rules.ts";
import { goingOn } from "../../nominations/freeze.rules.ts";

/** Longest line for a paper, and longest note, in characters. */
export const longestPaper = 200;
const longestNote = 2000;

/** Whether a nomination is to stay, or to go on. */
export type FreezeActName = "freeze" | "lift";

/** What the desk wants of a nomination. */
export type FreezeAct =
  | { readonly act: "freeze"; readonly mark: Omit<Freeze, "at" | "by"> }
  | { readonly act: "lift"; readonly outcome: FreezeOutcome; readonly note: string };

/** What is wrong with a form, by field. */
export type FreezeError = {
  readonly field: "kind" | "paper" | "outcome" | "note";
  readonly problem: "missing" | "long" | "future";
};

/** What was typed, by field. */
export type TypedFreeze = Readonly<Record<FreezeError["field"], string>>;

/** A complete act, or the fields that are wrong. */
type ReadFreeze =
  | { readonly outcome: "complete"; readonly wanted: FreezeAct }
  | { readonly outcome: "incomplete"; readonly errors: readonly FreezeError[] };

/** What a form holds, in one normal form; nothing of it is lost when it is refused. */
export const typedFreeze = (form: URLSearchParams): TypedFreeze => ({
  kind: only(form, "kind"),
  paper: Line.parse(form.get("paper") ?? ""),
  outcome: only(form, "outcome"),
  note: Prose.parse(form.get("note") ?? ""),
});

/** Reads a form for one of the two acts: only what it offers, a paper of today or before, a note. */
export const readFreeze = (
  act: FreezeActName,
  { kind, paper, outcome, note }: TypedFreeze,
  today: LocalDate,
): ReadFreeze => {
  const [aKind, anOutcome] = [FreezeKind.safeParse(kind), FreezeOutcome.safeParse(outcome)];
  const cited = citedPaper(paper);
  const errors: FreezeError[] = [
    ...(act === "freeze"
      ? [
          ...(aKind.success ? [] : [{ field: "kind", problem: "missing" } as const]),
          ...wrongText("paper", paper, longestPaper),
          ...((cited.date ?? today) > today
            ? [{ field: "paper", problem: "future" } as const]
            : []),
        ]
      : anOutcome.success
        ? []
        : [{ field: "outcome", problem: "missing" } as const]),
    ...wrongText("note", note, longestNote),
  ];
  if (errors.length > 0) return { outcome: "incomplete", errors };
  if (act === "freeze" && aKind.success) {
    return {
      outcome: "complete",
      wanted: { act, mark: { kind: aKind.data, paper, ...cited, note } },
    };
  }
  return act === "lift" && anOutcome.success
    ? { outcome: "complete", wanted: { act, outcome: anOutcome.data, note } }
    : { outcome: "incomplete", errors };
};

const wrongText = (field: "paper" | "note", text: string, most: number): FreezeError[] => {
  if (text === "") return [{ field, problem: "missing" }];
  return text.length > most ? [{ field, problem: "long" }] : [];
};

/** A choice that came twice is none. */
const only = (form: URLSearchParams, field: string): string => {
  const [value = "", ...more] = form.getAll(field);
  return more.length > 0 ? "" : value;
};

/** Number and date of the one paper that a line cites; nothing of a line that cites none or several. */
const citedPaper = (line: string): Pick<Freeze, "number" | "date"> => {
  const [cited, ...more] = citationsIn(line);
  if (cited === undefined || more.length > 0) return {};
  const number = citedNumber(cited);
  if (cutShort(line, number)) return {};
  return { number, ...(cited.date !== undefined && { date: cited.date }) };
};

/** Inspectorates write `TTr`, which citations of regulations do not know: half a number is none. */
const cutShort = (line: string, number: string): boolean => {
  const tight = line
    .normalize("NFC")
    .replace(/\s*[-–—]\s*/gu, "-")
    .replace(/\s*\/\s*/gu, "/");
  return /^\p{L}/u.test(tight.slice(tight.indexOf(number) + number.length));
};

/** What was done about a nomination's mark since a form was shown: this very act, or something else. */
type ActedSince = "nothing" | "the same" | "something else";

/**
 * Tells a form that was sent twice from one that somebody else was faster than. `shown` is the number
 * of events that the nomination had when the form was shown.
 */
export const actedSince = (
  events: readonly NominationEvent[],
  shown: number,
  wanted: FreezeAct,
  personId: string,
): ActedSince => {
  const since = events.filter(
    ({ number, kind }) => number > shown && (kind === "frozen" || kind === "unfrozen"),
  );
  const [first, ...more] = since;
  if (!first) return "nothing";
  return more.length === 0 && isThis(first, wanted, personId) ? "the same" : "something else";
};

const isThis = (
  { kind, facts, actor }: NominationEvent,
  wanted: FreezeAct,
  personId: string,
): boolean => {
  if (actor.kind !== "person" || actor.personId !== personId) return false;
  if (wanted.act === "lift") {
    const { outcome, note } = wanted;
    return kind === "unfrozen" && facts["outcome"] === outcome && facts["note"] === note;
  }
  const { mark } = wanted;
  return (
    kind === "frozen" &&
    facts["freeze"] === mark.kind &&
    facts["paper"] === mark.paper &&
    facts["note"] === mark.note
  );
};

/** A nomination after an act of the desk, with the event that tells of it. */
type Marked = {
  readonly after: Nomination;
  readonly event: NewEvent;
  /** Where the wait for its holder got more time. */
  readonly stage?: StageRecord;
};

/** Marks a nomination, or lets it go on with time enough for whoever holds it. */
export const marked = (
  nomination: Nomination,
  stage: StageRecord | undefined,
  wanted: FreezeAct,
  { seat, at }: { readonly seat: PersonRole; readonly at: Instant },
): Marked => {
  const event = { ...eventFor(nomination, stage, wanted), at, actor: actorIn(seat) };
  if (wanted.act === "freeze") {
    const frozen = { ...wanted.mark, at, by: seat.personId };
    return { after: { ...nomination, frozen, updatedAt: at }, event };
  }
  const { frozen: _frozen, ...free } = nomination;
  return { ...goingOn(free, stage, at), event };
};

/** What the chain says of an act; the same act of the same person is told the same. */
const eventFor = (
  { frozen }: Pick<Nomination, "frozen">,
  stage: Pick<StageRecord, "stage"> | undefined,
  wanted: FreezeAct,
): Pick<NewEvent, "kind" | "facts"> => {
  const where: NewEvent["facts"] = stage ? { stage: stage.stage } : {};
  if (wanted.act === "lift") {
    const { outcome, note } = wanted;
    const paper = frozen ? { paper: frozen.paper } : {};
    return { kind: "unfrozen", facts: { ...where, ...paper, outcome, note } };
  }
  const { kind, paper, number, date, note } = wanted.mark;
  return {
    kind: "frozen",
    facts: {
      ...where,
      freeze: kind,
      paper,
      note,
      ...(number !== undefined && { paperNumber: number }),
      ...(date !== undefined && { paperDate: date }),
    },
  };
};
