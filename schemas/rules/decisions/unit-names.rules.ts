import type { Awardee, Decision, SignedRecord } from "../../decision.ts";
import type { Organisation } from "../../registry/registry.ts";
import { isWomanNamedOng } from "../../values/person-name.ts";
import { isPrintable } from "../../values/printable.ts";
import { formatLegacyLocality, namesLocality } from "../../values/province-name.ts";
import { isFormerUnitName, nameNominee, namesUnit, replaceFormerNames } from "../registry/nominee-name.rules.ts";
import { wordMerit } from "../wording/merit-wording.rules.ts";
import { type NomineeWording, type WordedUnit, wordNominee } from "../wording/nominee-wording.rules.ts";
import { completeClosingRank } from "../wording/places.rules.ts";
import { printedName } from "./issued-award.rules.ts";

type Unit = Pick<Organisation, "id"> & WordedUnit;

/** Gives a draft its printed wording, with each unit's registered name once in a line. */
export function withUnitNames(decision: Decision, units: readonly Unit[]): Decision {
  if (decision.state !== "waiting" || decision.amends) return decision;
  const byId = new Map(units.map((unit) => [unit.id, unit]));
  const awardees = decision.awardees.map((awardee) =>
    wordInDecision(decision, awardee, byId.get(awardee.nominee.organisationId)),
  );
  return { ...decision, awardees };
}

/** A line that the desk rewords follows the wording rules even in an older draft. */
export function wordInDecision(decision: Decision, awardee: Awardee, unit: Unit | undefined): Awardee {
  const current = unit ? withoutOutdatedSpelling(awardee, unit) : awardee;
  const followsRules = decision.usesWordingRules ?? awardee.reworded;
  return followsRules
    ? wordAwardee(current, unit, decision.localities?.[awardee.province])
    : renameAwardee(current, unit);
}

/** Records where the wording rules depart from what was typed. `locality` is the province that ends the line. */
export function wordAwardee(
  awardee: Awardee,
  registered: WordedUnit | undefined,
  locality: string = formatLegacyLocality(awardee.province),
): Awardee {
  const { renamed: _renamed, omitsWorkplace: _omitsWorkplace, ...typed } = awardee;
  const { nominee, organisationName, province, merit, reworded } = typed;
  const unit = registered ?? { kind: "unit", name: organisationName, province };
  const wording = wordNominee({ ...nominee, position: reworded?.position ?? nominee.position }, unit);
  const { name, position, workplace } = reworded?.omitsAlliance ? wordOutsider(awardee, wording, locality) : wording;
  const printedMerit = merit && wordMerit(merit, unit);

  const isPerson = nominee.kind === "individual";
  const hasNewWorkplace = isPerson ? unit.name !== organisationName : workplace !== undefined;
  const renamed = {
    ...(name !== nominee.name && { name }),
    ...(position !== undefined && position !== nominee.position && { position }),
    ...(hasNewWorkplace && { workplace: unit.name }),
    ...(printedMerit !== merit && { merit: printedMerit }),
  };
  const omitsWorkplace = reworded?.omitsAlliance ?? (isPerson && workplace === undefined);
  return markFamilyNameOng({
    ...typed,
    ...(Object.keys(renamed).length > 0 && { renamed }),
    ...(omitsWorkplace && { omitsWorkplace }),
  });
}

function markFamilyNameOng({ hasFamilyNameOng: _earlier, ...awardee }: Awardee): Awardee {
  const hasFamilyNameOng = isWomanNamedOng(printedName(awardee), awardee.nominee.salutation);
  return hasFamilyNameOng ? { ...awardee, hasFamilyNameOng } : awardee;
}

/** Without the alliance, the province follows a person's post or a collective's name at once. */
function wordOutsider({ nominee, respelled }: Awardee, wording: NomineeWording, locality: string): NomineeWording {
  const { name, position } = wording;
  if (nominee.kind === "individual")
    return { ...wording, position: position && completeClosingRank(position, locality) };

  // A corrected name is printed as it is, and the province must still follow one that lacks it.
  const corrected = respelled?.line.name;
  if (corrected !== undefined && !namesLocality(corrected, locality)) return wording;
  return { ...wording, name: completeClosingRank(name, locality) };
}

/** A draft from before data format 17 keeps its wording, and only follows its units' names. */
function renameAwardee(awardee: Awardee, unit: Unit | undefined): Awardee {
  const renamed = unit && findRenamedParts(awardee, unit);
  const { position = awardee.nominee.position ?? "", workplace = awardee.organisationName } = renamed ?? {};
  const omitsWorkplace = awardee.nominee.kind === "individual" && namesUnit(position, workplace);
  return { ...awardee, ...(renamed && { renamed }), ...(omitsWorkplace && { omitsWorkplace }) };
}

/** A typo in a unit's former name no longer matters. A registered name that cannot be printed keeps its respelling. */
function withoutOutdatedSpelling(awardee: Awardee, unit: Unit): Awardee {
  const { respelled, ...rest } = awardee;
  if (!respelled || !isFormerUnitName(awardee.nominee, unit) || !isPrintable(unit.name)) return awardee;
  const { name: _name, ...line } = respelled.line;
  return Object.keys(line).length > 0 ? { ...rest, respelled: { ...respelled, line } } : rest;
}

function findRenamedParts({ nominee, organisationName, merit = "" }: Awardee, unit: Unit): Awardee["renamed"] {
  const { name, position } = nameNominee(nominee, unit);
  const currentMerit = replaceFormerNames(merit, unit);
  const hasNewWorkplace =
    nominee.kind === "individual" && (organisationName !== unit.name || position !== nominee.position);
  const renamed = {
    ...(name !== nominee.name && { name }),
    ...(position !== nominee.position && { position }),
    ...(hasNewWorkplace && { workplace: unit.name }),
    ...(currentMerit !== merit && { merit: currentMerit }),
  };
  return Object.keys(renamed).length > 0 ? renamed : undefined;
}

/** After a restore, the registry may no longer have the names under which a decision was signed. */
export const withSignedNames = (awardees: readonly Awardee[], signed: SignedRecord["awardees"]): Awardee[] =>
  awardees.map((awardee, index) => {
    const { nominee, renamed, respelled } = awardee;
    const line = signed[index];
    if (!line || respelled) return awardee;
    const printed = { name: nominee.name, position: nominee.position, merit: awardee.merit, ...renamed };
    const differences = {
      ...(nominee.kind === "collective" && line.name !== printed.name && { name: line.name }),
      ...(nominee.kind === "individual" &&
        (line.kind ?? printed.position) !== printed.position && { position: line.kind }),
      ...(awardee.merit !== undefined && (line.merit ?? printed.merit) !== printed.merit && { merit: line.merit }),
    };
    return Object.keys(differences).length > 0 ? { ...awardee, renamed: { ...renamed, ...differences } } : awardee;
  });
