import type { Awardee, Decision, SignedRecord } from "#schemas/decision.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import {
  isFormerUnitName,
  nameNominee,
  namesUnit,
  replaceFormerNames,
} from "#schemas/rules/registry/nominee-name.rules.ts";
import { isPrintable } from "#schemas/values/printable.ts";

type Unit = Pick<Organisation, "calledBefore" | "id" | "name">;

/** Gives a draft its units' registered names, once in each line. */
export function withUnitNames(decision: Decision, units: readonly Unit[]): Decision {
  if (decision.state !== "waiting" || decision.amends) return decision;
  const byId = new Map(units.map((unit) => [unit.id, unit]));
  const awardees = decision.awardees.map((awardee) => {
    const unit = byId.get(awardee.nominee.organisationId);
    const renamed = unit && findRenamedParts(awardee, unit);
    const { position = awardee.nominee.position ?? "", workplace = awardee.organisationName } = renamed ?? {};
    const omitsWorkplace = awardee.nominee.kind === "individual" && namesUnit(position, workplace);
    const current = unit ? withoutOutdatedSpelling(awardee, unit) : awardee;
    return { ...current, ...(renamed && { renamed }), ...(omitsWorkplace && { omitsWorkplace }) };
  });
  return { ...decision, awardees };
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
