import { citeUngrantedLine } from "#functions/nominations/dispatch/citations.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Id } from "#schemas/primitives.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { loadUnitScope } from "../load-entries.ts";

type LineDeps = Pick<Deps, "clock" | "earlierAwards" | "registry" | "submissions">;

type ListedName = NonNullable<Awaited<ReturnType<typeof findListedName>>>;

export type RecordedLine = NonNullable<Awaited<ReturnType<typeof findRecordedLine>>>;

/** Loads a line of a paper as it stands, with its entry and its corrections. Undefined until it is fully recorded. */
export async function findRecordedLine(deps: LineDeps, submissionId: Id, index: number) {
  const name = await findListedName(deps, submissionId, index);
  if (!name) return undefined;

  const answers = await deps.submissions.listAnswers(submissionId);
  const line = mapAnsweredLines(answers).get(index);
  if (line?.answer.state !== "recorded") return undefined;

  const old = name.entries.find(({ id }) => id === line.granted?.earlierAwardId);
  const paper = old && !isVoided(old) ? {} : citeUngrantedLine(name.submission, line, answers);
  return { ...name, line: { ...line, answer: { ...line.answer, ...paper } }, old };
}

/**
 * The same, but only for a line whose award stands. Its entry names its last answer, so this does not list the paper's
 * answers, to which each correction adds one.
 */
export async function findHeldLine(deps: LineDeps, submissionId: Id, index: number): Promise<RecordedLine | undefined> {
  const name = await findListedName(deps, submissionId, index);
  if (!name) return undefined;

  const candidates = selectCandidates(name, index);
  const answerIds = new Set(candidates.flatMap(({ source }) => source?.answerId ?? []));
  const answers = await mapInBatches([...answerIds], (id) => deps.submissions.findAnswer(submissionId, id));
  const line = mapAnsweredLines(answers.flatMap((answer) => answer ?? [])).get(index);
  const old = candidates.find(({ id }) => id === line?.granted?.earlierAwardId);
  return old && line?.answer.state === "recorded" ? { ...name, line, old } : undefined;
}

/** Only a correction knows its line. Any other entry of the paper may be a colleague's. */
const selectCandidates = ({ submission, entries }: ListedName, index: number): EarlierAward[] =>
  entries.filter(
    (entry) =>
      entry.source?.submissionId === submission.id && !isVoided(entry) && (entry.corrects?.line ?? index) === index,
  );

async function findListedName(deps: LineDeps, submissionId: Id, index: number) {
  const submission = await deps.submissions.find(submissionId);
  const listed = submission?.entries[index];
  if (submission?.year === undefined || !listed?.nominee) return undefined;

  const { nominee } = listed;
  const [unit, entries] = await Promise.all([
    deps.registry.findOrganisation(nominee.organisationId),
    deps.earlierAwards.listByOrganisation(nominee.organisationId),
  ]);
  if (!unit) throw new NotFound(`Line ${index} of submission ${submissionId} names no unit of the registry`);

  return {
    submission,
    year: submission.year,
    listed,
    nominee,
    scope: await loadUnitScope(deps, unit),
    entries,
    earlier: entries.filter(({ corrects }) => corrects?.submissionId === submissionId && corrects.line === index),
  };
}

/**
 * Reads the line that an earlier press for a correction of a whole paper confirmed last. The number comes from the
 * browser, so it counts only if that line does bear this correction.
 */
export async function findLastConfirmedLine(
  deps: LineDeps,
  { corrects, entered, state }: EarlierAward,
  fields: URLSearchParams,
): Promise<number | undefined> {
  const text = fields.get("reached") ?? "";
  if (state !== "waiting" || !corrects?.wholePaper || !/^\d+$/u.test(text)) return undefined;

  const { old } = (await findHeldLine(deps, corrects.submissionId, Number(text))) ?? {};
  return old?.entered.at === entered.at ? old.corrects?.line : undefined;
}
