import { NotFound } from "#functions/platform/pure/errors.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { compareKinds, compareNames, compareNominees } from "#schemas/values/name-order.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";
import { signatureTimeoutSeconds } from "../record/signature-timeout.rules.ts";

export type NewDecision = Pick<
  Decision,
  "id" | "seasonId" | "award" | "awardees" | "leftOut" | "sessionId" | "tallyDigest"
>;

/**
 * Saves a decision that awaits signature and starts its workflow. Idempotent for the same id: an existing record is
 * kept and a running execution is not restarted.
 */
export async function startDecision(
  { decisions, executions, registry, clock }: Pick<Deps, "clock" | "decisions" | "executions" | "registry">,
  draft: NewDecision,
): Promise<void> {
  const season = await registry.findSeason(draft.seasonId);
  if (!season) throw new NotFound(draft.seasonId);
  const now = clock.now();
  const due = dueOfWait("decision", now);
  // An earlier attempt may have saved it.
  await tryWrite(
    decisions.save({
      ...draft,
      awardees: draft.awardees.toSorted(compareAwardees),
      usesWordingRules: true,
      year: season.year,
      state: "waiting",
      resumed: false,
      openedAt: now,
      due,
      version: 0,
    }),
  );
  await executions.startDecision(draft, signatureTimeoutSeconds(due, now));
}

/** The order of the printed list and of the roll of honour: by kind, province and name. */
function compareAwardees(a: Awardee, b: Awardee): number {
  return (
    compareKinds(a.nominee, b.nominee) || compareNames(a.province, b.province) || compareNominees(a.nominee, b.nominee)
  );
}
