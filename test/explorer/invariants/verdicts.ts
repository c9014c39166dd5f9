import type { Session } from "#schemas/votes/session.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

const law = "a verdict is fair";

/** The council rejects no nominee whom nobody opposes, and no dossier is returned when the winners took every place. */
export function checkVerdicts(world: World, changes: readonly Change[]): void {
  for (const { kind, before, after } of changes) {
    const isNewlyAnnounced = kind === "session" && after.state === "announced" && before?.state !== "announced";
    if (!isNewlyAnnounced) continue;

    for (const name of listRejectedUnopposed(after))
      world.fail(law, "unopposed", `${after.id} rejected ${name}, whom nobody opposed`);
    for (const name of listReturnedWithoutPlace(after))
      world.fail(law, "no place", `${after.id} returned ${name}, although no place is left`);
  }
}

function listRejectedUnopposed({ body, results, rules }: Session): string[] {
  if (body !== "council") return [];
  return results
    .flatMap(({ candidates }) => candidates)
    .filter(({ award, why }) => why === "below-threshold" && rules?.[award]?.absent === "counted")
    .filter(
      ({ disagree, abstain, members, recused, needed }) => disagree + abstain === 0 && members - recused >= needed,
    )
    .map(({ name }) => name);
}

function listReturnedWithoutPlace({ flagPlaces, meritPlaces = 0, results }: Session): string[] {
  const rivals = (results[0]?.candidates ?? []).filter(({ award }) => award.startsWith("FLAG_"));
  const winners = rivals.filter(({ outcome }) => outcome === "chosen");
  if (flagPlaces === undefined || winners.length < flagPlaces + meritPlaces) return [];
  return rivals.filter(({ outcome }) => outcome === "returned").map(({ name }) => name);
}
