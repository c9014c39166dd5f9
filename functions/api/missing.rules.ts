import type { DossierGap } from "#functions/nominations/dossier/checklist.rules.ts";

export function toMissing(gaps: readonly DossierGap[]) {
  return {
    fields: gaps.flatMap((gap) => (gap.kind === "text" ? [gap.field] : [])),
    papers: gaps.flatMap((gap) => (gap.kind === "slot" ? [gap.slot] : [])),
  };
}
