import { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { DeputyObstacle } from "../seats.rules.ts";

/** The fields of the form for naming a deputy. */
export type DeputyForm = {
  readonly name: string;
  readonly position: string;
  readonly email: string;
};

/** A validation error on one field of the deputy form. */
export type DeputyFormError = {
  readonly field: keyof DeputyForm;
  readonly problem:
    | "name-missing"
    | "name-long"
    | "position-missing"
    | "position-long"
    | "email-unreadable"
    | DeputyObstacle;
};

type ParseDeputyFormResult =
  | { readonly outcome: "complete"; readonly form: DeputyForm }
  | { readonly outcome: "incomplete"; readonly errors: readonly DeputyFormError[] };

/**
 * Normalises and validates the fields of the deputy form. Does not check whether the person is
 * eligible.
 */
export const parseDeputyForm = (formInput: DeputyForm): ParseDeputyFormResult => {
  const name = Line.parse(formInput.name);
  const position = Line.parse(formInput.position);
  const email = Mandate.shape.email.safeParse(Line.parse(formInput.email).toLowerCase());
  const errors: DeputyFormError[] = [
    ...(name === "" ? [{ field: "name", problem: "name-missing" } as const] : []),
    ...(name.length > 120 ? [{ field: "name", problem: "name-long" } as const] : []),
    ...(position === "" ? [{ field: "position", problem: "position-missing" } as const] : []),
    ...(position.length > 200 ? [{ field: "position", problem: "position-long" } as const] : []),
    ...(email.success ? [] : [{ field: "email", problem: "email-unreadable" } as const]),
  ];
  return email.success && errors.length === 0
    ? { outcome: "complete", form: { name, position, email: email.data } }
    : { outcome: "incomplete", errors };
};
