import type { Nomination, NominationSummary } from "../../../schemas/nominations/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry/registry.ts";
import { dayBefore } from "../../../schemas/values/dates.ts";
import { normalisePersonName } from "../../../schemas/values/normalise-text.ts";
import type { Deps } from "../../ports/deps.ts";
import type { NominationClaim } from "../../ports/nominations/nominations.ts";
import type { Lagging } from "../../ports/paging.ts";
import { holdsAward, nomineeKey } from "../eligibility/duplicates.rules.ts";
import { isMeritCertificate } from "../eligibility/eligibility.rules.ts";

/** Loads an organisation's nominations in a season that are open, awarded or proposed. */
export async function loadSeasonNominations(
  { nominations }: Pick<Deps, "nominations">,
  season: Season,
  ownerId: string,
): Promise<readonly Nomination[]> {
  return selectStanding(await nominations.listAllByOwner(ownerId, firstDay(season)), season);
}

/** `loadSeasonNominations` in one request, for a check that a claim repeats in the write. */
export async function loadIndexedNominations(
  { nominations }: Pick<Deps, "nominations">,
  season: Season,
  ownerId: string,
): Lagging<readonly NominationSummary[]> {
  return selectStanding(await nominations.listCreatedSince(ownerId, firstDay(season)), season);
}

/** A page reads only this many. The submission itself checks them all. */
const maxCheckedByPage = 250;

export async function loadLatestNominations(
  { nominations }: Pick<Deps, "nominations">,
  season: Season,
  ownerId: string,
): Lagging<readonly NominationSummary[]> {
  return selectStanding(await nominations.listCreatedSince(ownerId, firstDay(season), maxCheckedByPage), season);
}

/** No nomination can predate its season. This is a day earlier, because Vietnam is ahead of UTC. */
const firstDay = ({ opens }: Season): string => dayBefore(opens);

const selectStanding = <Row extends NominationSummary>(all: readonly Row[], { id }: Season): Row[] =>
  all.filter((nomination) => nomination.seasonId === id && isStanding(nomination));

const isStanding = ({ state, ending }: NominationSummary): boolean =>
  state !== "closed" || ending === "decided" || ending === "proposed";

/**
 * Marks a draft as its unit's latest of this name in the season. With `seen`, from which its person
 * was identified, the write fails if that list lacks the previous one.
 */
export function buildNameClaim(
  season: Season,
  { ownerId, nominee }: Nomination,
  seen?: readonly NominationSummary[],
): NominationClaim {
  return {
    kind: "nominee-name",
    value: JSON.stringify([season.id, ownerId, normalisePersonName(nominee.name)]),
    ...(seen && {
      isRival: (other) =>
        other.ownerId === ownerId &&
        other.createdAt >= firstDay(season) &&
        isStanding(other) &&
        !seen.some(({ id }) => id === other.id),
    }),
  };
}

/** Keeps a nominee from being submitted twice for one award, or for two certificates of merit. */
export function buildAwardClaim({ id, seasonId, nominee, award }: Nomination, owner: Organisation): NominationClaim {
  const key = nomineeKey(nominee, owner);
  return {
    kind: "award",
    value: JSON.stringify([seasonId, isMeritCertificate(award) ? "certificate" : award, key]),
    isRival: (other) =>
      other.id !== id &&
      other.state !== "draft" &&
      holdsAward(other, other.award) &&
      nomineeKey(other.nominee, owner) === key,
  };
}

/** Nothing limits a nominee's drafts, and a few of each award and state tell as much as all. */
const maxAlikeDossiers = 5;

/**
 * Loads the nominee's other dossiers that are open or awarded, drafts last. They are read again by
 * key, because `listed` may lag. One that it lacks is caught by `buildAwardClaim`.
 */
export async function loadOtherDossiers(
  { nominations }: Pick<Deps, "nominations">,
  { id, nominee }: Nomination,
  owner: Organisation,
  listed: readonly NominationSummary[],
): Promise<Nomination[]> {
  const key = nomineeKey(nominee, owner);
  const isOther = (other: NominationSummary) => other.id !== id && nomineeKey(other.nominee, owner) === key;
  const alike = Map.groupBy(listed.filter(isOther), ({ award, state, ending }) => `${award} ${state} ${ending}`);
  const ids = [...alike.values()].flatMap((rows) => rows.slice(0, maxAlikeDossiers)).map((other) => other.id);
  return (await nominations.findMany(ids))
    .filter((other) => isOther(other) && holdsAward(other, other.award))
    .toSorted((a, b) => Number(a.state === "draft") - Number(b.state === "draft"));
}

/** Whether a returned dossier still names the nominee for whom it was accepted. */
export async function keepsNominee(
  { nominations }: Pick<Deps, "nominations">,
  { id, state, nominee, dossierVersion }: Nomination,
): Promise<boolean> {
  if (state !== "returned") return false;
  return (await nominations.findDossier(id, dossierVersion))?.nomineeName === nominee.name;
}

/**
 * Finds the dossier, among a nominee's others, that has this one's award. Duplicates that an earlier
 * release accepted do not stop each other's revisions.
 */
export async function findFirstDossier(
  deps: Pick<Deps, "nominations">,
  nomination: Nomination,
  others: readonly Nomination[],
): Promise<Nomination | undefined> {
  const first = others.find((other) => holdsAward(other, nomination.award));
  if (!first || !(await keepsNominee(deps, nomination))) return first;
  const version = await deps.nominations.findDossier(first.id, 1);
  return version && version.submittedAt > nomination.since ? first : undefined;
}
