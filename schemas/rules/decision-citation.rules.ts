import type { LocalDate } from "../primitives.ts";
import { shortDate } from "../values/dates.ts";
import { decisionNumber } from "./decision-number.rules.ts";

export type Numbered = { readonly number: number; readonly date: LocalDate };

/** `05/QĐ-LMHTXVN, ngày 08/05/2019`, as pages, mails and the registry name it. */
export const citedShort = ({ number, date }: Numbered): string =>
  `${decisionNumber(number)}, ngày ${shortDate(date)}`;
