import type { ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import { buildLegalRegister, selectLegalRows } from "#schemas/law/legal-register.rules.ts";
import type { LegalChange } from "#schemas/law/legal-register.ts";
import type { DoubtfulCitation, DoubtfulFigure } from "#schemas/nominations/concern.ts";
import type { Nomination, NominationDetails } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { extractCitations, findDoubtfulCitations } from "./citations.rules.ts";
import { findDoubtfulFigures } from "./figures.rules.ts";
import { findDoubtfulReportFigures } from "./reported-figures.rules.ts";

/** A citation or figure in a dossier's text that its author and reviewer should double-check. */
export type Doubt = DoubtfulCitation | DoubtfulFigure;

export type DossierText = Pick<NominationDetails, "achievements" | "earlierAwards"> & Pick<Nomination, "report">;

export const citesLaw = ({ achievements, earlierAwards }: DossierText): boolean =>
  extractCitations(`${achievements}\n${earlierAwards}`).length > 0;

/**
 * Finds doubtful citations and figures in a dossier's text on a given day. With an `outline`, also checks the report's
 * figures.
 */
export function findDoubts(
  { achievements, earlierAwards, report }: DossierText,
  day: LocalDate,
  outline?: ReportOutline,
  legalChanges: readonly LegalChange[] = [],
): readonly Doubt[] {
  const text = `${achievements}\n${earlierAwards}`;
  return [
    ...findDoubtfulCitations(text, day, selectLegalRows(buildLegalRegister(legalChanges), "basis")),
    ...findDoubtfulFigures(text),
    ...(outline && report ? findDoubtfulReportFigures(outline, report.figures) : []),
  ];
}
