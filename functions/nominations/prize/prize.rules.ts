import { type AwardCode, getAward, type NomineeKind } from "#schemas/catalogue/awards.ts";
import { prizeRoundingDong } from "#schemas/catalogue/prizes.ts";
import { selectLegalRows } from "#schemas/law/legal-register.rules.ts";
import type { LegalRegister, LegalRowOf } from "#schemas/law/legal-register.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { isInForce } from "#schemas/values/dates.ts";

export type BaseSalary = LegalRowOf<"salary">;

/** Undefined unless the salary of that day is confirmed. */
export const findBaseSalary = (day: LocalDate, register: LegalRegister): BaseSalary | undefined =>
  selectLegalRows(register, "salary").find((row) => !row.unconfirmed && isInForce(row, day));

/** Returns the prize in đồng, or undefined unless both the multiple and the salary are confirmed. */
export function calculatePrize(
  award: AwardCode,
  kind: NomineeKind,
  day: LocalDate,
  register: LegalRegister,
): number | undefined {
  const salary = findBaseSalary(day, register);
  const tenths = selectLegalRows(register, "multiple").find(
    (row) => !row.unconfirmed && row.awards.includes(award) && isInForce(row, day),
  )?.tenths[kind];
  if (!salary || tenths === undefined) return undefined;
  return Math.ceil((salary.dong * tenths) / (10 * prizeRoundingDong)) * prizeRoundingDong;
}

/** Whether an award carries money for a nominee, and a decision of that day could not state the amount. */
export const lacksConfirmedPrize = (
  nominees: readonly { readonly award: AwardCode; readonly kind: NomineeKind }[],
  day: LocalDate,
  register: LegalRegister,
): boolean =>
  nominees.some(
    ({ award, kind }) =>
      !listUnpaidKinds(award, register).includes(kind) && calculatePrize(award, kind, day, register) === undefined,
  );

/** The kinds of nominee to which no row of the register, confirmed or not, gives money for an award. */
export const listUnpaidKinds = (award: AwardCode, register: LegalRegister): NomineeKind[] =>
  getAward(award).for.filter(
    (kind) =>
      !selectLegalRows(register, "multiple").some(
        (row) => row.awards.includes(award) && row.tenths[kind] !== undefined,
      ),
  );
