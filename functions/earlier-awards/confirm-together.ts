import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findConfirmerSeat } from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { extendCorrection } from "./correction/build-correction.ts";
import { isNewNumberTaken, prepareCorrection } from "./correction/confirm-correction.ts";
import { summariseEntry } from "./earlier-award.rules.ts";
import { findRecordedDuplicate, loadUnitScope, markIfInRegistryFile } from "./load-entries.ts";
import { findNextInLine, loadUncorrectedLines, loadWaitingTogether } from "./paper-lines.ts";

type ConfirmDeps = Pick<
  Deps,
  "clock" | "earlierAwards" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry" | "submissions"
>;

/** The seat log takes one change at a time for all provinces, so a request confirms only so many. */
const maxConfirmedAtOnce = 50;
/** Each confirmation reads its unit's whole history, and a request has 28 seconds. */
const budgetSeconds = 10;

/**
 * Confirms the other waiting entries of an entry's answer or part of a list or, for a correction of a whole paper, the
 * same correction of each other line. It skips duplicates and what the viewer may not confirm. Returns false if some are
 * left for another request.
 */
export async function confirmOthersOfAnswer(deps: ConfirmDeps, viewer: Judge, entry: EarlierAward): Promise<boolean> {
  const others = entry.corrects
    ? (await loadUncorrectedLines(deps, entry)).map((line) => () => extendCorrection(deps, entry, line))
    : (await loadWaitingTogether(deps, entry))
        .filter(({ id }) => id !== entry.id)
        .map(
          ({ id }) =>
            () =>
              deps.earlierAwards.find(id),
        );
  const startedAt = deps.clock.now();
  let confirmedCount = 0;
  // Backwards, so that the first in line does not hand over at every step.
  for (const load of others.toReversed()) {
    const isOutOfTime = secondsBetween(startedAt, deps.clock.now()) > budgetSeconds;
    if (confirmedCount === maxConfirmedAtOnce || (confirmedCount > 0 && isOutOfTime)) return false;
    if (await retryOnConflict(async () => confirmEntry(deps, viewer, await load()))) confirmedCount += 1;
  }
  return true;
}

async function confirmEntry(deps: ConfirmDeps, viewer: Judge, entry: EarlierAward | undefined): Promise<boolean> {
  const unit = entry && (await deps.registry.findOrganisation(entry.organisationId));
  if (entry?.state !== "waiting" || !unit) return false;
  const seat = findConfirmerSeat(viewer, await loadUnitScope(deps, unit), entry);
  if (!seat || (await findRecordedDuplicate(deps, entry)) || (await isNewNumberTaken(deps, entry))) return false;
  const actor = actorFromSeat(seat);
  const answered = { by: viewer.person, at: deps.clock.now() };
  const next = { ...entry, ...(await markIfInRegistryFile(deps, entry)), state: "confirmed", answered } as const;
  const correction = await prepareCorrection(deps, next, actor);
  await deps.earlierAwards.save(correction?.entry ?? next, {
    actor,
    correction: correction?.effects,
    facts: { name: summariseEntry(entry, unit), organisation: unit.id },
    nextInLine: correction?.nextInLine ?? (await findNextInLine(deps, entry)),
    precondition: async () => {
      if (await findRecordedDuplicate(deps, entry))
        throw new StaleWrite(`The award of entry ${entry.id} was just recorded`);
    },
  });
  await deps.mailer.sendQueued(...(correction?.effects.dossier?.mails ?? []));
  await refreshUnitConcerns(deps, [unit.id]);
  return true;
}
