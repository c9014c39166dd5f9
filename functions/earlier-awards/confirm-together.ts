import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { listGrantedEntries } from "#schemas/submissions/submission-answer.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { findConfirmerSeat, summariseEntry } from "./earlier-award.rules.ts";
import { findRecordedDuplicate } from "./load-entries.ts";

type ConfirmDeps = Pick<Deps, "clock" | "earlierAwards" | "nominations" | "registry" | "submissions">;

/** The seat log takes one change at a time for all provinces, so a request confirms only so many. */
const maxConfirmedAtOnce = 50;
/** Each confirmation reads its unit's whole history, and a request has 28 seconds. */
const budgetSeconds = 10;

/** Loads the entries that still wait of the answer that an entry was recorded with, in its order. */
export async function loadWaitingTogether(
  { earlierAwards, submissions }: Pick<Deps, "earlierAwards" | "submissions">,
  { source }: EarlierAward,
): Promise<EarlierAward[]> {
  if (!source) return [];
  const [submission, answer] = await Promise.all([
    submissions.find(source.submissionId),
    submissions.findAnswer(source.submissionId, source.answerId),
  ]);
  const grants = submission && answer ? listGrantedEntries(submission, answer) : [];
  const found = new Map((await earlierAwards.findMany(grants)).map((one) => [one.id, one]));
  return grants.flatMap(({ id }) => found.get(id) ?? []).filter(({ state }) => state === "waiting");
}

/** If an entry stands for its answer in the list of waiting work, returns the one that takes over. */
export async function findNextInLine(
  deps: Pick<Deps, "earlierAwards" | "submissions">,
  entry: EarlierAward,
): Promise<EarlierAward | undefined> {
  if (entry.state !== "waiting" || !entry.source?.isFirst) return undefined;
  const next = (await loadWaitingTogether(deps, entry)).find(({ id }) => id !== entry.id);
  return next && { ...next, source: entry.source };
}

/**
 * Confirms the other waiting entries of an entry's answer, except duplicates and those that the
 * viewer may not confirm. Returns false if some are left for another request.
 */
export async function confirmOthersOfAnswer(deps: ConfirmDeps, viewer: Judge, entry: EarlierAward): Promise<boolean> {
  // Backwards, so that the first in line does not hand over at every step.
  const others = (await loadWaitingTogether(deps, entry)).filter(({ id }) => id !== entry.id).toReversed();
  const startedAt = deps.clock.now();
  let confirmedCount = 0;
  for (const other of others) {
    const isOutOfTime = secondsBetween(startedAt, deps.clock.now()) > budgetSeconds;
    if (confirmedCount === maxConfirmedAtOnce || (confirmedCount > 0 && isOutOfTime)) return false;
    if (await confirmEntry(deps, viewer, other.id)) confirmedCount += 1;
  }
  return true;
}

const confirmEntry = (deps: ConfirmDeps, viewer: Judge, id: string): Promise<boolean> =>
  retryOnConflict(async () => {
    const entry = await deps.earlierAwards.find(id);
    const unit = entry && (await deps.registry.findOrganisation(entry.organisationId));
    if (entry?.state !== "waiting" || !unit) return false;
    const allianceId = (await findResponsibleAlliance(deps, unit))?.allianceId;
    const seat = findConfirmerSeat(viewer, { unit, allianceId }, entry);
    if (!seat || (await findRecordedDuplicate(deps, entry))) return false;
    await deps.earlierAwards.save(
      { ...entry, state: "confirmed", answered: { by: viewer.person, at: deps.clock.now() } },
      {
        actor: actorFromSeat(seat),
        facts: { name: summariseEntry(entry, unit), organisation: unit.id },
        nextInLine: await findNextInLine(deps, entry),
        precondition: async () => {
          if (await findRecordedDuplicate(deps, entry))
            throw new StaleWrite(`The award of entry ${id} was just recorded`);
        },
      },
    );
    await refreshUnitConcerns(deps, [unit.id]);
    return true;
  });
