import type { Organisation, Person } from "../../registry/registry.ts";
import { eraseIfAddress, toErasedAddress } from "../../values/erased.ts";

export const withoutContactData = ({ formerly, ...person }: Person): Person => ({
  ...person,
  name: eraseIfAddress(person.name),
  email: toErasedAddress(person.id),
  phone: "",
  ...(formerly && {
    formerly: formerly.map((facts) => ({ ...facts, name: eraseIfAddress(facts.name) })),
  }),
});

/** Whether a unit's phone number is this person's own. */
const isRepresentedBy = ({ phone, representative }: Organisation, person: Person): boolean =>
  phone !== undefined && (representative === person.name || phone.replaceAll(" ", "") === person.phone);

/** Returns the same object if the unit has no phone number of this person. */
export function withoutPhonesOf(unit: Organisation, person: Person): Organisation {
  const { phone: _phone, ...unlisted } = unit;
  const next = isRepresentedBy(unit, person) ? unlisted : unit;
  if (unit.joining?.personId !== person.id) return next;
  const { phone, ...joining } = unit.joining;
  return phone === undefined ? next : { ...next, joining: { ...joining, version: joining.version + 1 } };
}
