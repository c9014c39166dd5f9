import { citeUngrantedLine } from "#functions/nominations/dispatch/citations.rules.ts";
import { formatAnswerCitation } from "#functions/nominations/dossier/submission-facts.messages.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { awardStanding, citeGrantorAnswer } from "#schemas/rules/award-standing.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { lineAwardState, listGrantedEntries, mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { isSamePaper, type NumberAndDate } from "#schemas/submissions/submission-reference.ts";

type RenumberDeps = Pick<Deps, "clock" | "earlierAwards" | "nominations" | "submissions">;

/**
 * Gives the entries and dossiers of a paper's refused and voided lines its corrected number and date, until the
 * deadline. Idempotent.
 */
export async function renumberUngrantedLines(
  deps: RenumberDeps,
  submission: ProvinceSubmission,
  deadline: Instant,
): Promise<void> {
  const answers = submission.kind ? await deps.submissions.listAnswers(submission.id) : [];
  if (!answers.some(({ revision }) => revision !== undefined)) return;

  const grants = await deps.earlierAwards.findMany(answers.flatMap((answer) => listGrantedEntries(submission, answer)));
  const voidedIds = new Set(grants.filter(isVoided).map(({ id }) => id));
  const ungranted = [...mapAnsweredLines(answers).values()].filter((line) =>
    ["refused", "voided"].includes(lineAwardState(line, voidedIds)),
  );

  await mapInBatches(ungranted, async (line) => {
    const paper = citeUngrantedLine(submission, line, answers);
    const entryId = line.granted?.earlierAwardId;
    const nominationId = submission.entries[line.entry]?.nominationId;
    if (deps.clock.now() > deadline) return;

    if (entryId !== undefined) await retryOnConflict(() => renumberEntry(deps, entryId, paper));
    if (nominationId !== undefined) await retryOnConflict(() => renumberDossier(deps, nominationId, submission, paper));
  });
}

/** A voided entry counts for nothing, so the seat log does not cover it. */
async function renumberEntry({ earlierAwards }: RenumberDeps, id: Id, paper: NumberAndDate): Promise<void> {
  const entry = await earlierAwards.find(id);
  if (entry && !isSamePaper(entry, paper)) await earlierAwards.save({ ...entry, ...paper });
}

async function renumberDossier(
  deps: RenumberDeps,
  nominationId: Id,
  submission: ProvinceSubmission,
  paper: NumberAndDate,
): Promise<void> {
  const before = await deps.nominations.find(nominationId);
  if (before?.provinceSubmission?.id !== submission.id) return;
  const cited = citeGrantorAnswer(before);
  const wasGrantedMeanwhile = awardStanding(before).state === "held";
  if (!cited || isSamePaper(cited, paper) || wasGrantedMeanwhile) return;

  const at = deps.clock.now();
  const facts = { answerCitation: formatAnswerCitation({ ...cited, ...paper }, "vi") };
  await saveEdit(deps, {
    before,
    after: { ...before, renumberedAnswer: paper, updatedAt: at },
    events: [{ kind: "answer-renumbered", at, actor: { kind: "system" }, facts }],
  });
}
