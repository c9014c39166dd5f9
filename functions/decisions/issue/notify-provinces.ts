import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { buildProvinceNotice } from "./province-notice.mails.ts";

type NotifyDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** Queues one notice of a decision for each reviewer of its awardees' alliances. Idempotent. */
export async function notifyProvinces(deps: NotifyDeps, decision: NumberedDecision): Promise<void> {
  const { clock, mailer, publicUrl, registry } = deps;
  const today = toLocalDate(clock.now());
  const [season, awardeesByAlliance] = await Promise.all([
    registry.findSeason(decision.seasonId),
    loadAwardeesByAlliance(deps, decision, today),
  ]);

  const facts = {
    decision,
    season: { name: season?.name ?? decision.seasonId },
    number: formatDecisionNumber(decision.number),
  };
  const notices = await mapInBatches([...awardeesByAlliance], async ([allianceId, awardees]) => {
    if (allianceId === undefined) return [];
    const reviewers = await registry.listSeatHolders({ role: "reviewer", organisationId: allianceId }, today);
    return reviewers.map(({ person }) =>
      buildProvinceNotice({ ...facts, to: person, awardees, allianceId }, publicUrl),
    );
  });
  await mailer.send(...notices.flat());
}

/** Groups the awardees by the alliance that nominated them or, after a merger, by its successor. */
async function loadAwardeesByAlliance(
  { nominations, registry }: NotifyDeps,
  decision: NumberedDecision,
  today: LocalDate,
) {
  const [listed, alliances] = await Promise.all([
    // An awardee's province does not name its alliance: the national Alliance's own units have one too.
    nominations.findMany(decision.awardees.map(({ nominationId }) => nominationId)),
    // A merger moves only open dossiers, and an amendment may come years later.
    decision.amends ? registry.listAlliances() : [],
  ]);

  const successors = successorsOn(alliances, today);
  const allianceIds = new Map(listed.map(({ id, allianceId }) => [id, successors.get(allianceId)?.id ?? allianceId]));
  return Map.groupBy(unrevokedAwardees(decision), ({ nominationId }) => allianceIds.get(nominationId));
}
