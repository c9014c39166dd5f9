import type { DecisionNumber, LocalDate } from "../../primitives.ts";
import { formatShortDate } from "../../values/dates.ts";
import { formatDecisionNumber } from "./decision-number.rules.ts";

/** The number and issue date by which a decision is cited. */
export type DecisionNumberAndDate = { readonly number: DecisionNumber; readonly date: LocalDate };

/** Formats the short citation used in pages, emails and the registry: `05/QĐ-LMHTXVN, ngày 08/05/2019`. */
export const formatShortCitation = ({ number, date }: DecisionNumberAndDate): string =>
  `${formatDecisionNumber(number)}, ngày ${formatShortDate(date)}`;
