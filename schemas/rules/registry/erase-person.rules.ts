import type { Objection } from "../../nominations/objection.ts";
import type { Organisation, Person } from "../../registry/registry.ts";
import { erasedName, eraseIfAddress, toErasedAddress } from "../../values/erased.ts";
import { listPhones } from "../../values/typed-text.ts";

export const withoutContactData = ({ formerly, ...person }: Person): Person => ({
  ...person,
  name: eraseIfAddress(person.name),
  email: toErasedAddress(person.id),
  phone: "",
  ...(formerly && {
    formerly: formerly.map((facts) => ({ ...facts, name: eraseIfAddress(facts.name) })),
  }),
});

export const withoutObjector = (objection: Objection): Objection => ({
  ...objection,
  name: erasedName,
  email: toErasedAddress("objector"),
});

/** Returns the same object if the unit has no phone number of this person. */
export function withoutPhonesOf(unit: Organisation, person: Person): Organisation {
  const next = withoutOwnPhone(unit, person);
  if (unit.joining?.personId !== person.id) return next;
  const { phone, ...joining } = unit.joining;
  return phone === undefined ? next : { ...next, joining: { ...joining, version: joining.version + 1 } };
}

/** A representative's unit loses all its numbers. Any other loses only the person's own, however it was typed. */
function withoutOwnPhone(unit: Organisation, person: Person): Organisation {
  const { phone, ...unlisted } = unit;
  if (phone === undefined) return unit;
  if (unit.representative === person.name) return unlisted;

  const numbers = listPhones(phone);
  const own = listPhones(person.phone ?? "");
  const others = numbers.filter((number) => !own.includes(number));
  if (others.length === numbers.length) return unit;
  return others.length === 0 ? unlisted : { ...unlisted, phone: others.join("; ") };
}
