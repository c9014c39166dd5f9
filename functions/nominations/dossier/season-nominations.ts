import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type {
  Nomination,
  NominationSummary,
  Nominee,
} from "../../../schemas/nominations/nomination.ts";
import type { Season } from "../../../schemas/registry/registry.ts";
import { dayBefore } from "../../../schemas/values/dates.ts";
import {
  normalisePersonName,
  normaliseUnitForMatch,
} from "../../../schemas/values/normalise-text.ts";
import { isSameNominee } from "../../../schemas/rules/registry/namesakes.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import type { NominationChange } from "../../ports/nominations/nominations.ts";
import { isMeritCertificate } from "../eligibility/eligibility.rules.ts";

/**
 * Loads an organisation's nominations in a season that are open, awarded or proposed. The list may
 * miss a colleague's latest one, so `buildCertificateClaim` enforces the rule that it explains.
 */
export async function loadSeasonNominations(
  { nominations }: Pick<Deps, "nominations">,
  { id, opens }: Season,
  ownerId: string,
): Promise<readonly NominationSummary[]> {
  // None can predate the season's opening. Start a day earlier, because Vietnam is ahead of UTC.
  const all = await nominations.listCreatedSince(ownerId, dayBefore(opens));
  return all.filter((nomination) => nomination.seasonId === id && isStanding(nomination));
}

const isStanding = ({ state, ending }: NominationSummary): boolean =>
  state !== "closed" || ending === "decided" || ending === "proposed";

/** Keeps two different certificates of merit for one nominee from both being submitted. */
export function buildCertificateClaim({
  seasonId,
  ownerId,
  nominee,
  award,
}: Nomination): NominationChange["exclusive"] {
  if (!isMeritCertificate(award)) return undefined;
  const identity = [
    normalisePersonName(nominee.name),
    normaliseUnitForMatch(nominee.namesake ?? ""),
  ];
  return {
    value: JSON.stringify([seasonId, ownerId, ...identity]),
    isRival: (other) =>
      other.state !== "draft" &&
      isStanding(other) &&
      other.award !== award &&
      isMeritCertificate(other.award) &&
      isSameNominee(other.nominee, nominee),
  };
}

/**
 * Loads the awards for which a nominee has already been submitted this season. Only certificates of
 * merit can conflict, so other awards return nothing. Bulk callers pass `preloaded` to avoid a
 * query per nominee.
 */
export async function loadSubmittedAwards(
  deps: Pick<Deps, "nominations">,
  { season, award }: { readonly season: Season; readonly award: AwardCode },
  ownerId: string,
  candidate: Pick<Nominee, "name" | "namesake">,
  preloaded?: readonly NominationSummary[],
): Promise<readonly AwardCode[]> {
  if (!isMeritCertificate(award)) return [];
  const all = preloaded ?? (await loadSeasonNominations(deps, season, ownerId));
  return all
    .filter(({ nominee, state }) => state !== "draft" && isSameNominee(nominee, candidate))
    .map((nomination) => nomination.award);
}
