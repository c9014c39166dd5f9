import type { Outline } from "../../../schemas/catalogue/outlines.ts";
import type { NominationDetails } from "../../../schemas/nomination.ts";
import type { TypedReport } from "../../../schemas/typed-report.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import type { DetailField } from "../editing.rules.ts";

/** What is typed on one page. */
export type Part = "text" | "figures" | "awards";

const all: readonly Part[] = ["text", "figures", "awards"];

/** The pages by which a nominee is described, in their order; nobody is asked for figures that an outline lacks. */
export const partsOf = ({ figures }: Outline): readonly Part[] =>
  all.filter((part) => part !== "figures" || figures.length > 0);

/** The part that an address or a form names; the first, if it names none. */
export const partNamed = (name: string | null, parts: readonly Part[]): Part =>
  parts.find((part) => part === name) ?? "text";

/** The page on which a field is typed. */
export const placeOf = (nominationId: string, field: DetailField): string =>
  field === "achievements"
    ? `/nominations/${nominationId}/details#achievements`
    : `/nominations/${nominationId}/details?part=awards#${field}`;

/** What stands on a page, as one text: two that differ were typed by two hands, or in two windows. */
export const writtenOn = (
  part: Part,
  { texts, figures }: TypedReport,
  { nomineeName, position, earlierAwards }: NominationDetails,
): string =>
  canonical({ text: texts, figures, awards: { nomineeName, position, earlierAwards } }[part]);
