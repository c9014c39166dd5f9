import { sessionRules } from "../../../schemas/catalogue/votes/session-rules.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { type BallotAnswer, VoteChoice } from "../../../schemas/votes/ballot-answer.ts";
import type { Candidate, Session, Voter } from "../../../schemas/votes/session.ts";
import {
  roundCandidates,
  hasLimitedPlaces,
  freePlacesInRound,
  withdrawnIds,
} from "../../../schemas/rules/votes/rounds.rules.ts";
import type { FieldDefinition } from "../../platform/forms/field-types.rules.ts";
import { field } from "../../platform/forms/field.rules.ts";
import {
  defineForm,
  type FieldInput,
  type Fields,
  type FormState,
} from "../../platform/forms/form.rules.ts";
import { isRecusedByName } from "../../../schemas/rules/votes/current-voters.rules.ts";
import { voteMessages } from "../session/votes.messages.ts";
import { ballotMessages } from "./ballot.messages.ts";

/** One voter's ballot for a round: all nominees, and those on whom the voter does not vote. */
export type BallotPaper = {
  readonly candidates: readonly Candidate[];
  readonly recused: ReadonlySet<string>;
  /** Those of `recused` that the voter is, or wrote the dossier of. */
  readonly recusedByName: ReadonlySet<string>;
  readonly withdrawn: ReadonlySet<string>;
  /** Maximum number of flag nominees the voter may agree to. Undefined if there is no quota. */
  readonly places: number | undefined;
  readonly inBloc?: true;
  readonly inCouncil?: true;
};

export const buildBallotPaper = (session: Session, voter: Voter, round: number): BallotPaper => {
  const candidates = roundCandidates(session, round);
  return {
    candidates,
    recused: new Set(voter.recusedFrom),
    recusedByName: new Set(
      candidates.filter((one) => isRecusedByName(voter, one)).map((one) => one.nominationId),
    ),
    withdrawn: withdrawnIds(session, round),
    places: candidates.some(hasLimitedPlaces) ? freePlacesInRound(session, round) : undefined,
    ...(session.allianceId !== undefined && { inBloc: true }),
    ...(session.body === "council" && { inCouncil: true }),
  };
};

export const toBallotInput = (answers: readonly BallotAnswer[]): FieldInput =>
  Object.fromEntries(
    answers.flatMap((answer): [string, string | undefined][] => [
      [`choice-${answer.nominationId}`, answer.choice],
      [`reason-${answer.nominationId}`, answer.choice === "return" ? answer.reason : undefined],
    ]),
  );

/** Returns why the voter gives no answer on a nominee, or undefined if an answer is needed. */
export const whyNotVotable = (
  { recused, withdrawn }: BallotPaper,
  nominationId: string,
): "withdrawn" | "recused" | undefined => {
  if (withdrawn.has(nominationId)) return "withdrawn";
  return recused.has(nominationId) ? "recused" : undefined;
};

export const votableCandidates = (paper: BallotPaper): readonly Candidate[] =>
  paper.candidates.filter(({ nominationId }) => !whyNotVotable(paper, nominationId));

/** Replaces the voter's own wording, for a reader who enters another member's written opinion. */
type BallotWording = { readonly question: (name: string) => string };

/** The ballot form: for each nominee on whom the voter may vote, a choice and a reason to return. */
export const ballotForm = (language: Language, paper: BallotPaper, wording?: BallotWording) => {
  const messages = ballotMessages[language];
  const { choices } = voteMessages[language];
  const options = VoteChoice.options.map((value) => ({ value, label: choices[value] }));
  const hint = paper.inCouncil ? `${messages.reasonHint} ${messages.askNow}` : messages.reasonHint;
  const fields: Fields = Object.fromEntries(
    votableCandidates(paper).flatMap(({ nominationId: id, name }): [string, FieldDefinition][] => {
      const label = (wording?.question ?? messages.opinion)(name);
      const reason = field.prose({
        label: messages.reason,
        hint: wording ? undefined : hint,
        error: messages.errors["reason-missing"](name),
        maxChars: sessionRules.maxReasonLength,
        printed: true,
        rows: 3,
      });
      return [
        [
          `choice-${id}`,
          field.choice({ label, options, as: "inline", error: messages.errors.unanswered(name) }),
        ],
        [`reason-${id}`, field.onlyIf(`choice-${id}`, "return", namingNominee(name, reason))],
      ];
    }),
  );
  return defineForm(language, fields, (values) => {
    const answers = toAnswers(paper, values);
    const names = new Map(paper.candidates.map(({ nominationId, name }) => [nominationId, name]));
    const toErrors = (part: string, ids: readonly string[], message: (name: string) => string) =>
      Object.fromEntries(ids.map((id) => [`${part}-${id}`, message(names.get(id) ?? "")]));
    return {
      ...toErrors(
        "choice",
        findOverQuota(paper, answers),
        paper.inBloc ? messages.bloc.tooMany : messages.errors["too-many-flags"],
      ),
      ...toErrors("reason", findOverReasonBudget(answers), messages.errors["reasons-long"]),
    };
  });
};

/** All reasons have the same label, so an error about the text says whose reason it is. */
const namingNominee = (nominee: string, { control, read }: FieldDefinition): FieldDefinition => ({
  control,
  read: (...input) => {
    const result = read(...input);
    const isAboutText = "error" in result && result.isEmpty !== true;
    return isAboutText ? { error: `${nominee}: ${result.error}` } : result;
  },
});

const toAnswers = (paper: BallotPaper, values: Readonly<Record<string, unknown>>): BallotAnswer[] =>
  votableCandidates(paper).flatMap(({ nominationId }): BallotAnswer[] => {
    const choice = VoteChoice.safeParse(values[`choice-${nominationId}`]).data;
    const reason = values[`reason-${nominationId}`];
    if (choice !== "return") return choice ? [{ nominationId, choice }] : [];
    return typeof reason === "string" ? [{ nominationId, choice, reason }] : [];
  });

/** `not-offered`: the request has a field or value that the form lacks, and is refused as a whole. */
type ParsedBallot = { readonly form: FormState } & (
  | { readonly outcome: "complete"; readonly answers: readonly BallotAnswer[] }
  | { readonly outcome: "incomplete" | "not-offered" }
);

/**
 * Parses a ballot. Accepts only the offered choices, for exactly the voter's nominees. An answer on
 * a withdrawn nominee is ignored, because the form may have been opened before the withdrawal.
 */
export const parseBallotAnswers = (
  language: Language,
  paper: BallotPaper,
  posted: URLSearchParams,
  wording?: BallotWording,
): ParsedBallot => {
  const current = [...posted].filter(
    ([name]) => !paper.withdrawn.has(name.replace(/^(choice|reason)-/, "")),
  );
  const form = ballotForm(language, paper, wording).parse(new URLSearchParams(current));
  if (!hasOnlyOfferedValues(form)) return { outcome: "not-offered", form };
  return form.values
    ? { outcome: "complete", form, answers: sortAnswers(toAnswers(paper, form.values)) }
    : { outcome: "incomplete", form };
};

const hasOnlyOfferedValues = ({ fields, input }: FormState): boolean => {
  const posted = [...input].filter(([name]) => /^(choice|reason)-./.test(name));
  return (
    new Set(posted.map(([name]) => name)).size === posted.length &&
    posted.every(
      ([name, value]) =>
        name in fields && (name.startsWith("reason") || VoteChoice.safeParse(value).success),
    )
  );
};

/** Returns the flag nominees to whom the voter agreed after the quota was used up. */
const findOverQuota = (
  { candidates, places }: BallotPaper,
  answers: readonly BallotAnswer[],
): string[] => {
  if (places === undefined) return [];
  const flags = new Set(
    candidates.filter(hasLimitedPlaces).map(({ nominationId }) => nominationId),
  );
  return answers
    .filter(({ nominationId, choice }) => choice === "agree" && flags.has(nominationId))
    .slice(places)
    .map(({ nominationId }) => nominationId);
};

/**
 * Encrypted ballots are padded to a fixed size, so all reasons on a ballot share one byte budget.
 */
const findOverReasonBudget = (answers: readonly BallotAnswer[]): string[] => {
  let bytesLeft: number = sessionRules.maxTotalReasonBytes;
  return answers.flatMap((answer) => {
    if (answer.choice !== "return") return [];
    bytesLeft -= new TextEncoder().encode(JSON.stringify(answer.reason)).length;
    return bytesLeft < 0 ? [answer.nominationId] : [];
  });
};

/** Sorts by nomination id, so that the order of the answers reveals nothing. */
const sortAnswers = (answers: readonly BallotAnswer[]) =>
  answers.toSorted((a, b) => (a.nominationId < b.nominationId ? -1 : 1));

/** Tells a voter why a nominee's question is left out of the ballot. */
export function explainNoVote(paper: BallotPaper, id: string, language: Language): string {
  const messages = ballotMessages[language];
  if (paper.withdrawn.has(id)) return messages.withdrawn;
  if (paper.recusedByName.has(id)) return messages.recusedByName;
  return (paper.inBloc ? messages.bloc : messages).recused;
}
