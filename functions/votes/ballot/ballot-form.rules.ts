import type { FieldDefinition } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type Fields, type FormState } from "#functions/platform/forms/form.rules.ts";
import { type AwardCode, shortAwardName } from "#schemas/catalogue/awards.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { hasLimitedPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import { type BallotAnswer, VoteChoice } from "#schemas/votes/ballot-answer.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { voteMessages } from "../session/votes.messages.ts";
import { ballotMessages } from "./ballot.messages.ts";
import { type BallotPaper, votableCandidates } from "./ballot.rules.ts";
import { groupMessages } from "./groups/groups.messages.ts";
import { followsGroup, groupChoices, isGrouped } from "./groups/groups.rules.ts";

/** Replaces the voter's own wording, for a reader who enters another member's written opinion. */
type BallotWording = { readonly question: (name: string) => string };

/** A choice for each group, and a choice and a reason to return for each votable nominee. */
export function ballotForm(language: Language, paper: BallotPaper, wording?: BallotWording) {
  const messages = ballotMessages[language];
  const groups = [...(paper.groups ?? [])];
  const fields: Fields = Object.fromEntries([
    ...groups.map(([award]) => groupField(language, award)),
    ...votableCandidates(paper).flatMap((one) => nomineeFields(language, paper, one, wording)),
  ]);
  return defineForm(language, fields, (values) => {
    const answers = toAnswers(paper, values);
    const unanswered = groups.filter(([, nominees]) => nominees.some((one) => !findChoice(paper, one, values)));
    const names = new Map(paper.candidates.map(({ nominationId, name }) => [nominationId, name]));
    const toErrors = (part: string, ids: readonly string[], message: (name: string) => string) =>
      Object.fromEntries(ids.map((id) => [`${part}-${id}`, message(names.get(id) ?? "")]));
    return {
      ...Object.fromEntries(
        unanswered.map(([award]) => [
          `group-${award}`,
          groupMessages[language].unanswered(shortAwardName(award)[language]),
        ]),
      ),
      ...toErrors(
        "choice",
        findOverQuota(paper, answers),
        paper.inBloc ? messages.bloc.tooMany : messages.errors["too-many-flags"],
      ),
      ...toErrors("reason", findOverReasonBudget(answers), messages.errors["reasons-long"]),
    };
  });
}

type NamedField = readonly [string, FieldDefinition];

const toOptions = (language: Language, choices: readonly VoteChoice[]) =>
  choices.map((value) => ({ value, label: voteMessages[language].choices[value] }));

/** It may stay empty if each of its nominees has an answer. */
function groupField(language: Language, award: AwardCode): NamedField {
  const label = groupMessages[language].question(shortAwardName(award)[language]);
  const options = toOptions(language, groupChoices);
  return [`group-${award}`, field.ifEmpty<string>("", field.choice({ label, options, as: "inline" }))];
}

function nomineeFields(
  language: Language,
  paper: BallotPaper,
  candidate: Candidate,
  wording: BallotWording | undefined,
): NamedField[] {
  const { nominationId: id, name } = candidate;
  const messages = ballotMessages[language];
  const reason = field.prose({
    label: messages.reason,
    hint: wording ? undefined : messages.reasonHint,
    error: messages.errors["reason-missing"](name),
    maxChars: sessionRules.maxReasonLength,
    printed: true,
    rows: 3,
  });

  return [
    [`choice-${id}`, choiceField(language, paper, candidate, wording)],
    [`reason-${id}`, field.onlyIf(`choice-${id}`, "return", namingNominee(name, reason))],
  ];
}

/** A nominee in a group needs no answer of its own, because it follows the group's. */
function choiceField(
  language: Language,
  paper: BallotPaper,
  candidate: Candidate,
  wording: BallotWording | undefined,
): FieldDefinition {
  const { name } = candidate;
  const { ownQuestion, follow, needsOwn } = groupMessages[language];
  const options = toOptions(language, VoteChoice.options);
  if (isGrouped(paper, candidate)) {
    const withFollow = [...options, { value: followsGroup, label: follow }];
    return field.ifEmpty(followsGroup, field.choice({ label: ownQuestion(name), options: withFollow, as: "inline" }));
  }

  const messages = ballotMessages[language];
  const question = wording?.question ?? messages.opinion;
  const unanswered = paper.groups ? needsOwn : messages.errors.unanswered;
  return field.choice({ label: question(name), options, as: "inline", error: unanswered(name) });
}

/** All reasons have the same label, so an error about the text says whose reason it is. */
const namingNominee = (nominee: string, { control, read }: FieldDefinition): FieldDefinition => ({
  control,
  read: (...input) => {
    const result = read(...input);
    const isAboutText = "error" in result && result.isEmpty !== true;
    return isAboutText ? { error: `${nominee}: ${result.error}` } : result;
  },
});

type FieldValues = Readonly<Record<string, unknown>>;

const toChoice = (value: unknown) => VoteChoice.options.find((choice) => choice === value);

const findChoice = (paper: BallotPaper, candidate: Candidate, values: FieldValues) =>
  toChoice(values[`choice-${candidate.nominationId}`]) ??
  (isGrouped(paper, candidate) ? toChoice(values[`group-${candidate.award}`]) : undefined);

const toAnswers = (paper: BallotPaper, values: FieldValues): BallotAnswer[] =>
  votableCandidates(paper).flatMap((candidate): BallotAnswer[] => {
    const { nominationId } = candidate;
    const choice = findChoice(paper, candidate, values);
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
 * Parses a ballot. Accepts only the offered choices, for exactly the voter's nominees. An answer on a withdrawn nominee
 * is ignored, because the form may have been opened before the withdrawal.
 */
export function parseBallotAnswers(
  language: Language,
  paper: BallotPaper,
  posted: URLSearchParams,
  wording?: BallotWording,
): ParsedBallot {
  const current = [...posted].filter(([name]) => !paper.withdrawn.has(name.replace(/^(choice|reason)-/, "")));
  const form = ballotForm(language, paper, wording).parse(new URLSearchParams(current));
  if (!hasOnlyOfferedValues(paper, form)) return { outcome: "not-offered", form };
  return form.values
    ? { outcome: "complete", form, answers: sortAnswers(toAnswers(paper, form.values)) }
    : { outcome: "incomplete", form };
}

/** A nominee may have left its group, or a group lost its last nominee, since the form was shown. */
function hasOnlyOfferedValues({ groups, candidates }: BallotPaper, { fields, input }: FormState): boolean {
  const posted = [...input].filter(([name]) => /^(choice|reason|group)-./.test(name));
  const isOffered = ([name, value]: [string, string]): boolean => {
    if (name.startsWith("group-"))
      return (
        groups !== undefined &&
        groupChoices.some((choice) => choice === value) &&
        candidates.some(({ award }) => name === `group-${award}`)
      );
    const isUndone = groups !== undefined && [followsGroup, ""].includes(value);
    return name in fields && (name.startsWith("reason") || isUndone || toChoice(value) !== undefined);
  };
  return new Set(posted.map(([name]) => name)).size === posted.length && posted.every(isOffered);
}

/** Returns the flag nominees to whom the voter agreed after the quota was used up. */
function findOverQuota({ candidates, places }: BallotPaper, answers: readonly BallotAnswer[]): string[] {
  if (places === undefined) return [];
  const flags = new Set(candidates.filter(hasLimitedPlaces).map(({ nominationId }) => nominationId));
  return answers
    .filter(({ nominationId, choice }) => choice === "agree" && flags.has(nominationId))
    .slice(places)
    .map(({ nominationId }) => nominationId);
}

/** Encrypted ballots are padded to a fixed size, so all reasons on a ballot share one byte budget. */
function findOverReasonBudget(answers: readonly BallotAnswer[]): string[] {
  let bytesLeft: number = sessionRules.maxTotalReasonBytes;
  return answers.flatMap((answer) => {
    if (answer.choice !== "return") return [];
    bytesLeft -= new TextEncoder().encode(JSON.stringify(answer.reason)).length;
    return bytesLeft < 0 ? [answer.nominationId] : [];
  });
}

/** Sorts by nomination id, so that the order of the answers reveals nothing. */
const sortAnswers = (answers: readonly BallotAnswer[]) =>
  answers.toSorted((a, b) => (a.nominationId < b.nominationId ? -1 : 1));
