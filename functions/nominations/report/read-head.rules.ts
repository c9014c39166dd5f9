import { UnitHead } from "../../../schemas/nomination.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { isListed } from "../../platform/pure/listed.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";

/** Who is the head of the unit, as the form says it; what was typed stays. */
export type TypedHead = {
  readonly who: "me" | "other" | undefined;
  readonly name: string;
  readonly email: string;
};

/** A field of that form, and what is wrong with it. */
export type HeadError = {
  readonly field: "who" | "headName" | "headEmail";
  readonly word: "who" | "name" | "email" | "own" | "unlisted";
};

/** Takes what was posted. */
export const typedHead = (form: URLSearchParams): TypedHead => {
  const who = form.get("who");
  return {
    who: who === "me" || who === "other" ? who : undefined,
    name: Line.parse(form.get("headName") ?? "").slice(0, 120),
    email: Line.parse(form.get("headEmail") ?? "").slice(0, 200),
  };
};

/**
 * What keeps the answer from counting: nobody gives a second word as somebody else, and a unit that nobody has
 * confirmed yet has no mails sent to others.
 */
export const headErrors = (
  { who, name, email }: TypedHead,
  officer: Pick<Person, "email" | "name">,
  unit: Pick<Organisation, "joining">,
): readonly HeadError[] => {
  if (who === undefined) return [{ field: "who", word: "who" }];
  if (who === "me") return [];
  if (!isListed(unit)) return [{ field: "who", word: "unlisted" }];
  const isAddress = UnitHead.safeParse({ name: "-", email, askedBy: "" }).success;
  const errors: HeadError[] = [
    ...(name === "" ? [{ field: "headName", word: "name" } as const] : []),
    ...(isAddress ? [] : [{ field: "headEmail", word: "email" } as const]),
  ];
  return errors.length === 0 && maybeOnePerson({ name, email }, officer)
    ? [{ field: "headEmail", word: "own" }]
    : errors;
};
