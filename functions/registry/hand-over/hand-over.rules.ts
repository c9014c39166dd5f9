import { decisionForms, type SigningForm } from "../../../schemas/catalogue/signing-forms.ts";
import { Line, type LocalDate } from "../../../schemas/primitives.ts";
import { Person, type PersonRole, type RoleName } from "../../../schemas/registry.ts";
import { dayBefore } from "../../../schemas/values/dates.ts";
import { reasonNotAsked } from "../../platform/pure/reason-not-asked.ts";

/** The fields of the form; the last two are asked for some seats only. */
export const handOverFields = ["from", "name", "email", "signsAs", "reason"] as const;
type HandOverField = (typeof handOverFields)[number];

/** A field of the form that does not fit; `same` when whoever holds the role shall get it. */
export type HandOverError = {
  readonly field: HandOverField;
  readonly problem: HandOverField | "same";
};

/** Who hands over to whom, or what is wrong with the form. */
type ReadHandOver =
  | {
      readonly outcome: "complete";
      readonly from: Holder;
      readonly name: string;
      readonly email: string;
      /** By what right the next person signs; asked for the seat that signs only. */
      readonly signsAs: SigningForm | undefined;
      /** Why the seat shall change hands; asked where a second person has to agree. */
      readonly reason: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly HandOverError[] };

const longestName = 120;

/** Longest reason for a change of a deciding seat, in characters. */
export const longestSeatReason = 500;

type Holder = { readonly person: Person; readonly role: PersonRole };

/** Whether whoever holds a role signs decisions, in the own name or for another. */
export const signs = (role: RoleName): boolean => role === "chairman";

/** Reads a posted form against those who hold the role now. */
export const readHandOver = (
  form: URLSearchParams,
  holders: readonly Holder[],
  needsReason: boolean,
): ReadHandOver => {
  const asked = form.getAll("from");
  const from = holders.find(({ person }) => asked.length === 1 && person.id === asked[0]);
  const name = Line.parse(form.get("name") ?? "");
  const { data: email } = Person.shape.email.safeParse(
    (form.get("email") ?? "").trim().toLowerCase(),
  );
  const formsAsked = form.getAll("signsAs");
  const signsAs = decisionForms.find((one) => formsAsked.length === 1 && one === formsAsked[0]);
  const unsaid = holders.some(({ role }) => signs(role.role)) && signsAs === undefined;
  const reason = Line.parse(form.get("reason") ?? reasonNotAsked);
  const unexplained = needsReason && (reason.length < 5 || reason.length > longestSeatReason);
  const same = holders.some(({ person }) => person.email.toLowerCase() === email);
  const errors: HandOverError[] = [
    ...(from ? [] : [{ field: "from", problem: "from" } as const]),
    ...(name === "" || name.length > longestName
      ? [{ field: "name", problem: "name" } as const]
      : []),
    ...(email === undefined ? [{ field: "email", problem: "email" } as const] : []),
    ...(same ? [{ field: "email", problem: "same" } as const] : []),
    ...(unsaid ? [{ field: "signsAs", problem: "signsAs" } as const] : []),
    ...(unexplained ? [{ field: "reason", problem: "reason" } as const] : []),
  ];
  return from && email !== undefined && errors.length === 0
    ? {
        outcome: "complete",
        from,
        name,
        email,
        reason,
        signsAs: signs(from.role.role) ? signsAs : undefined,
      }
    : { outcome: "incomplete", errors };
};

/** The same seat held by the next person from a day on, by the right that was said, and by whose word. */
export const heldNext = (
  { role, organisationId }: PersonRole,
  next: Pick<PersonRole, "personId" | "signsAs" | "givenBy">,
  from: LocalDate,
): PersonRole => ({
  role,
  organisationId,
  from,
  personId: next.personId,
  ...(next.signsAs !== undefined && { signsAs: next.signsAs }),
  ...(next.givenBy !== undefined && { givenBy: next.givenBy }),
});

/** A holding that ends on the day before. */
export const endedBefore = (holding: PersonRole, day: LocalDate): PersonRole => ({
  ...holding,
  until: dayBefore(day),
});
