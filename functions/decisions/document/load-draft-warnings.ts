import type { Decision } from "../../../schemas/decision.ts";
import { buildLegalRegister, listUnconfirmedTexts } from "../../../schemas/law/legal-register.rules.ts";
import { isInForce, toLocalDate } from "../../../schemas/values/dates.ts";
import { normaliseForSearch } from "../../../schemas/values/normalise-text.ts";
import { findAbolishedPlaces, formatLocality } from "../../../schemas/values/province-name.ts";
import { listRepeatedProposals } from "../../nominations/eligibility/duplicates.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import { formatAwardeeLines, withLocalities } from "./awardee-lines.rules.ts";
import type { DraftWarnings } from "./draft-warnings.page.tsx";

/** Undefined once the text can no longer change. */
export async function loadDraftWarnings(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  decision: Decision,
): Promise<DraftWarnings | undefined> {
  if (decision.state !== "waiting") return undefined;
  const day = toLocalDate(clock.now());
  const unitIds = decision.amends ? [] : decision.awardees.map(({ nominee }) => nominee.organisationId);
  const [units, alliances, legalChanges] = await Promise.all([
    registry.findOrganisations([...new Set(unitIds)]),
    registry.listAlliances(),
    registry.listLegalChanges(),
  ]);
  const localities = {
    day,
    current: alliances.filter((alliance) => isInForce(alliance, day)).map(formatLocality),
    former: alliances.filter(({ until = day }) => until < day).map(formatLocality),
  };
  const lines = formatAwardeeLines(withLocalities(decision, alliances, day), units);
  const proposed = decision.awardees.map(({ nominee }) => ({ nominee, award: decision.award }));
  return {
    repeated: listRepeatedProposals(proposed).map(({ nominee }) => nominee.name),
    texts: listUnconfirmedTexts(buildLegalRegister(legalChanges), day),
    addresses: units.flatMap(({ id, name, place = "" }) => {
      const printed = normaliseForSearch(lines[unitIds.indexOf(id)]?.place ?? "");
      const abolished = findAbolishedPlaces(place, localities).filter((part) =>
        printed.includes(normaliseForSearch(part)),
      );
      return abolished.length > 0 ? [{ id, name, abolished }] : [];
    }),
  };
}
