import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { planTimeAfterPause } from "#functions/nominations/turn/time-after-pause.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { hasUnitEnded } from "#schemas/rules/ended-unit.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

type MarkDeps = Pick<Deps, "clock" | "nominations">;

/** A press of Submit from the unit's last day still counts. */
export const awaitsCorrection = ({ state, press }: Nomination): boolean => state === "returned" && !isWaiting(press);

/** Pauses or resumes a unit's returned dossiers as soon as its last day is saved, without waiting for the sweep. */
export async function markReturnedDossiers(
  deps: MarkDeps,
  unit: Organisation,
  dossiers: readonly Nomination[],
): Promise<void> {
  const hasEnded = hasUnitEnded(unit, toLocalDate(deps.clock.now()));
  await mapInBatches(dossiers.filter(awaitsCorrection), ({ id }) =>
    retryOnConflict(async () => {
      const nomination = await deps.nominations.find(id);
      if (nomination && awaitsCorrection(nomination)) await markUnitEnd(deps, nomination, hasEnded);
    }),
  );
}

/** Pauses a dossier that is kept for an ended unit, so that nobody is late with it or reminded. */
export async function markUnitEnd(deps: MarkDeps, before: Nomination, hasEnded: boolean): Promise<Nomination> {
  if (hasEnded === (before.wait?.hasUnitEnded ?? false)) return before;

  const marked = withUnitEnd(before, hasEnded);
  const after = hasEnded ? marked : await planTimeAfterPause(deps, marked, "hold-lifted");
  return saveEdit(deps, { before, after, events: [] });
}

export function withUnitEnd(nomination: Nomination, hasEnded: boolean): Nomination {
  return { ...nomination, wait: { ...nomination.wait, hasUnitEnded: hasEnded || undefined } };
}
