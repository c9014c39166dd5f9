import type { Instant } from "#schemas/primitives.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import type { Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { aboutStage, administratorTakesOver } from "../dossier/dossier-work.rules.ts";

export function reviewWork(
  { nomination, stage, season }: DossierRecord,
  now: Instant,
): Obligation<"review" | "takeOver">[] {
  if (stage?.kind !== "review" || stage.answer || nomination.state !== "in-stage") return [];
  if (stage.stage === "dispatch") return [];
  const staysInProvince = isProvincial(nomination) && stage.holder.role === "reviewer";
  return [
    {
      // The nomination may come from an index that has yet to see a reassignment.
      ...aboutStage({ nomination: { ...nomination, holder: stage.holder }, season }, now),
      kind: "review",
      // If a silent province's review is reassigned, the desk becomes responsible instead of taking it over.
      takesOver: staysInProvince ? undefined : [administratorTakesOver(nomination)],
      mayAct: ({ person }) => !stage.recused?.includes(person.id),
    },
  ];
}
