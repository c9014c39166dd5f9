import type { FieldInput } from "#functions/platform/forms/form.rules.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import type { VoteChoice, BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { listCandidateFacts, namePlace } from "../../session/view/candidate-facts.rules.ts";
import { numberName } from "../../session/view/list-order.rules.ts";
import { type BallotPaper, concernsOf, votableCandidates } from "../ballot.rules.ts";

export const groupChoices = ["agree", "disagree", "abstain"] as const;
/** The value with which a voter undoes a nominee's own answer. */
export const followsGroup = "group";
/** Names the nominees that a form showed apart. Drafts ignore a field whose name ends in `Seen`. */
export const separateNomineesField = "apartSeen";

export const takesGroupAnswers = ({ inCouncil, places, candidates }: BallotPaper): boolean =>
  inCouncil === true && places === undefined && candidates.length > sessionRules.maxUngroupedNominees;

/** `shownSeparateIds` are those that the voter's form had set apart, which keep their own answers. */
export function withGroups(paper: BallotPaper, shownSeparateIds: readonly string[]): BallotPaper {
  const votable = votableCandidates(paper);
  const separateIds = new Set(
    votable
      .filter((one) => concernsOf(paper, one).some(needsOwnAnswer) || shownSeparateIds.includes(one.nominationId))
      .map(({ nominationId }) => nominationId),
  );
  const grouped = votable.filter(
    ({ nominationId, award }) => !separateIds.has(nominationId) && !getAward(award).forbidsGroupAnswer,
  );
  return { ...paper, separateIds, groups: Map.groupBy(grouped, ({ award }) => award) };
}

export const isGrouped = ({ groups }: BallotPaper, candidate: Candidate): boolean =>
  groups?.get(candidate.award)?.includes(candidate) === true;

/** The nominees with their numbers and concerns, as a roster names them. */
export const listRoster = (paper: BallotPaper, candidates: readonly Candidate[]) =>
  candidates.map((one) => ({
    ...one,
    name: numberName(paper.numbers, one),
    province: namePlace(one),
    about: listCandidateFacts(one).join(", "),
    concerns: [...concernsOf(paper, one)],
  }));

type Choices = ReadonlyMap<string, { readonly choice: VoteChoice | undefined }>;

/** Group answers are never stored, so each award's most frequent choice stands for one. */
export function findUsualChoices(
  candidates: readonly Candidate[],
  answers: Choices,
): ReadonlyMap<AwardCode, VoteChoice | undefined> {
  return new Map(
    [...Map.groupBy(candidates, ({ award }) => award)].map(([award, nominees]) => {
      const count = (choice: VoteChoice) =>
        nominees.filter(({ nominationId }) => answers.get(nominationId)?.choice === choice).length;
      const [usual] = groupChoices.filter((choice) => count(choice) > 0).toSorted((a, b) => count(b) - count(a));
      return [award, usual];
    }),
  );
}

/** Fills a form with stored answers, as group answers and their exceptions. */
export function toBallotInput(paper: BallotPaper, answers: readonly BallotAnswer[]): FieldInput {
  const byId = new Map(answers.map((answer) => [answer.nominationId, answer]));
  const usual = findUsualChoices([...(paper.groups?.values() ?? [])].flat(), byId);
  return Object.fromEntries(
    paper.candidates.flatMap((candidate): [string, string | undefined][] => {
      const { nominationId: id, award } = candidate;
      const answer = byId.get(id);
      if (isGrouped(paper, candidate) && answer?.choice === usual.get(award))
        return [[`group-${award}`, answer?.choice]];
      return [
        [`choice-${id}`, answer?.choice],
        [`reason-${id}`, answer?.choice === "return" ? answer.reason : undefined],
      ];
    }),
  );
}
