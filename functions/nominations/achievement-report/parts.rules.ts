import type { ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import type { AchievementReportInput } from "#schemas/nominations/achievement-report.ts";
import { pickTexts } from "#schemas/nominations/dossier-texts.ts";
import type { NominationDetails, Nominee } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { DetailField } from "../dossier/editing.rules.ts";

/** `merit` is the merit line alone, which replaces the questionnaire if no report is generated. */
export type ReportPart = "text" | "figures" | "awards" | "merit";

const allParts: readonly ReportPart[] = ["text", "figures", "awards"];

/** Returns the pages of the report form in order, omitting `figures` when the outline has none. */
export const listReportParts = ({ figures }: ReportOutline): readonly ReportPart[] =>
  allParts.filter((part) => part !== "figures" || figures.length > 0);

/** Parses a report part name from a URL or form, defaulting to the first part. */
export const parseReportPart = (name: string | null, parts: readonly ReportPart[]): ReportPart =>
  name === "merit" ? name : (parts.find((part) => part === name) ?? "text");

export const meritEditPath = (nominationId: string): string => `${routes.nominationDetails(nominationId)}?part=merit`;

/** Returns the URL at which a nomination's text field is edited. */
export const detailFieldUrl = (nominationId: string, field: DetailField): string =>
  field === "achievements"
    ? `${routes.nominationDetails(nominationId)}#achievements`
    : `${routes.nominationDetails(nominationId)}?part=awards#${field}`;

/** Serialises the content of one report part, for detecting concurrent edits by comparison. */
export function serializeReportPart(
  part: ReportPart,
  { texts, figures }: AchievementReportInput,
  { nomineeName, position, ...prose }: NominationDetails,
  merit: string,
  salutation: Nominee["salutation"],
): string {
  const { achievements: _composed, ...typed } = pickTexts(prose);
  return canonicalJson(
    {
      text: merit === "" ? texts : { texts, merit },
      merit,
      figures,
      awards: { nomineeName, position, ...typed, ...(salutation && { salutation }) },
    }[part],
  );
}
