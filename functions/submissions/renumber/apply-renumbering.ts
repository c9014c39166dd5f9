import { citeSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import type { PaperNumber } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { citeAnswer } from "#schemas/submissions/submission-answer.ts";
import { isSignedOnDrawnFile } from "#schemas/submissions/submission-reference.ts";

export type RenumberingObstacle = "afterAnswer" | "printed" | "printedCode";

/** Finds why a filed paper cannot get this number, code and date, whoever holds the number. */
export async function findRenumberingObstacle(
  { submissions }: Pick<Deps, "submissions">,
  paper: ProvinceSubmission,
  { issuerCode, date }: PaperNumber,
): Promise<RenumberingObstacle | undefined> {
  const isDrawnFileSigned = paper.issue !== undefined && isSignedOnDrawnFile(paper.issue);
  if (isDrawnFileSigned && issuerCode !== undefined) return "printedCode";
  if (isDrawnFileSigned && !paper.wasDrawnBlank) return "printed";
  if (paper.kind !== "proposal") return undefined;

  const answers = await submissions.listAnswers(paper.id);
  const isAfterAnswer = answers.some((answer) => !answer.revision && citeAnswer(answer, answers).date < date);
  return isAfterAnswer ? "afterAnswer" : undefined;
}

/** Adds a paper's corrected number to each of its dossiers and their audit chains, until the deadline. Idempotent. */
export async function finishRenumbering(
  deps: Pick<Deps, "clock" | "nominations">,
  paper: ProvinceSubmission,
  deadline: Instant,
): Promise<void> {
  const { renumbered, entries } = paper;
  if (!renumbered) return;

  const nominationIds = entries.flatMap(({ nominationId }) => nominationId ?? []);
  await mapInBatches(nominationIds, async (id) => {
    if (deps.clock.now() <= deadline) await retryOnConflict(() => renumberOnDossier(deps, id, paper, renumbered));
  });
}

async function renumberOnDossier(
  deps: Pick<Deps, "clock" | "nominations">,
  nominationId: Id,
  paper: ProvinceSubmission,
  { revision, reason, confirmed }: NonNullable<ProvinceSubmission["renumbered"]>,
): Promise<void> {
  const before = await deps.nominations.find(nominationId);
  if (before?.provinceSubmission?.id !== paper.id || (before.renumbered?.revision ?? 0) >= revision) return;

  const at = deps.clock.now();
  const { number, date } = citeSubmission(paper);
  const facts = { submissionNumber: number, date, reason, ...(paper.kind && { kind: paper.kind }) };
  await saveEdit(deps, {
    before,
    after: { ...before, renumbered: { number, date, revision }, updatedAt: at },
    events: [{ kind: "submission-renumbered", at, actor: confirmed.as, facts }],
  });
}
