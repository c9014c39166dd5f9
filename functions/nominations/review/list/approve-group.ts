import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadRecusalCheck } from "#functions/who-may-act/recusals.ts";
import type { Link } from "#schemas/auth/link.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { loadConcerns } from "../../concerns/load-concerns.ts";
import { refreshConcerns } from "../../concerns/refresh-concerns.ts";
import { parseReviewPath, type PendingStage } from "../../stages/waiting.rules.ts";
import { isRepeatedAnswer, recordReview } from "../record-review.ts";
import { bindLinkToNomination } from "../resolve-review-link.ts";
import { type ReviewAnswer, takesScore } from "../review.rules.ts";
import { reviewsPerPage, selectInReview, type TableScope } from "./load-review-table.ts";
import { findSeparateReason, type GroupResult } from "./review-queue.rules.ts";

type ApproveDeps = Pick<Deps, "clock" | "executions" | "nominations" | "registry">;

/** The page offers again the reviews that a request does not reach within this time. */
const timeBudgetSeconds = 20;

type Selection = {
  readonly chosen: readonly PendingStage[];
  /** The reviews that have an answer already. If the form arrives twice, that is the reviewer's own answer. */
  readonly answered: readonly PendingStage[];
  /** The ids of those that have changed since they were shown, or now need an answer of their own. */
  readonly refused: readonly string[];
};

/** Loads the reviews that a form approves: each `approve` without a `hold`, in the version that `seen` names. */
export async function loadSelection(deps: ApproveDeps, scope: TableScope, form: URLSearchParams): Promise<Selection> {
  const targets = parseApprovedTargets(form);

  const [found, stages] = await Promise.all([
    deps.nominations.findMany(targets.map(({ id }) => id)),
    deps.nominations.findCurrentStages(targets),
  ]);
  const inReview = await refreshConcerns(deps, selectInReview(found, scope.seats));
  const concerns = await loadConcerns(deps, inReview);

  const chosen: PendingStage[] = [];
  const answered: PendingStage[] = [];
  const refused: string[] = [];
  for (const { id, visit, dossierHash } of targets) {
    const stage = stages.find((one) => one.nominationId === id && one.visit === visit);
    const stored = found.find((one) => one.id === id);
    if (stored && stage && isAnsweredAtOwnSeat(stage, scope)) {
      answered.push({ nomination: stored, stage });
      continue;
    }

    const nomination = inReview.find((one) => one.id === id && one.visit === visit && one.dossierHash === dossierHash);
    if (!nomination || stage?.kind !== "review" || stage.answer) {
      refused.push(id);
      continue;
    }

    if (findSeparateReason(nomination, concerns.get(id) ?? [])) refused.push(id);
    else chosen.push({ nomination, stage });
  }
  return { chosen, answered, refused };
}

function parseApprovedTargets(form: URLSearchParams) {
  const seen = [...new Set(form.getAll("seen"))].map((path) => {
    const target = parseReviewPath(...path.split("/"));
    if (!target) throw new InvalidInput("The field `seen` names no review");
    return target;
  });
  if (seen.length > reviewsPerPage) throw new InvalidInput(`One form approves at most ${reviewsPerPage} dossiers`);
  if (seen.length === 0 && form.has("approve")) throw new InvalidInput("Each `approve` needs its `seen`");

  return seen.filter(({ id }) => form.has("approve", id) && !form.has("hold", id));
}

function isAnsweredAtOwnSeat({ holder, answer, answeredBy }: PendingStage["stage"], { seats }: TableScope): boolean {
  const isOwnSeat = seats.some((seat) => seatKey(seat) === seatKey(holder));
  return isOwnSeat && answeredBy?.kind === "person" && answer?.outcome !== "withdrawn";
}

/** Approves until the time budget runs out. */
export async function approveGroup(
  deps: ApproveDeps,
  link: Link,
  selection: Selection,
  score: number | undefined,
): Promise<GroupResult> {
  const deadline = addSeconds(deps.clock.now(), timeBudgetSeconds);
  const person = await deps.registry.findPerson(link.personId);

  async function approve({ nomination, stage }: PendingStage): Promise<boolean> {
    const isRecused = await loadRecusalCheck(deps, nomination, stage.stage);
    if (!person || isRecused(person)) return false;

    const context = { link: bindLinkToNomination(link, nomination), nomination, stage };
    return recordReview(deps, context, buildApproval(stage, score), { isForList: true });
  }

  const result = { approved: 0, left: 0, refused: [...selection.refused] };
  await mapInBatches(selection.chosen, async (review) => {
    if (deps.clock.now() > deadline) result.left += 1;
    else if (await approve(review)) result.approved += 1;
    else result.refused.push(review.nomination.id);
  });

  const answeredOtherwise = selection.answered.filter(
    (review) => !isRepeatedAnswer({ link, ...review }, buildApproval(review.stage, score)),
  );
  const repeatedCount = selection.answered.length - answeredOtherwise.length;
  const standing = await mapInBatches(answeredOtherwise, (review) => describeStandingAnswer(deps, review));
  return { ...result, approved: result.approved + repeatedCount, standing };
}

/** The desk's table also holds the reviews of a silent province, which take no score. */
function buildApproval({ stage }: PendingStage["stage"], score: number | undefined): ReviewAnswer {
  return { answer: "approve", ...(score !== undefined && takesScore(stage) && { score }) };
}

async function describeStandingAnswer({ registry }: ApproveDeps, { nomination, stage: { answeredBy } }: PendingStage) {
  const author = answeredBy?.kind === "person" ? await registry.findPerson(answeredBy.personId) : undefined;
  return { nominee: labelNominee(nomination.nominee), by: author?.name ?? "" };
}
