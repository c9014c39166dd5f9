import type { Person } from "../../registry/registry.ts";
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
