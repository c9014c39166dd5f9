import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { aboutNomination } from "../../dossier/dossier-work.rules.ts";
import { aboutInterruption, findScoreCorrection } from "../../turn/interruption.rules.ts";
import { findScoreCorrectorSeat, isSecondScorer } from "./score-correction.rules.ts";

/** Its author keeps a task too, because she must finish or withdraw it if no second person is left. */
export function scoreCorrectionWork({ nomination }: DossierRecord, now: Instant): Obligation<"score" | "ownScore">[] {
  const { id, proposedScore } = nomination;
  const correction = findScoreCorrection(nomination, now);
  if (!correction || !proposedScore) return [];

  const work = {
    ...aboutNomination(nomination),
    href: routes.nominationScoreCorrection(id),
    group: { key: id, name: "" },
  };
  return [
    {
      ...work,
      ...aboutInterruption(correction),
      kind: "score",
      decides: nomination,
      mayAct: ({ person }) => isSecondScorer(nomination, person),
    },
    {
      ...work,
      kind: "ownScore",
      responsible: [{ personId: proposedScore.by.id }],
      mayAct: (viewer) => findScoreCorrectorSeat(viewer, nomination) !== undefined,
      since: proposedScore.at,
      isOptional: true,
      digest: "never",
    },
  ];
}
