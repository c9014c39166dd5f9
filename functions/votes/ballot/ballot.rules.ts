import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Prose } from "../../../schemas/primitives.ts";
import {
  type BallotAnswer,
  type Candidate,
  VoteChoice,
  type Session,
  type Voter,
} from "../../../schemas/session.ts";
import {
  roundCandidates,
  hasLimitedPlaces,
  freePlacesInRound,
} from "../../../schemas/rules/rounds.rules.ts";

/** One voter's ballot for a round: all nominees, and those from which the voter is recused. */
export type BallotPaper = {
  readonly candidates: readonly Candidate[];
  readonly recused: ReadonlySet<string>;
  /** Maximum number of flag nominees the voter may agree to. Undefined if there is no quota. */
  readonly places: number | undefined;
};

/** Builds a voter's ballot for a round. */
export const buildBallotPaper = (session: Session, voter: Voter, round: number): BallotPaper => {
  const candidates = roundCandidates(session, round);
  return {
    candidates,
    recused: new Set(voter.recusedFrom),
    places: candidates.some(hasLimitedPlaces) ? freePlacesInRound(session, round) : undefined,
  };
};

/** The unvalidated choice and reason from the ballot form, by nomination id. */
export type BallotFormInput = Readonly<
  Record<string, { readonly choice?: string; readonly reason?: string }>
>;

/** A validation error in the answer for one nominee. */
export type AnswerError = {
  readonly nominationId: string;
  readonly part: "choice" | "reason";
  readonly problem:
    | "unanswered"
    | "reason-missing"
    | "reason-long"
    | "reasons-long"
    | "too-many-flags";
};

/**
 * `not-offered`: the submission contained a field or value that the form does not offer, and is
 * rejected as a whole.
 */
type ParseAnswersResult =
  | {
      readonly outcome: "complete";
      readonly answers: readonly BallotAnswer[];
      readonly formInput: BallotFormInput;
    }
  | {
      readonly outcome: "incomplete";
      readonly errors: readonly AnswerError[];
      readonly formInput: BallotFormInput;
    }
  | { readonly outcome: "not-offered"; readonly formInput: BallotFormInput };

type FormFields = readonly (readonly [name: string, value: string])[];

const fieldPattern = /^(choice|reason)-(.+)$/;

/**
 * Parses and validates a submitted ballot form. Accepts only the offered choices, for exactly the
 * nominees this voter may vote on.
 */
export const parseBallotAnswers = (paper: BallotPaper, fields: FormFields): ParseAnswersResult => {
  const formInput = collectFormInput(fields);
  if (!hasOnlyOfferedValues(paper, fields)) return { outcome: "not-offered", formInput };
  const votable = paper.candidates.filter(({ nominationId }) => !paper.recused.has(nominationId));
  const parsed = votable.map(({ nominationId }) =>
    parseAnswer(nominationId, formInput[nominationId]),
  );
  const answers = parsed.flatMap((item) => ("choice" in item ? [item] : []));
  const errors = [
    ...parsed.flatMap((item) => ("choice" in item ? [] : [item])),
    ...validateFlagQuota(paper, answers),
    ...validateReasonBytes(answers),
  ];
  return errors.length > 0
    ? { outcome: "incomplete", errors, formInput }
    : { outcome: "complete", answers: sortAnswers(answers), formInput };
};

const collectFormInput = (fields: FormFields): BallotFormInput => {
  const formInput: Record<string, { choice?: string; reason?: string }> = {};
  for (const [name, value] of fields) {
    const [, part, id = ""] = fieldPattern.exec(name) ?? [];
    if (part === "choice") formInput[id] = { ...formInput[id], choice: value };
    if (part === "reason") formInput[id] = { ...formInput[id], reason: value };
  }
  return formInput;
};

const hasOnlyOfferedValues = (
  { candidates, recused }: BallotPaper,
  fields: FormFields,
): boolean => {
  const answerFields = fields.filter(([name]) => fieldPattern.test(name));
  const names = new Set(answerFields.map(([name]) => name));
  return (
    names.size === answerFields.length &&
    answerFields.every(([name, value]) => {
      const [, part, id] = fieldPattern.exec(name) ?? [];
      const isListed = candidates.some(({ nominationId }) => nominationId === id);
      if (!isListed || id === undefined || recused.has(id)) return false;
      return part === "reason" || VoteChoice.safeParse(value).success;
    })
  );
};

const parseAnswer = (
  nominationId: string,
  formInput: BallotFormInput[string] = {},
): BallotAnswer | AnswerError => {
  const choice = VoteChoice.safeParse(formInput.choice);
  if (!choice.success) return { nominationId, part: "choice", problem: "unanswered" };
  if (choice.data !== "return") return { nominationId, choice: choice.data };
  const reason = Prose.parse(formInput.reason ?? "");
  if (reason === "") return { nominationId, part: "reason", problem: "reason-missing" };
  if (reason.length > sessionRules.maxReasonLength) {
    return { nominationId, part: "reason", problem: "reason-long" };
  }
  return { nominationId, choice: "return", reason };
};

const validateFlagQuota = (
  { candidates, places }: BallotPaper,
  answers: readonly BallotAnswer[],
): AnswerError[] => {
  if (places === undefined) return [];
  const flags = new Set(
    candidates.filter(hasLimitedPlaces).map(({ nominationId }) => nominationId),
  );
  const agreed = answers.filter(
    ({ nominationId, choice }) => choice === "agree" && flags.has(nominationId),
  );
  return agreed
    .slice(places)
    .map(({ nominationId }) => ({ nominationId, part: "choice", problem: "too-many-flags" }));
};

/**
 * Encrypted ballots are padded to a fixed size, so all reasons on a ballot share one byte budget.
 */
const validateReasonBytes = (answers: readonly BallotAnswer[]): AnswerError[] => {
  let bytesLeft: number = sessionRules.maxTotalReasonBytes;
  return answers.flatMap((answer): AnswerError[] => {
    if (answer.choice !== "return") return [];
    bytesLeft -= new TextEncoder().encode(JSON.stringify(answer.reason)).length;
    const { nominationId } = answer;
    return bytesLeft < 0 ? [{ nominationId, part: "reason", problem: "reasons-long" }] : [];
  });
};

/** Sorts by nomination id, so that the order of the answers reveals nothing. */
const sortAnswers = (answers: readonly BallotAnswer[]) =>
  answers.toSorted((a, b) => (a.nominationId < b.nominationId ? -1 : 1));
