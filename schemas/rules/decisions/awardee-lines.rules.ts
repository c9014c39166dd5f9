import type { AmendmentSummary, Awardee, Decision } from "../../decision.ts";
import type { PrintedAwardee } from "../../documents/document.ts";
import type { Id, LocalDate } from "../../primitives.ts";
import type { Organisation } from "../../registry/registry.ts";
import {
  completeAddress,
  formatLegacyLocality,
  formatLocality,
  namesLocality,
  stripCityPrefix,
} from "../../values/province-name.ts";
import { asOf } from "../registry/former-facts.rules.ts";
import { findCurrentAlliance } from "../registry/successors.rules.ts";

/** An awardee's line with all amendments applied, and the id of the decision that revoked the award, if any. */
export type CurrentAwardeeLine = {
  readonly nominationId: Id;
  readonly line: PrintedAwardee;
  readonly revokedBy: Id | undefined;
};

type AwardeeUnit = Pick<Organisation, "formerly" | "id" | "name" | "place">;

/**
 * Returns a decision's awardee lines in their original order, with all amendments applied. The lines of the signed
 * file, if given, take precedence over the registry.
 */
export function currentAwardeeLines(
  decision: Pick<Decision, "approval" | "awardees" | "amends" | "amendedBy" | "localities" | "signedPlaces">,
  organisations: readonly AwardeeUnit[],
  signedLines?: readonly PrintedAwardee[],
): CurrentAwardeeLine[] {
  const { awardees, amends, amendedBy = [] } = decision;
  const printed = amends?.lines ?? signedLines ?? formatAwardeeLines(decision, organisations);
  const ids = awardees.map(({ nominationId }) => nominationId);
  return applyAmendmentsToLines(ids, printed, amendedBy);
}

/** Cuts a decision down to some of its awardees, so that their lines can be composed without the others' units. */
export function withOnlyAwardees(decision: Decision, kept: readonly Awardee[]): Decision {
  const { awardees, amends, signedPlaces } = decision;
  const keptIds = new Set<Id | undefined>(kept.map(({ nominationId }) => nominationId));
  const isKept = (_: unknown, index: number) => keptIds.has(awardees[index]?.nominationId);
  return {
    ...decision,
    awardees: awardees.filter(isKept),
    ...(signedPlaces && { signedPlaces: signedPlaces.filter(isKept) }),
    ...(amends && { amends: { ...amends, lines: amends.lines.filter(isKept), rows: amends.rows?.filter(isKept) } }),
  };
}

/** Applies amendments to a decision's printed lines. `ids` holds the nomination id of each line, in the same order. */
export const applyAmendmentsToLines = (
  ids: readonly Id[],
  printed: readonly PrintedAwardee[],
  amendedBy: readonly AmendmentSummary[],
): CurrentAwardeeLine[] =>
  ids.flatMap((nominationId, index) => {
    const line = printed[index];
    if (!line) return [];
    const amendments = amendedBy.filter(({ nominationIds }) => nominationIds.includes(nominationId));
    return {
      nominationId,
      line: amendments
        .flatMap(({ changes }) => changes)
        .filter((change) => change.nominationId === nominationId)
        .reduce((amended, { part, to }) => ({ ...amended, [part]: to }), line),
      revokedBy: amendments.find(({ act }) => act === "revoke")?.by,
    };
  });

/**
 * Formats awardees as lines of a decision document, with the addresses that they had when it was signed. The place is
 * omitted if the name already states the province.
 */
export function formatAwardeeLines(
  {
    awardees,
    approval,
    localities,
    signedPlaces,
  }: Pick<Decision, "approval" | "awardees" | "localities" | "signedPlaces">,
  organisations: readonly AwardeeUnit[],
): PrintedAwardee[] {
  const units = new Map(organisations.map((unit) => [unit.id, asOf(unit, approval?.at)]));
  return awardees.map((awardee, index) => {
    const unit = units.get(awardee.nominee.organisationId);
    const { place: registered = "", ...line } = formatAwardeeLine(awardee, unit?.place, localities?.[awardee.province]);
    const place = signedPlaces?.[index] ?? registered;
    return place === "" ? line : { ...line, place };
  });
}

function formatAwardeeLine(
  awardee: Awardee,
  address: string | undefined,
  locality: string | undefined,
): PrintedAwardee {
  const { nominee, merit, renamed, respelled } = awardee;
  const { name = nominee.name, position = nominee.position } = renamed ?? {};
  const place = formatPlace(awardee, address, locality);
  return {
    name,
    ...(nominee.kind === "individual" && position && { kind: position }),
    ...(place !== undefined && { place }),
    ...(merit !== undefined && { merit: renamed?.merit ?? merit }),
    ...respelled?.line,
  };
}

function formatPlace(
  { nominee, organisationName, province, renamed, reworded, omitsWorkplace }: Awardee,
  address: string | undefined,
  locality: string | undefined,
): string | undefined {
  const { name = nominee.name, position = nominee.position, workplace = organisationName } = renamed ?? {};
  // An outsider does not work at the alliance's address, so only the province follows.
  if (reworded?.omitsAlliance)
    return formatLocation({ unitName: position ?? name, address: undefined, province }, locality);

  const hasWorkplace = nominee.kind === "individual" || renamed?.workplace !== undefined;
  const location = formatLocation({ unitName: hasWorkplace ? workplace : name, address, province }, locality);
  const printsWorkplace = hasWorkplace && !omitsWorkplace;
  const parts = [...(printsWorkplace ? [workplace] : []), ...(location === undefined ? [] : [location])];
  return parts.length > 0 ? parts.join(", ") : undefined;
}

type UnitLocation = { readonly unitName: string; readonly address: string | undefined; readonly province: string };

/** Undefined if the unit's name already says where it is. */
function formatLocation(
  { unitName, address, province }: UnitLocation,
  locality: string | undefined,
): string | undefined {
  if (locality !== undefined) return namesLocality(unitName, locality) ? undefined : completeAddress(address, locality);

  // Earlier decisions have no `localities`, and verification must compose them as they were signed.
  return containsProvince(unitName, province) ? undefined : (address ?? formatLegacyLocality(province));
}

const containsProvince = (text: string, province: string): boolean =>
  text.toLocaleLowerCase("vi").includes(stripCityPrefix(province).toLocaleLowerCase("vi"));

/** Gives a draft the names that its provinces have on a day. An amendment has its own lines. */
export function withLocalities(decision: Decision, alliances: readonly Organisation[], day: LocalDate): Decision {
  if (decision.approval || decision.amends) return decision;
  const localities = [...new Set(decision.awardees.map(({ province }) => province))].map((province) => {
    const alliance = findCurrentAlliance(alliances, province, day);
    return [province, alliance ? formatLocality(alliance) : formatLegacyLocality(province)] as const;
  });
  return { ...decision, localities: Object.fromEntries(localities) };
}
