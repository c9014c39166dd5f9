import type { Organisation, Person, PersonRole, RoleName } from "../../schemas/registry.ts";
import { plainText } from "../../schemas/values/plain-text.ts";
import { isKept } from "./organisations/organisation.rules.ts";

/**
 * Why somebody cannot get a role. `named`: the address is on record for another name, so one of the two is a
 * slip. `judges`: nobody judges the own unit, so the role of a cooperative's officer would keep a reviewer or
 * voter from it, unasked. `votes`: a person has one ballot, so a second alliance would lose its vote.
 */
export type Unfit = { readonly why: "judges" | "named" | "votes"; readonly name: string };

/** What keeps somebody, found by the address that was typed with a name, from roles at an organisation. */
export const unfitFor = (
  { name, email }: Person,
  typedName: string,
  holds: readonly PersonRole[],
  at: { readonly organisation: Organisation; readonly roles: readonly RoleName[] },
): Unfit | undefined => {
  // The first administrator is called by the address until there is a name.
  if (name !== email && plainText(name) !== plainText(typedName)) return { why: "named", name };
  if (isKept(at.organisation) && holds.some(({ role }) => role !== "officer"))
    return { why: "judges", name };
  const votes = holds.some(
    ({ role, organisationId }) => role === "cluster-voter" && organisationId !== at.organisation.id,
  );
  return votes && at.roles.includes("cluster-voter") ? { why: "votes", name } : undefined;
};
