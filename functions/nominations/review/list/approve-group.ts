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
import { submittedListId } from "../../people-list/people-list.rules.ts";
import { parseReviewPath, type PendingStage } from "../../stages/waiting.rules.ts";
import { isRepeatedAnswer, recordReview } from "../record-review.ts";
import { bindLinkToNomination } from "../resolve-review-link.ts";
import { takesScore } from "../review.rules.ts";
import { reviewsPerPage, selectInReview, type TableScope } from "./load-review-table.ts";
import { findSeparateReason, type GroupResult } from "./review-queue.rules.ts";

type ApproveDeps = Pick<Deps, "clock" | "executions" | "nominations" | "registry">;

/** What is not approved by then is offered again. */
const timeBudgetSeconds = 20;

type Selection = {
  readonly chosen: readonly PendingStage[];
  /** Those that a person has answered already: the same one, if the form arrives twice. */
  readonly answered: readonly PendingStage[];
  /** The ids of those that have changed since they were shown, or now need an answer of their own. */
  readonly refused: readonly string[];
};

/** Loads the reviews that a form approves: each `approve` without a `hold`, in the version that `seen` names. */
export async function loadSelection(
  deps: ApproveDeps,
  { seats, members }: TableScope,
  form: URLSearchParams,
): Promise<Selection> {
  const isGroupAnswer = form.has("seen");
  const seen = [...new Set(form.getAll("seen"))].map((path) => {
    const target = parseReviewPath(...path.split("/"));
    if (!target) throw new InvalidInput("The field `seen` names no review");
    return target;
  });
  if (seen.length > reviewsPerPage) throw new InvalidInput(`One form approves at most ${reviewsPerPage} dossiers`);
  if (!isGroupAnswer && !members && form.has("approve")) throw new InvalidInput("Each `approve` needs its `seen`");
  // The forms of earlier releases tick a list's people one by one, and mean their first versions.
  const offered = isGroupAnswer ? seen : selectInReview(members ?? [], seats).filter(submittedListId);
  const targets = offered.filter(({ id }) => form.has("approve", id) && !form.has("hold", id));
  const [found, stages] = await Promise.all([
    deps.nominations.findMany(targets.map(({ id }) => id)),
    deps.nominations.findCurrentStages(targets),
  ]);
  const held = await refreshConcerns(deps, selectInReview(found, seats));
  const concerns = await loadConcerns(deps, held);
  const chosen: PendingStage[] = [];
  const answered: PendingStage[] = [];
  const refused: string[] = [];
  for (const { id, visit, dossierHash } of targets) {
    const stage = stages.find((one) => one.nominationId === id && one.visit === visit);
    const stored = found.find((one) => one.id === id);
    const isOwnSeat = stage && seats.some((seat) => seatKey(seat) === seatKey(stage.holder));
    if (stored && isOwnSeat && stage.answeredBy?.kind === "person" && stage.answer?.outcome !== "withdrawn") {
      answered.push({ nomination: stored, stage });
      continue;
    }
    const nomination = held.find((one) => one.id === id && one.visit === visit && one.dossierHash === dossierHash);
    const review = nomination && stage?.kind === "review" && !stage.answer && { nomination, stage };
    const separateReason = nomination && findSeparateReason(nomination, concerns.get(id) ?? []);
    if (review && (isGroupAnswer ? !separateReason : separateReason !== "concern")) chosen.push(review);
    else refused.push(id);
  }
  return { chosen, answered, refused };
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
  const result = { approved: 0, left: 0, refused: [...selection.refused] };
  // The desk's table also holds the reviews of a silent province, which take no score.
  const answerFor = ({ stage }: PendingStage) =>
    ({ answer: "approve", ...(score !== undefined && takesScore(stage.stage) && { score }) }) as const;
  const approve = async ({ nomination, stage }: PendingStage) => {
    const isRecused = await loadRecusalCheck(deps, nomination, stage.stage);
    if (!person || isRecused(person)) return false;
    return recordReview(
      deps,
      { link: bindLinkToNomination(link, nomination), nomination, stage },
      answerFor({ nomination, stage }),
      { isForList: true },
    );
  };
  await mapInBatches(selection.chosen, async (review) => {
    if (deps.clock.now() > deadline) result.left += 1;
    else if (await approve(review)) result.approved += 1;
    else result.refused.push(review.nomination.id);
  });
  const others = selection.answered.filter((review) => !isRepeatedAnswer({ link, ...review }, answerFor(review)));
  const standing = await mapInBatches(others, async ({ nomination, stage: { answeredBy } }) => {
    const author = answeredBy?.kind === "person" ? await deps.registry.findPerson(answeredBy.personId) : undefined;
    return { nominee: labelNominee(nomination.nominee), by: author?.name ?? "" };
  });
  return { ...result, approved: result.approved + selection.answered.length - others.length, standing };
}
