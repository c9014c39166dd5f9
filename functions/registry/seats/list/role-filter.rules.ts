import type { SigningCapacity } from "#schemas/catalogue/documents/signing-capacities.ts";
import { RoleName } from "#schemas/registry/registry.ts";
import type { UnitNamePart } from "#schemas/registry/unit-search.ts";
import { matchesSearch, normaliseUnitName } from "#schemas/values/normalise-text.ts";
import { registryMessages } from "../../registry.messages.ts";
import type { TermLimit } from "../term.messages.ts";

export type ListedRole = TermLimit & {
  readonly role: RoleName;
  readonly organisationId: string;
  readonly organisation: string;
  readonly personId: string;
  readonly person: string;
  readonly email: string;
  readonly from: string;
  readonly signsAs?: SigningCapacity | undefined;
};

/** Filter for the list of roles. An empty string matches everything. */
export type RoleFilter = {
  readonly search: string;
  readonly role: RoleName | "";
  readonly where: UnitNamePart;
};

/** Reads the role filter from a query string, ignoring an unknown role. */
export function readRoleFilter(query: URLSearchParams): RoleFilter {
  const { data: role } = RoleName.safeParse(query.get("role"));
  return {
    search: (query.get("q") ?? "").trim().slice(0, 80),
    role: role ?? "",
    where: query.has("anywhere") ? "anywhere" : "end",
  };
}

export function toFilterParameters({ search, role, where }: RoleFilter): Record<string, string> {
  return { q: search, role, ...(where === "anywhere" && { anywhere: "yes" }) };
}

/**
 * Returns whether a listed role matches a filter, by organisation, holder, email address or the role's name in either
 * language, ignoring accents.
 */
export function matchesRoleFilter({ role, organisation, person, email }: ListedRole, filter: RoleFilter): boolean {
  if (filter.role !== "" && filter.role !== role) return false;
  return (
    matchesSearch(`${organisation} ${person} ${email}`, filter.search) ||
    isNameOfRole(role, normaliseUnitName(filter.search))
  );
}

/** A single Vietnamese syllable is more likely a person's name: "Bình" is also in "bình xét". */
const isNameOfRole = (role: RoleName, search: string): boolean =>
  normaliseUnitName(registryMessages.en.roleNames[role]).split(" ").includes(search) ||
  (search.includes(" ") &&
    [registryMessages.vi, registryMessages.en].some(({ roleNames }) =>
      normaliseUnitName(roleNames[role]).includes(search),
    ));
