import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { type Slot, slotNames, slots } from "../../../schemas/catalogue/slots.ts";
import { type StageName, stageOf } from "../../../schemas/catalogue/stages.ts";
import type { NewEvent } from "../../../schemas/event.ts";
import type { Nomination, ReturnReason, StageOutcome } from "../../../schemas/nomination.ts";
import { type Language, Prose } from "../../../schemas/primitives.ts";
import type { GivenPoints, ScoreSheet } from "../../../schemas/scores.ts";
import { readGiven, type ScoreError } from "../scores/scores.rules.ts";
import { reviewWords } from "./review.messages.ts";

/** What a reviewer answered, complete. */
export type Review =
  | {
      readonly answer: "approve";
      readonly score?: number;
      /** What the score comes from, where the cluster has a scale. */
      readonly given?: ReadonlyMap<string, GivenPoints>;
    }
  | { readonly answer: "return"; readonly reasons: readonly ReturnReason[] }
  | { readonly answer: "reject"; readonly reason: string };

/** A part of a dossier that may be sent back: a kind of paper, or the text of the form. */
type ReturnPart = Slot | "text";

/** What is missing from an answer, by field. */
export type ReviewError = {
  readonly field: string;
  readonly problem:
    | "choose"
    | "score"
    | "nothing-to-mend"
    | "reason-missing"
    | "reason-long"
    | "reject-reason"
    | "points";
  readonly part?: ReturnPart;
  readonly points?: ScoreError;
};

/** What was typed, by field; each once. */
export type TypedReview = Readonly<Record<string, string>>;

/** An answer; one to be completed; or something that the form does not offer. */
type ReadReview =
  | { readonly outcome: "complete"; readonly review: Review }
  | {
      readonly outcome: "incomplete";
      readonly errors: readonly ReviewError[];
      readonly typed: TypedReview;
    }
  | { readonly outcome: "not-offered"; readonly typed: TypedReview };

/** Longest reason, in characters. */
const longestReason = 2000;

/** What may be sent back of a dossier for this award, in the order of reading. */
export const partsOf = (award: AwardCode): readonly ReturnPart[] => {
  const { required, optional } = awardOf(award);
  return [
    "text",
    ...slotNames.filter((slot) => required.includes(slot) || optional.includes(slot)),
  ];
};

/** Whether an approval at this stage carries a score. */
export const takesScore = (stage: StageName): boolean => stage === "appraisal";

/** Reads a posted form strictly: a field or a value that the form does not offer makes it void. */
export const readReview = (
  stage: StageName,
  award: AwardCode,
  entries: readonly (readonly [string, string])[],
  sheet?: ScoreSheet,
): ReadReview => {
  const parts = partsOf(award);
  const offered = new Set([
    "nonce",
    "answer",
    "reason",
    ...(takesScore(stage) ? scoreFields(sheet) : []),
    ...parts.flatMap((part) => [`fix-${part}`, `why-${part}`]),
  ]);
  const known = entries.filter(([field]) => offered.has(field) && field !== "nonce");
  const typed = Object.fromEntries(known.map(([field, value]) => [field, Prose.parse(value)]));
  const fields = entries.map(([field]) => field);
  const exact =
    fields.every((field) => offered.has(field)) &&
    new Set(fields).size === fields.length &&
    entries.every(([field, value]) => !field.startsWith("fix-") || value === "yes");
  if (!exact) return { outcome: "not-offered", typed };

  switch (new Map(entries).get("answer")) {
    case "approve":
      return approval(stage, typed, sheet);
    case "return":
      return returning(parts, typed);
    case "reject":
      return rejection(typed);
    case undefined:
    case "":
      return incomplete(typed, [{ field: "approval", problem: "choose" }]);
    default:
      return { outcome: "not-offered", typed };
  }
};

const incomplete = (typed: TypedReview, errors: readonly ReviewError[]): ReadReview => ({
  outcome: "incomplete",
  errors,
  typed,
});

/** One score, or points for each criterion with their reasons. */
const scoreFields = (sheet: ScoreSheet | undefined): readonly string[] =>
  sheet?.lines.flatMap(({ criterion: { id } }) => [`points-${id}`, `reason-${id}`]) ?? ["score"];

const approval = (stage: StageName, typed: TypedReview, sheet?: ScoreSheet): ReadReview => {
  if (!takesScore(stage)) return { outcome: "complete", review: { answer: "approve" } };
  if (sheet) {
    const { given, errors } = readGiven((field) => typed[field], sheet.lines, "appraised");
    if (errors.length > 0)
      return incomplete(
        typed,
        errors.map((points) => ({ field: points.field, problem: "points", points })),
      );
    const score = [...given.values()].reduce((all, { points }) => all + points, 0);
    return { outcome: "complete", review: { answer: "approve", score, given } };
  }
  const score = typed["score"] ?? "";
  if (!/^\d{1,3}$/.test(score) || Number(score) > 100) {
    return incomplete(typed, [{ field: "score", problem: "score" }]);
  }
  return { outcome: "complete", review: { answer: "approve", score: Number(score) } };
};

const returning = (parts: readonly ReturnPart[], typed: TypedReview): ReadReview => {
  const chosen = parts.filter(
    (part) => typed[`fix-${part}`] === "yes" || whyOf(typed, part) !== "",
  );
  if (chosen.length === 0) {
    return incomplete(typed, [{ field: `fix-${parts[0] ?? "text"}`, problem: "nothing-to-mend" }]);
  }
  const errors = chosen.flatMap((part): ReviewError[] => {
    const length = whyOf(typed, part).length;
    if (length > 0 && length <= longestReason) return [];
    return [
      { field: `why-${part}`, problem: length === 0 ? "reason-missing" : "reason-long", part },
    ];
  });
  if (errors.length > 0) return incomplete(typed, errors);
  const reasons = chosen.map((part) => ({
    ...(part !== "text" && { slot: part }),
    reason: whyOf(typed, part),
  }));
  return { outcome: "complete", review: { answer: "return", reasons } };
};

const rejection = (typed: TypedReview): ReadReview => {
  const reason = typed["reason"] ?? "";
  if (reason === "") return incomplete(typed, [{ field: "reason", problem: "reject-reason" }]);
  if (reason.length > longestReason) {
    return incomplete(typed, [{ field: "reason", problem: "reason-long" }]);
  }
  return { outcome: "complete", review: { answer: "reject", reason } };
};

const whyOf = (typed: TypedReview, part: ReturnPart) => typed[`why-${part}`] ?? "";

/** What an answer means to the workflow, and how the nomination's list of events tells it. */
export const reviewOutcome = (
  stage: StageName,
  review: Review,
): { readonly outcome: StageOutcome; readonly event: Pick<NewEvent, "kind" | "facts"> } => {
  switch (review.answer) {
    case "approve":
      return {
        outcome: { outcome: "advanced" },
        event: {
          kind: "stage-approved",
          facts: {
            stage,
            ...(review.score !== undefined && { score: String(review.score) }),
          },
        },
      };
    case "return":
      return {
        outcome: { outcome: "returned", reasons: [...review.reasons] },
        event: {
          kind: "returned",
          facts: {
            stage,
            reason: review.reasons
              // In the language of the papers, like everything else that people typed.
              .map(({ slot, reason }) => `${partTitle(slot ?? "text", "vi")}: ${reason}`)
              .join("\n"),
          },
        },
      };
    case "reject":
      return {
        outcome: { outcome: "rejected", reason: review.reason },
        event: { kind: "rejected", facts: { stage, reason: review.reason } },
      };
  }
};

/** The title of the stage that follows another on a nomination's route; undefined after the last. */
export const nextStage = (
  { route }: Pick<Nomination, "route">,
  stage: StageName,
  language: Language,
): string | undefined => {
  const next = route[route.findIndex(({ name }) => name === stage) + 1];
  return next && stageOf(next.name).title[language];
};

/** What a part of a dossier is called. */
export const partTitle = (part: ReturnPart, language: Language): string =>
  part === "text" ? reviewWords[language].giveBack.text : slots[part][language];
