import { citeUngrantedLine } from "#functions/nominations/dispatch/citations.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isOpenEntry, isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Id } from "#schemas/primitives.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { isSamePaper, type NumberAndDate } from "#schemas/submissions/submission-reference.ts";
import { buildCorrection, type BuildDeps } from "./build-correction.ts";
import { findHeldLine } from "./recorded-line.ts";

type MissedCorrection = {
  readonly submissionId: Id;
  readonly line: number;
  /** The paper's present number and date. */
  readonly paper: NumberAndDate;
  readonly correctionId: Id;
};

/** Finds the confirmed correction of a whole paper that left an entry's line out. */
export async function findMissedCorrection(
  { submissions }: Pick<Deps, "submissions">,
  entry: EarlierAward,
): Promise<MissedCorrection | undefined> {
  if (!entry.source || isVoided(entry)) return undefined;

  const { submissionId } = entry.source;
  const [submission, answers] = await Promise.all([
    submissions.find(submissionId),
    submissions.listAnswers(submissionId),
  ]);
  const line = [...mapAnsweredLines(answers).values()].find(({ granted }) => granted?.earlierAwardId === entry.id);
  if (!submission || !line) return undefined;

  const paper = citeUngrantedLine(submission, line, answers);
  if (isSamePaper(paper, entry)) return undefined;

  const correction = answers.find((answer) => answer.formerPaper && isSamePaper(answer, paper));
  const correctionId = correction?.outcomes[0]?.granted?.earlierAwardId;
  return correctionId === undefined ? undefined : { submissionId, line: line.entry, paper, correctionId };
}

/**
 * Builds that correction for the entry's line, as if its authors had sent this too. Undefined while another correction
 * of the line is open, because that one names the entry which this would replace, and brings the number itself.
 */
export async function buildMissedCorrection(deps: BuildDeps, entry: EarlierAward): Promise<EarlierAward | undefined> {
  const missed = await findMissedCorrection(deps, entry);
  if (!missed) return undefined;

  const [recorded, correction] = await Promise.all([
    findHeldLine(deps, missed.submissionId, missed.line),
    deps.earlierAwards.find(missed.correctionId),
  ]);
  if (!correction || !recorded?.line.granted || recorded.earlier.some(isOpenEntry)) return undefined;

  const { entered, sent } = correction;
  const { name, granted } = recorded.line;
  const draft = await buildCorrection(deps, recorded, { name, award: granted.award, ...missed.paper, entered });
  return { ...draft, state: "waiting", ...(sent && { sent }) };
}

/** Finds the entry as which a waiting line was confirmed, with nothing changed but its paper's number and date. */
export async function findRenumberedLine(
  { earlierAwards }: Pick<Deps, "earlierAwards">,
  { replacedBy, answered, nominee, award }: EarlierAward,
): Promise<EarlierAward | undefined> {
  const next = replacedBy === undefined || answered ? undefined : await earlierAwards.find(replacedBy);
  const isRenumbered = next?.corrects?.before.paper && next.nominee === nominee && next.award === award;
  return isRenumbered && next.state === "confirmed" ? next : undefined;
}
