import { Id } from "../../schemas/primitives.ts";
import {
  formatDecisionNumber,
  parseDecisionNumber,
} from "../../schemas/rules/decision-number.rules.ts";

/** What to verify. `called` is its label in the report. */
type AuditSubject = { readonly called: string } & (
  | { readonly kind: "number"; readonly number: number; readonly year: number }
  | { readonly kind: "seal" | "seats" }
  | { readonly kind: "decision" | "nomination" | "session"; readonly id: Id }
);

const kindByIdPrefix = { d: "decision", n: "nomination", s: "session" } as const;
const yearSuffixPattern = /^(.*\S)\s*\/\s*([12]\d{3})$/u;

/**
 * Parses what the user wants verified: `01/2022`, `01/QĐ-LMHTXVN/2022`, a decision number with its
 * date, a record id, `seal` or `seats`. Returns undefined for anything else.
 */
export const parseAuditSubject = (input: string): AuditSubject | undefined => {
  const text = input.normalize("NFC").trim();
  if (text === "seal") return { kind: "seal", called: "seal" };
  if (text === "seats") return { kind: "seats", called: "log of roles" };
  const id = Id.safeParse(text);
  if (id.success) {
    const letter = id.data.charAt(0);
    if (letter !== "d" && letter !== "n" && letter !== "s") return undefined;
    return {
      kind: kindByIdPrefix[letter],
      id: id.data,
      called: `${kindByIdPrefix[letter]} ${id.data}`,
    };
  }
  const dated = parseDecisionNumber(text);
  if (dated.number !== undefined && dated.year !== undefined)
    return numberSubject(dated.number, dated.year);
  const [, numberText = "", year] = yearSuffixPattern.exec(text) ?? [];
  const { number } = parseDecisionNumber(numberText);
  return number === undefined || year === undefined
    ? undefined
    : numberSubject(number, Number(year));
};

const numberSubject = (number: number, year: number): AuditSubject => ({
  kind: "number",
  number,
  year,
  called: `decision ${formatDecisionNumber(number)} of ${year}`,
});
