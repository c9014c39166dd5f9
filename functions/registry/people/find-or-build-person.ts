import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";

/**
 * Returns the person with an email address, or a new unsaved person whose id is derived from it, so that retries create
 * no duplicate. If the address's previous owner has that id, another is derived.
 */
export async function findOrBuildPerson(
  { registry, hasher }: Pick<Deps, "hasher" | "registry">,
  { name, email }: Omit<Person, "id">,
): Promise<Person> {
  const existing = await registry.findPersonByEmail(email);
  if (existing) return existing;
  for (let seed = email; ; seed += " again") {
    const id = `p-${hasher(seed).slice(0, 16)}`;
    const person = await registry.findPerson(id);
    if (!person || person.email === email) return person ?? { id, name, email };
  }
}
