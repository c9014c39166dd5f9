import type { Person } from "../../schemas/registry.ts";
import type { World } from "../ports/deps.ts";

/**
 * Somebody known by the address, or a new person whose id follows from it: a repeat makes no twin. Whoever has
 * the address that somebody else had before is another person.
 */
export const knownPerson =
  ({ registry, digester }: Pick<World, "digester" | "registry">) =>
  async ({ name, email }: Omit<Person, "id">): Promise<Person> => {
    const known = await registry.personByEmail(email);
    if (known) return known;
    for (let named = email; ; named += " again") {
      const id = `p-${digester(named).slice(0, 16)}`;
      const person = await registry.person(id);
      if (!person || person.email === email) return person ?? { id, name, email };
    }
  };
