import type { NewEvent, NominationEvent } from "../../../schemas/event.ts";
import { type Freeze, FreezeKind, FreezeOutcome } from "../../../schemas/freeze.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { type Instant, Line, type LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { actorFromSeat } from "../../platform/pure/permissions.ts";
import {
  extractCitations,
  formatCitationNumber,
} from "../../nominations/describe/citations.rules.ts";
import { resumeAfterHold } from "../../nominations/freeze.rules.ts";

/** Maximum length of the reference to the document that justifies a freeze. */
export const maxDocumentRefChars = 200;
const maxNoteChars = 2000;

/** Whether to freeze a nomination or lift its freeze. */
export type FreezeActionName = "freeze" | "lift";

/** A validated request to freeze a nomination or lift its freeze. */
export type FreezeAction =
  | { readonly act: "freeze"; readonly mark: Omit<Freeze, "at" | "by"> }
  | { readonly act: "lift"; readonly outcome: FreezeOutcome; readonly note: string };

/** A validation error of the freeze form. */
export type FreezeError = {
  readonly field: "kind" | "paper" | "outcome" | "note";
  readonly problem: "missing" | "long" | "future";
};

/** Unvalidated input of the freeze form. */
export type FreezeFormInput = Readonly<Record<FreezeError["field"], string>>;

/** The validated action, or the validation errors. */
type FreezeFormResult =
  | { readonly outcome: "complete"; readonly action: FreezeAction }
  | { readonly outcome: "incomplete"; readonly errors: readonly FreezeError[] };

/**
 * Reads and normalises the freeze form's fields without validating them, so that the form can be
 * refilled.
 */
export const readFreezeFormInput = (form: URLSearchParams): FreezeFormInput => ({
  kind: singleValue(form, "kind"),
  paper: Line.parse(form.get("paper") ?? ""),
  outcome: singleValue(form, "outcome"),
  note: Prose.parse(form.get("note") ?? ""),
});

/**
 * Validates the freeze form. Freezing needs a kind and a document that is not dated in the future;
 * lifting needs an outcome. Both need a note.
 */
export const validateFreezeForm = (
  act: FreezeActionName,
  { kind, paper, outcome, note }: FreezeFormInput,
  today: LocalDate,
): FreezeFormResult => {
  const [parsedKind, parsedOutcome] = [
    FreezeKind.safeParse(kind),
    FreezeOutcome.safeParse(outcome),
  ];
  const cited = parseDocumentRef(paper);
  const errors: FreezeError[] = [
    ...(act === "freeze"
      ? [
          ...(parsedKind.success ? [] : [{ field: "kind", problem: "missing" } as const]),
          ...validateText("paper", paper, maxDocumentRefChars),
          ...((cited.date ?? today) > today
            ? [{ field: "paper", problem: "future" } as const]
            : []),
        ]
      : parsedOutcome.success
        ? []
        : [{ field: "outcome", problem: "missing" } as const]),
    ...validateText("note", note, maxNoteChars),
  ];
  if (errors.length > 0) return { outcome: "incomplete", errors };
  if (act === "freeze" && parsedKind.success) {
    return {
      outcome: "complete",
      action: { act, mark: { kind: parsedKind.data, paper, ...cited, note } },
    };
  }
  return act === "lift" && parsedOutcome.success
    ? { outcome: "complete", action: { act, outcome: parsedOutcome.data, note } }
    : { outcome: "incomplete", errors };
};

const validateText = (field: "paper" | "note", text: string, maxChars: number): FreezeError[] => {
  if (text === "") return [{ field, problem: "missing" }];
  return text.length > maxChars ? [{ field, problem: "long" }] : [];
};

/** Returns a field's value, or an empty string if it was sent more than once. */
const singleValue = (form: URLSearchParams, field: string): string => {
  const [value = "", ...others] = form.getAll(field);
  return others.length > 0 ? "" : value;
};

/** Extracts the number and date of the cited document. Empty unless the line cites exactly one. */
const parseDocumentRef = (line: string): Pick<Freeze, "number" | "date"> => {
  const [cited, ...others] = extractCitations(line);
  if (cited === undefined || others.length > 0) return {};
  const number = formatCitationNumber(cited);
  if (isTruncatedNumber(line, number)) return {};
  return { number, ...(cited.date !== undefined && { date: cited.date }) };
};

/**
 * Detects a truncated document number. Inspectorates use codes such as `TTr`, which the citation
 * parser reads only in part.
 */
const isTruncatedNumber = (line: string, number: string): boolean => {
  const compact = line
    .normalize("NFC")
    .replace(/\s*[-–—]\s*/gu, "-")
    .replace(/\s*\/\s*/gu, "/");
  return /^\p{L}/u.test(compact.slice(compact.indexOf(number) + number.length));
};

/**
 * How a nomination's freeze changed since the form was shown: not at all, by this same action, or
 * by another.
 */
type FreezeChange = "nothing" | "the same" | "something else";

/**
 * Distinguishes a duplicate submission from a conflicting change to a nomination's freeze. `shown`
 * is the nomination's event count when the form was shown.
 */
export const detectFreezeChange = (
  events: readonly NominationEvent[],
  shown: number,
  action: FreezeAction,
  personId: string,
): FreezeChange => {
  const laterEvents = events.filter(
    ({ number, kind }) => number > shown && (kind === "frozen" || kind === "unfrozen"),
  );
  const [first, ...others] = laterEvents;
  if (!first) return "nothing";
  return others.length === 0 && isSameAction(first, action, personId)
    ? "the same"
    : "something else";
};

const isSameAction = (
  { kind, facts, actor }: NominationEvent,
  action: FreezeAction,
  personId: string,
): boolean => {
  if (actor.kind !== "person" || actor.personId !== personId) return false;
  if (action.act === "lift") {
    const { outcome, note } = action;
    return kind === "unfrozen" && facts["outcome"] === outcome && facts["note"] === note;
  }
  const { mark } = action;
  return (
    kind === "frozen" &&
    facts["freeze"] === mark.kind &&
    facts["paper"] === mark.paper &&
    facts["note"] === mark.note
  );
};

/** A nomination after a freeze action, with the event to record. */
type FreezeUpdate = {
  readonly after: Nomination;
  readonly event: NewEvent;
  /** The updated stage, if lifting the freeze extended its due date. */
  readonly stage?: StageRecord;
};

/**
 * Computes the result of freezing a nomination or lifting its freeze. Lifting ensures that the
 * holder has enough time left.
 */
export const applyFreezeAction = (
  nomination: Nomination,
  stage: StageRecord | undefined,
  action: FreezeAction,
  { seat, at }: { readonly seat: PersonRole; readonly at: Instant },
): FreezeUpdate => {
  const event = { ...buildFreezeEvent(nomination, stage, action), at, actor: actorFromSeat(seat) };
  if (action.act === "freeze") {
    const frozen = { ...action.mark, at, by: seat.personId };
    return { after: { ...nomination, frozen, updatedAt: at }, event };
  }
  const { frozen: _frozen, ...unfrozen } = nomination;
  return { ...resumeAfterHold(unfrozen, stage, at), event };
};

/** Builds the audit event's kind and facts for a freeze action. */
const buildFreezeEvent = (
  { frozen }: Pick<Nomination, "frozen">,
  stage: Pick<StageRecord, "stage"> | undefined,
  action: FreezeAction,
): Pick<NewEvent, "kind" | "facts"> => {
  const stageFact: NewEvent["facts"] = stage ? { stage: stage.stage } : {};
  if (action.act === "lift") {
    const { outcome, note } = action;
    const paper = frozen ? { paper: frozen.paper } : {};
    return { kind: "unfrozen", facts: { ...stageFact, ...paper, outcome, note } };
  }
  const { kind, paper, number, date, note } = action.mark;
  return {
    kind: "frozen",
    facts: {
      ...stageFact,
      freeze: kind,
      paper,
      note,
      ...(number !== undefined && { paperNumber: number }),
      ...(date !== undefined && { paperDate: date }),
    },
  };
};
