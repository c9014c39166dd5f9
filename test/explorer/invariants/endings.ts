import { hasEndedWithUnit } from "#schemas/rules/ended-unit.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

/**
 * An end is final, a unit that has ended is not blamed for a lapse, and nobody is honoured while a freeze, an objection
 * or a withdrawal stands.
 */
export function checkEndings({ fail, records }: World, changes: readonly Change[]) {
  for (const { kind, before, after } of changes) {
    if (kind === "nomination" && before?.state === "returned" && after.ending === "lapsed") {
      const { until } = records.find("organisation", after.ownerId) ?? {};
      const hasUnitEnded = until !== undefined && until < toLocalDate(after.since);
      if (hasUnitEnded !== hasEndedWithUnit(after))
        fail("ends are final", "wrong reason", `${after.id} lapsed, and its reason is untrue of its unit's last day`);
    }
    if (kind === "nomination" && before?.state === "closed" && after.ending !== before.ending)
      fail("ends are final", "reopened", `${after.id} had ended as ${before.ending}`);
    const isSigned = kind === "decision" && after.approval && !before?.approval && !after.amends;
    const isSent = kind === "submission" && after.kind && before?.state === "drawn" && after.issue;
    const names = isSigned ? after.awardees : isSent ? after.entries : [];
    for (const { nominationId } of names) {
      const { frozen, objected, ending } = records.find("nomination", nominationId) ?? {};
      const hasLeft = ending !== undefined && !["decided", "proposed"].includes(ending);
      const obstacle = frozen ? "frozen" : objected ? "objected to" : hasLeft && ending;
      if (obstacle)
        fail("ends are final", `${kind} ${obstacle}`, `A ${kind} honours ${nominationId}, which is ${obstacle}`);
    }
  }
}
