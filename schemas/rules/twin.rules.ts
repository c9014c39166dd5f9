import type { Organisation } from "../registry.ts";
import { bareName } from "../values/plain-text.ts";

type Named = Pick<Organisation, "name" | "registrationNumber">;

/** The unit that is meant: of the same registration number, or of the same name, marks aside. */
export const twinOf = <Unit extends Named & Pick<Organisation, "id">>(
  units: readonly Unit[],
  one: Named & Partial<Pick<Organisation, "id">>,
): Unit | undefined =>
  units.find(
    (unit) =>
      unit.id !== one.id &&
      (bareName(unit.name) === bareName(one.name) ||
        (one.registrationNumber !== undefined &&
          bareNumber(one.registrationNumber) === bareNumber(unit.registrationNumber ?? ""))),
  );

/** A registration number without what stands between its digits. */
export const bareNumber = (number: string): string =>
  number.replaceAll(/[^\da-z]/giu, "").toLowerCase();

/** A registration number as certificates have it: letters, digits, and what stands between them. */
export const isRegistrationNumber = (text: string): boolean =>
  /^[\p{L}\d][\p{L}\d ./-]{2,29}$/u.test(text) && /\d{3}/.test(bareNumber(text));
