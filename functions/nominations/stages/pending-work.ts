import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { QueuedReview } from "#schemas/work/queued-review.ts";
import { pendingSortKey, type PendingWork } from "./waiting.rules.ts";

export const reviewingRoles: readonly RoleName[] = ["reviewer", "desk"];

/** Loads a person's current reviewer and desk seats. */
export async function loadReviewingSeats(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  personId: string,
): Promise<PersonRole[]> {
  const seats = await registry.listSeatsByPerson(personId, toLocalDate(clock.now()));
  return seats.filter(({ role }) => reviewingRoles.includes(role));
}

/**
 * Loads the reviews pending at one person's seats, leaving out recusals. A just-answered nomination is still indexed
 * under its holder, so the stage records decide.
 */
export async function loadPendingWork(
  { nominations }: Pick<Deps, "nominations">,
  seats: readonly Pick<PersonRole, "organisationId" | "personId" | "role">[],
): Promise<PendingWork> {
  const pages = await Promise.all(seats.map((seat) => nominations.listQueueEnds(seat)));
  const held = pages.flatMap(({ items }) => items);
  return {
    reviews: await selectPendingReviews(nominations, held, seats),
    more: pages.some(({ hasMore }) => hasMore),
  };
}

/** Loads a seat's other pending reviews after an answer, with only the fields that lead to them. */
export async function loadReviewQueue(
  { nominations }: Pick<Deps, "nominations">,
  seat: Pick<PersonRole, "organisationId" | "personId" | "role">,
  answeredId: Id,
): Promise<{ readonly queue: readonly QueuedReview[]; readonly more: boolean }> {
  const { items, next } = await nominations.listQueuedReviews(seat);
  const { open = [], uncertain = [] } = Object.groupBy(
    items.filter(({ id }) => id !== answeredId),
    ({ isOpenToAll }) => (isOpenToAll ? "open" : "uncertain"),
  );
  const pending = await selectPendingReviews(nominations, uncertain, [seat]);
  const queue = [...open, ...pending.map(({ nomination }) => nomination)].toSorted(compareByDue);
  return { queue, more: next !== undefined };
}

async function selectPendingReviews<Held extends QueuedReview>(
  nominations: Deps["nominations"],
  held: readonly Held[],
  seats: readonly Pick<PersonRole, "personId">[],
) {
  const stages = await nominations.findCurrentStages(held);
  const byId = new Map(held.map((nomination) => [nomination.id, nomination]));
  return stages
    .filter(({ kind, answer }) => kind === "review" && !answer)
    .filter(({ recused = [] }) => !seats.some(({ personId }) => recused.includes(personId)))
    .flatMap((stage) => {
      const nomination = byId.get(stage.nominationId);
      return nomination ? [{ nomination, stage }] : [];
    })
    .toSorted((a, b) => compareByDue(a.nomination, b.nomination));
}

function compareByDue(a: QueuedReview, b: QueuedReview): number {
  return pendingSortKey(a) < pendingSortKey(b) ? -1 : 1;
}
