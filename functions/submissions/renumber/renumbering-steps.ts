import type { PaperNumber, WaitingRenumbering } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { findRenumberingObstacle } from "./apply-renumbering.ts";
import { loadLinkedRenumberings } from "./linked-renumberings.ts";
import { renumberingMail, type RenumberingNews } from "./renumbering.mails.ts";
import { isNumberKept, mayConfirmRenumbering } from "./renumbering.rules.ts";

type ReadDeps = Pick<Deps, "submissions">;

/** Loads the corrections of other submissions on which a submission's new number depends. */
export const loadLinkedSubmissions = (deps: ReadDeps, paper: ProvinceSubmission, renumbering: PaperNumber) =>
  loadLinkedRenumberings(deps, { paper, renumbering }, (holder) =>
    Promise.resolve(holder.renumbering && { paper: holder, renumbering: holder.renumbering }),
  );

export async function findProposalProblem(
  deps: ReadDeps,
  paper: ProvinceSubmission,
  number: PaperNumber,
  isSwap: boolean,
) {
  const obstacle = await findRenumberingObstacle(deps, paper, number);
  if (obstacle || isSwap) return obstacle;
  return isNumberKept(await loadLinkedSubmissions(deps, paper, number)) ? "taken" : undefined;
}

/** Finds why a person cannot confirm all these corrections now. */
export async function findConfirmationProblem(
  deps: ReadDeps,
  corrections: readonly WaitingRenumbering[],
  person: Person,
) {
  for (const { paper, renumbering } of corrections) {
    if (!mayConfirmRenumbering(renumbering.proposed, person)) return "otherConfirmer";
    const obstacle = await findRenumberingObstacle(deps, paper, renumbering);
    if (obstacle) return obstacle;
  }
  return undefined;
}

/** A paper after its correction is proposed, dropped or confirmed, and who hears of that. */
type Step = {
  readonly after: ProvinceSubmission;
  readonly news: RenumberingNews;
  readonly recipients: readonly Person[];
};

/** Saves the steps of several papers in one transaction. */
export async function saveSteps(
  deps: Pick<Deps, "clock" | "mailer" | "publicUrl" | "submissions">,
  steps: readonly Step[],
): Promise<void> {
  const at = deps.clock.now();
  const changes = steps.map(({ after, news }) => ({ before: news.paper, after, at }));
  const mails = steps.flatMap(({ news, recipients }) =>
    recipients.map((to) => renumberingMail(to, news, deps.publicUrl)),
  );
  await deps.submissions.saveNumberChanges(changes, mails);
  await deps.mailer.sendQueued(...mails);
}
