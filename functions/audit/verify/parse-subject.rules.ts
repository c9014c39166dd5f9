import { type DecisionNumber, Id } from "#schemas/primitives.ts";
import { formatDecisionNumber, parseDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";

/** What to verify. `called` is its label in the report. */
export type AuditSubject = { readonly called: string } & (
  | { readonly kind: "number"; readonly number: DecisionNumber; readonly year: number }
  | { readonly kind: "seal" | "seats" | "decisions" }
  | { readonly kind: "decision" | "meeting" | "nomination" | "session"; readonly id: Id }
);

const kindByIdPrefix = { d: "decision", m: "meeting", n: "nomination", s: "session" } as const;

/**
 * Parses what the user wants verified: `01/2022`, `01/QĐ-LMHTXVN/2022`, a decision number with its date, a record id,
 * `seal`, `seats` or `decisions`. Returns undefined for anything else.
 */
export function parseAuditSubject(input: string): AuditSubject | undefined {
  const text = input.normalize("NFC").trim();
  if (text === "seal") return { kind: "seal", called: "seal" };
  if (text === "seats") return { kind: "seats", called: "log of roles" };
  if (text === "decisions") return { kind: "decisions", called: "archive of decisions" };
  const id = Id.safeParse(text);
  if (id.success) {
    const letter = id.data.charAt(0);
    if (letter !== "d" && letter !== "m" && letter !== "n" && letter !== "s") return undefined;
    return {
      kind: kindByIdPrefix[letter],
      id: id.data,
      called: `${kindByIdPrefix[letter]} ${id.data}`,
    };
  }
  const { number, year } = parseDecisionNumber(text);
  return number === undefined || year === undefined ? undefined : numberSubject(number, year);
}

const numberSubject = (number: DecisionNumber, year: number): AuditSubject => ({
  kind: "number",
  number,
  year,
  called: `decision ${formatDecisionNumber(number)} of ${year}`,
});
