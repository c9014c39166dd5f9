import type { Deps } from "#functions/ports/deps.ts";
import { apiSecretPattern } from "#schemas/auth/api-key.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Caller } from "../operation.ts";
import { selectKeySeats } from "./api-keys.rules.ts";

/** Loads the owner of an API key with the key's seats. Undefined if the key does not work, or has no seat left. */
export async function loadKeyCaller(
  { apiKeys, clock, hasher, registry }: Pick<Deps, "apiKeys" | "clock" | "hasher" | "registry">,
  secret: string,
): Promise<Caller | undefined> {
  const personId = apiSecretPattern.exec(secret)?.[1];
  if (personId === undefined) return undefined;

  const [key, person, held] = await Promise.all([
    apiKeys.find(personId, hasher(secret)),
    registry.findPerson(personId),
    registry.listSeatsByPerson(personId, toLocalDate(clock.now())),
  ]);
  if (!key || !person) return undefined;

  const seats = selectKeySeats(key, held);
  return seats.length > 0 ? { person, seats, key } : undefined;
}
