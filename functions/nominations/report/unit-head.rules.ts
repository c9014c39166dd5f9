import { UnitHead } from "../../../schemas/nomination.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { isListedOrganisation } from "../../platform/pure/join-status.ts";
import { mayBeSamePerson } from "../../platform/pure/same-person.ts";

/** The form input that names the head of a unit. */
export type UnitHeadInput = {
  readonly who: "me" | "other" | undefined;
  readonly name: string;
  readonly email: string;
};

/** A validation error in the head-of-unit form: the field and its message key. */
export type UnitHeadError = {
  readonly field: "who" | "headName" | "headEmail";
  readonly messageKey: "who" | "name" | "email" | "own" | "unlisted";
};

/** Parses the form that names the head of a unit. */
export const parseUnitHeadForm = (form: URLSearchParams): UnitHeadInput => {
  const who = form.get("who");
  return {
    who: who === "me" || who === "other" ? who : undefined,
    name: Line.parse(form.get("headName") ?? "").slice(0, 120),
    email: Line.parse(form.get("headEmail") ?? "").slice(0, 200),
  };
};

/**
 * Validates the head-of-unit form. An officer may not name themselves as another person, and a unit
 * that is not yet confirmed may not email others.
 */
export const validateUnitHead = (
  { who, name, email }: UnitHeadInput,
  officer: Pick<Person, "email" | "name">,
  unit: Pick<Organisation, "joining">,
): readonly UnitHeadError[] => {
  if (who === undefined) return [{ field: "who", messageKey: "who" }];
  if (who === "me") return [];
  if (!isListedOrganisation(unit)) return [{ field: "who", messageKey: "unlisted" }];
  const isValidEmail = UnitHead.safeParse({ name: "-", email, askedBy: "" }).success;
  const errors: UnitHeadError[] = [
    ...(name === "" ? [{ field: "headName", messageKey: "name" } as const] : []),
    ...(isValidEmail ? [] : [{ field: "headEmail", messageKey: "email" } as const]),
  ];
  return errors.length === 0 && mayBeSamePerson({ name, email }, officer)
    ? [{ field: "headEmail", messageKey: "own" }]
    : errors;
};
