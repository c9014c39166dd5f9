import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { Line } from "../../../schemas/primitives.ts";
import { type Organisation, Person, type RoleName } from "../../../schemas/registry.ts";
import { isKept } from "../organisations/organisation.rules.ts";

type Field = "email" | "name" | "reason" | "role";

/** The form as it was filled in; somebody may get several roles at once. */
export type AppointForm = Readonly<Record<Exclude<Field, "role">, string>> & {
  readonly roles: readonly string[];
};

/**
 * What is wrong with a field; `held` when an alliance has its voter, who may only hand over; `nobody` when
 * nobody could agree to it.
 */
export type AppointError = {
  readonly field: Field;
  readonly problem: Field | "held" | "nobody";
};

type ReadAppoint =
  | ({
      readonly outcome: "complete";
      readonly roles: readonly RoleName[];
      readonly reason: string;
    } & Omit<Person, "id">)
  | { readonly outcome: "incomplete"; readonly errors: readonly AppointError[] };

/** The roles that there are at an organisation; only an administrator gives more than a cooperative's officer. */
export const rolesAt = (
  { id, kind }: Pick<Organisation, "id" | "kind">,
  administrator: boolean,
): readonly RoleName[] => {
  if (!administrator) return isKept({ kind }) ? ["officer"] : [];
  if (id === nationalAllianceId)
    return ["desk", "council-member", "council-chair", "chairman", "administrator", "officer"];
  return kind === "provincial-alliance" ? ["reviewer", "cluster-voter", "officer"] : ["officer"];
};

/** Takes the form's fields out of what was posted, or of an address that chooses the roles. */
export const typedAppoint = (form: URLSearchParams): AppointForm => {
  const text = (field: Field) => form.get(field) ?? "";
  return {
    name: text("name"),
    email: text("email"),
    reason: text("reason"),
    roles: form.getAll("role"),
  };
};

/** Reads a form against the roles that may be given. */
export const readAppoint = (typed: AppointForm, roles: readonly RoleName[]): ReadAppoint => {
  const chosen = roles.filter((one) => typed.roles.includes(one));
  const fits = chosen.length > 0 && chosen.length === new Set(typed.roles).size;
  const name = Line.parse(typed.name);
  const { data: email } = Person.shape.email.safeParse(typed.email.trim().toLowerCase());
  const named = name.length > 0 && name.length <= 120;
  const reason = Line.parse(typed.reason);
  const wrong = [
    !fits && "role",
    !named && "name",
    !email && "email",
    reason.length > 500 && "reason",
  ] as const;
  const errors = wrong.flatMap((field) => (field === false ? [] : [{ field, problem: field }]));
  return named && email && errors.length === 0
    ? { outcome: "complete", roles: chosen, name, email, reason }
    : { outcome: "incomplete", errors };
};
