import type { AmendmentSummary, Awardee, Decision } from "../../../schemas/decision.ts";
import type { PrintedAwardee } from "../../../schemas/documents/document.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry/registry.ts";
import { asOf } from "../../../schemas/rules/registry/former-facts.rules.ts";
import { formatProvince, stripCityPrefix } from "../../../schemas/values/province-name.ts";

/**
 * An awardee's line with all amendments applied, and the id of the decision that revoked the award,
 * if any.
 */
export type CurrentAwardeeLine = {
  readonly nominationId: Id;
  readonly line: PrintedAwardee;
  readonly revokedBy: Id | undefined;
};

type AwardeeUnit = Pick<Organisation, "formerly" | "id" | "name" | "place">;

/**
 * Returns a decision's awardee lines in their original order, with all amendments applied. The lines
 * of the signed file, if given, take precedence over the registry.
 */
export const currentAwardeeLines = (
  decision: Pick<Decision, "approval" | "awardees" | "amends" | "amendedBy" | "signedPlaces">,
  organisations: readonly AwardeeUnit[],
  signedLines?: readonly PrintedAwardee[],
): CurrentAwardeeLine[] => {
  const { awardees, amends, amendedBy = [] } = decision;
  const printed = amends?.lines ?? signedLines ?? formatAwardeeLines(decision, organisations);
  const ids = awardees.map(({ nominationId }) => nominationId);
  return applyAmendmentsToLines(ids, printed, amendedBy);
};

/**
 * Applies amendments to a decision's printed lines. `ids` holds the nomination id of each line, in
 * the same order.
 */
export const applyAmendmentsToLines = (
  ids: readonly Id[],
  printed: readonly PrintedAwardee[],
  amendedBy: readonly AmendmentSummary[],
): CurrentAwardeeLine[] =>
  ids.flatMap((nominationId, index) => {
    const line = printed[index];
    if (!line) return [];
    const amendments = amendedBy.filter(({ nominationIds }) =>
      nominationIds.includes(nominationId),
    );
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
 * Formats awardees as lines of a decision document, with the addresses that they had when it was
 * signed. The place is omitted if the name already contains the province.
 */
export const formatAwardeeLines = (
  { awardees, approval, signedPlaces }: Pick<Decision, "approval" | "awardees" | "signedPlaces">,
  organisations: readonly AwardeeUnit[],
): PrintedAwardee[] => {
  const units = new Map(organisations.map((unit) => [unit.id, asOf(unit, approval?.at)]));
  return awardees.map((awardee, index) => {
    const unit = units.get(awardee.nominee.organisationId);
    const { place: registered = "", ...line } = formatAwardeeLine(awardee, unit);
    const place = signedPlaces?.[index] ?? registered;
    return place === "" ? line : { ...line, place };
  });
};

const formatAwardeeLine = (
  { nominee, organisationName, province, merit, respelled }: Awardee,
  organisation: Pick<Organisation, "place"> | undefined,
): PrintedAwardee => {
  const location = organisation?.place ?? formatProvince(province);
  const parts =
    nominee.kind === "individual"
      ? [organisationName, ...(namesProvince(organisationName, province) ? [] : [location])]
      : namesProvince(nominee.name, province)
        ? []
        : [location];
  return {
    name: nominee.name,
    ...(nominee.kind === "individual" && nominee.position && { kind: nominee.position }),
    ...(parts.length > 0 && { place: parts.join(", ") }),
    ...(merit !== undefined && { merit }),
    ...respelled?.line,
  };
};

const namesProvince = (text: string, province: string): boolean =>
  text.toLocaleLowerCase("vi").includes(stripCityPrefix(province).toLocaleLowerCase("vi"));
