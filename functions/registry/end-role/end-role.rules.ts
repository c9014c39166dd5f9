import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Person, PersonRole, RoleName } from "../../../schemas/registry.ts";
import { dayBefore } from "../../../schemas/values/dates.ts";

type Holder = { readonly person: Person; readonly role: PersonRole };

/** The fields of the form, as they were filled in. */
export type EndForm = Readonly<Record<"from" | "reason" | "until", string>>;

/** Who leaves, after which day and why, or which fields do not fit. */
type ReadEnd =
  | {
      readonly outcome: "complete";
      readonly from: Holder;
      readonly until: LocalDate;
      readonly reason: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly (keyof EndForm)[] };

/** Takes the form's fields out of what was posted. */
export const typedEnd = (form: URLSearchParams): EndForm => ({
  from: form.get("from") ?? "",
  until: form.get("until") ?? "",
  reason: form.get("reason") ?? "",
});

const longestAhead = 366 * 86_400_000;

/** Reads a form against those who hold the role now. Whoever leaves at once has held it until yesterday. */
export const readEnd = (typed: EndForm, holders: readonly Holder[], today: LocalDate): ReadEnd => {
  const from = holders.find(({ person }) => person.id === typed.from);
  const { data: until } = LocalDate.safeParse(typed.until);
  const reason = Line.parse(typed.reason);
  const fits =
    until !== undefined &&
    until >= dayBefore(today) &&
    Date.parse(until) - Date.parse(today) <= longestAhead;
  const errors: (keyof EndForm)[] = [
    ...(from ? [] : (["from"] as const)),
    ...(fits ? [] : (["until"] as const)),
    ...(reason.length >= 5 && reason.length <= 500 ? [] : (["reason"] as const)),
  ];
  return from && until !== undefined && errors.length === 0
    ? { outcome: "complete", from, until, reason }
    : { outcome: "incomplete", errors };
};

/** What a body lacks once one of those who hold a role there has left and nobody follows. */
export const lackingAfter = (
  role: RoleName,
  atBody: readonly { readonly role: Pick<PersonRole, "role"> }[],
): RoleName | "council" | undefined => {
  const held = (...roles: readonly RoleName[]) =>
    atBody.filter((one) => roles.includes(one.role.role)).length;
  if (held(role) <= 1) return role;
  const council = ["council-chair", "council-member"] as const;
  const few = held(...council) <= sessionRules.leastSecret;
  return few && council.some((one) => one === role) ? "council" : undefined;
};
