import { normaliseUnitName } from "#schemas/values/normalise-text.ts";
import type { SheetRow } from "./read-sheet.rules.ts";

/** The form field whose values are the names that the uploader wants filed as cooperatives. */
export const asCooperativeField = "as-cooperative";

const otherKind = /^(?:(?:tong )?(?:cong ty|c\.? ?ty)|ctcp|doanh nghiep|dntn|ho kinh doanh|to hop tac|tht)\b/u;

/** Whether a row names a kind of unit that the registry lacks, and the uploader has not said to file it anyway. */
export const isOtherKind = ({ id, kind, name }: SheetRow, answers: URLSearchParams): boolean =>
  id === "" && kind === "" && otherKind.test(normaliseUnitName(name)) && !answers.has(asCooperativeField, name);

/** Selects the answers that must come again with the same file. */
export const listUploadChoices = (answers: URLSearchParams, year: number, province = ""): [string, string][] => [
  ["year", String(year)],
  ["for", province],
  ...[...answers].filter(([field]) => field === asCooperativeField || field.startsWith("identity-")),
];
