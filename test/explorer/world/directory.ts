import type { Cluster, Organisation, Person } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { isVacatedAddress } from "#schemas/values/vacated-address.ts";
import type { World } from "./world.ts";

export type Directory = Pick<World, "records" | "today" | "year">;

export const listMailboxLeavers = ({ records }: Directory): Person[] =>
  records.all("person").filter(({ email }) => isVacatedAddress(email));

/** Somebody who left her mailbox to a successor has left, even if her term ends only at midnight. */
export function currentRoles(world: Directory) {
  const leaverIds = new Set(listMailboxLeavers(world).map(({ id }) => id));
  return world.records.all("role").filter((role) => isInForce(role, world.today()) && !leaverIds.has(role.personId));
}

export const currentOrganisations = ({ records, today }: Directory): Organisation[] =>
  records.all("organisation").filter((organisation) => isInForce(organisation, today()));

export const seatHolders = (world: Directory): Person[] => {
  const ids = new Set(currentRoles(world).map(({ personId }) => personId));
  return world.records.all("person").filter(({ id }) => ids.has(id));
};

/** `who` is a person's id or address, or a seat such as `reviewer@lien-minh-htx-gia-lai`. */
export function findPerson(world: Directory, who = ""): Person | undefined {
  const holders = currentRoles(world).filter(({ role, organisationId }) => `${role}@${organisationId}` === who);
  const holder = holders.find(({ isStandIn }) => !isStandIn) ?? holders[0];
  return world.records.find("person", holder?.personId ?? who) ?? findByAddress(world, who);
}

export const findByAddress = ({ records }: Directory, address: string): Person | undefined =>
  records.all("person").find(({ email }) => email === address);

export function describePerson(world: Directory, person: Person): string {
  const seats = currentRoles(world)
    .filter(({ personId }) => personId === person.id)
    .map(({ role, organisationId, isStandIn }) => {
      const organisation = world.records.find("organisation", organisationId)?.name;
      return `${isStandIn ? "stand-in " : ""}${role} of ${organisation}`;
    });
  return `${person.email} (${seats.join(", ") || "no seat"})`;
}

/** Follows mergers to the organisation that exists today. */
export function successorOf(world: Directory, id: string): string {
  const heir = world.records
    .all("organisation")
    .find(({ predecessors, from }) => predecessors.includes(id) && from <= world.today());
  return heir ? successorOf(world, heir.id) : id;
}

export function allianceOf(world: Directory, organisationId: string): Organisation | undefined {
  const organisation = world.records.find("organisation", successorOf(world, organisationId));
  if (organisation?.kind.endsWith("alliance")) return organisation;
  return currentOrganisations(world).find(
    ({ kind, province }) => kind === "provincial-alliance" && province === organisation?.province,
  );
}

export function unitsOf(world: Directory, organisationId: string): Organisation[] {
  const province = allianceOf(world, organisationId)?.province;
  return currentOrganisations(world).filter((unit) => unit.province === province && !unit.kind.endsWith("alliance"));
}

/** The bloc of a unit, or the cluster of an alliance. */
export const groupOf = ({ records, year }: Directory, memberId: string): Cluster | undefined =>
  records.all("cluster").find((group) => group.year === year && !group.dissolved && group.members.includes(memberId));
