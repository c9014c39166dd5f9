import type { NomineeKind } from "../../../schemas/catalogue/awards.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";

/** The form input for starting a nomination. */
export type StartFormInput = {
  readonly organisationId: string;
  readonly who: "unit" | "team" | "person" | undefined;
  readonly teamName: string;
  readonly personName: string;
  readonly position: string;
};

/** A validation error in the start form: the field and its message key. */
type StartError = {
  readonly field: keyof Omit<StartFormInput, "organisationId">;
  readonly messageKey: "chooseWho" | "nameMissing" | "nameLong" | "positionMissing";
};

/** The nominee described by the start form. */
type NewNominee = {
  readonly kind: NomineeKind;
  readonly name: string;
  readonly position?: string;
};

/** Parses the form for starting a nomination. Missing fields are empty. */
export const parseStartForm = (form: URLSearchParams): StartFormInput => {
  const who = form.get("who");
  const line = (field: string) => Line.parse(form.get(field) ?? "");
  return {
    organisationId: line("organisation"),
    who: who === "unit" || who === "team" || who === "person" ? who : undefined,
    teamName: line("teamName"),
    personName: line("personName"),
    position: line("position"),
  };
};

/** Validates the start form and returns either the nominee or the errors. */
export const validateNominee = (
  formInput: StartFormInput,
  owner: Pick<Organisation, "name">,
):
  | { readonly nominee: NewNominee; readonly errors?: never }
  | { readonly nominee?: never; readonly errors: readonly StartError[] } => {
  switch (formInput.who) {
    case undefined:
      return { errors: [{ field: "who", messageKey: "chooseWho" }] };
    case "unit":
      return { nominee: { kind: "collective", name: owner.name } };
    case "team": {
      const errors = validateName("teamName", formInput.teamName);
      return errors.length > 0
        ? { errors }
        : { nominee: { kind: "collective", name: formInput.teamName } };
    }
    case "person": {
      const errors = [
        ...validateName("personName", formInput.personName),
        ...(formInput.position === ""
          ? [{ field: "position", messageKey: "positionMissing" } as const]
          : []),
        ...(formInput.position.length > maxNameChars
          ? [{ field: "position", messageKey: "nameLong" } as const]
          : []),
      ];
      const { personName: name, position } = formInput;
      return errors.length > 0 ? { errors } : { nominee: { kind: "individual", name, position } };
    }
  }
};

const maxNameChars = 200;

const validateName = (field: "teamName" | "personName", name: string): StartError[] => {
  if (name === "") return [{ field, messageKey: "nameMissing" }];
  return name.length > maxNameChars ? [{ field, messageKey: "nameLong" }] : [];
};
