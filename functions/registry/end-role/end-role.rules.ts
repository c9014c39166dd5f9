import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Person, PersonRole, RoleName } from "../../../schemas/registry.ts";
import { dayBefore } from "../../../schemas/values/dates.ts";

type Holder = { readonly person: Person; readonly role: PersonRole };

/** Raw input of the form that ends a role. */
export type EndRoleInput = Readonly<Record<"from" | "reason" | "until", string>>;

/** The departing holder, their last day and the reason, or the invalid fields. */
type EndRoleParseResult =
  | {
      readonly outcome: "complete";
      readonly from: Holder;
      readonly until: LocalDate;
      readonly reason: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly (keyof EndRoleInput)[] };

/** Reads the end-role fields from a posted form, without validating them. */
export const readEndRoleForm = (form: URLSearchParams): EndRoleInput => ({
  from: form.get("from") ?? "",
  until: form.get("until") ?? "",
  reason: form.get("reason") ?? "",
});

const maxNoticeMs = 366 * 86_400_000;

/**
 * Validates the end-role form against the role's current holders. For an immediate departure, the
 * last day is yesterday.
 */
export const parseEndRoleForm = (
  formInput: EndRoleInput,
  holders: readonly Holder[],
  today: LocalDate,
): EndRoleParseResult => {
  const from = holders.find(({ person }) => person.id === formInput.from);
  const { data: until } = LocalDate.safeParse(formInput.until);
  const reason = Line.parse(formInput.reason);
  const isValidDate =
    until !== undefined &&
    until >= dayBefore(today) &&
    Date.parse(until) - Date.parse(today) <= maxNoticeMs;
  const errors: (keyof EndRoleInput)[] = [
    ...(from ? [] : (["from"] as const)),
    ...(isValidDate ? [] : (["until"] as const)),
    ...(reason.length >= 5 && reason.length <= 500 ? [] : (["reason"] as const)),
  ];
  return from && until !== undefined && errors.length === 0
    ? { outcome: "complete", from, until, reason }
    : { outcome: "incomplete", errors };
};

/**
 * Returns the vacancy left when one holder of `role` leaves without a successor: the role itself if
 * they were its only holder, or `council` if the council becomes too small for a secret ballot.
 */
export const vacancyAfterLeaving = (
  role: RoleName,
  organisationHolders: readonly { readonly role: Pick<PersonRole, "role"> }[],
): RoleName | "council" | undefined => {
  const countHolders = (...roles: readonly RoleName[]) =>
    organisationHolders.filter((entry) => roles.includes(entry.role.role)).length;
  if (countHolders(role) <= 1) return role;
  const council = ["council-chair", "council-member"] as const;
  const isCouncilTooSmall = countHolders(...council) <= sessionRules.minVotersForSecrecy;
  return isCouncilTooSmall && council.some((entry) => entry === role) ? "council" : undefined;
};
