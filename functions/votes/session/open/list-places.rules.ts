import type { Season } from "#schemas/registry/registry.ts";
import { hasLimitedPlaces, withPlaceKinds } from "#schemas/rules/votes/rounds.rules.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import { type PlaceHolders, remainingBlocPlaces, remainingFlagPlaces } from "../places.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import type { SessionFormError } from "./session-form.rules.ts";

type PlacesInput = {
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: { readonly ofYear: PlaceHolders };
};

type Nominee = Pick<Candidate, "award" | "name" | "organisationId" | "placeKind">;

export type PlacedList<Item extends Nominee = Nominee> = Pick<
  Session,
  "flagPlaces" | "meritPlaces" | "placesByKind"
> & {
  readonly candidates: Item[];
};

/** A nominee for whom no place is left could only lose, so it is not put to a vote. */
export function validatePlaces(
  { candidates, flagPlaces, meritPlaces = 0, placesByKind }: PlacedList,
  { allianceId }: Season,
): SessionFormError | undefined {
  if (flagPlaces !== undefined && flagPlaces + meritPlaces < 1)
    return {
      field: "nominations",
      problem: allianceId === undefined ? "no-places" : "no-places-in-bloc",
    };
  const names = candidates
    .filter(({ placeKind }) => placeKind !== undefined && placesByKind?.[placeKind] === 0)
    .map(({ name }) => name);
  return names.length > 0 ? { field: "nominations", problem: "no-places-of-kind", names } : undefined;
}

/** Adds the remaining flag places to the session's list. Council sessions and lists without flags have no quota. */
export function withFlagPlaces<Item extends Nominee>(
  { season, body, waiting }: PlacesInput,
  candidates: Item[],
  rules: NonNullable<Session["rules"]>,
): PlacedList<Item> {
  const flag = candidates.find(hasLimitedPlaces);
  if (body.kind === "council" || !flag) return { candidates };
  if (season.allianceId !== undefined) {
    const { flags, merits } = remainingBlocPlaces(season, waiting.ofYear);
    return { candidates, flagPlaces: flags, ...(merits > 0 && { meritPlaces: merits }) };
  }
  const allianceIds = body.cluster.members;
  const places = remainingFlagPlaces({
    seasonPlaces: season.flagsPerCluster,
    byKind: rules[flag.award]?.placesByKind,
    allianceIds,
    ...waiting.ofYear,
  });
  return {
    ...places,
    candidates: places.placesByKind ? withPlaceKinds(candidates, allianceIds) : candidates,
  };
}
