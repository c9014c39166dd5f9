import type { Organisation } from "../registry.ts";
import { normaliseRegistrationNumber, normaliseUnitName } from "../values/normalise-text.ts";

type UnitIdentity = Pick<Organisation, "name" | "registrationNumber">;

/** Finds another unit with the same registration number or the same name, ignoring accents. */
export const findDuplicateUnit = <Unit extends UnitIdentity & Pick<Organisation, "id">>(
  units: readonly Unit[],
  candidate: UnitIdentity & Partial<Pick<Organisation, "id">>,
): Unit | undefined =>
  units.find(
    (unit) =>
      unit.id !== candidate.id &&
      (normaliseUnitName(unit.name) === normaliseUnitName(candidate.name) ||
        (candidate.registrationNumber !== undefined &&
          normaliseRegistrationNumber(candidate.registrationNumber) ===
            normaliseRegistrationNumber(unit.registrationNumber ?? ""))),
  );

/**
 * Returns whether a text looks like a registration number: letters, digits and separators, with at
 * least three consecutive digits. A spreadsheet's rounded "5.9E09" is not one.
 */
export const isRegistrationNumber = (text: string): boolean =>
  /^[\p{L}\d][\p{L}\d .:/\p{Pd}]{2,29}$/u.test(text) &&
  !/^\d\.\d+e\d+$/iu.test(text) &&
  /\d{3}/u.test(text.replace(/[^\p{L}\d]/gu, ""));
