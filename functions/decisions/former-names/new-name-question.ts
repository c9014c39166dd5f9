import type { UnitAwards } from "#functions/nominations/eligibility/past-awards.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import type { NominationSummary, Nominee } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { isSamePosition } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import type { NewNameQuestion } from "./name-question.rules.ts";

/** A unit's awards, and its dossiers that may still win one of the Alliance. */
type UnitBearers = UnitAwards & { readonly open: readonly NominationSummary[] };

/** A page reads only a unit's latest dossiers. The desk can still answer once an older one has its award. */
const maxDossiersRead = 250;

export async function loadOpenDossiers(
  { nominations }: Pick<Deps, "nominations">,
  organisationId: string,
): Promise<NominationSummary[]> {
  const latest = await nominations.listCreatedSince(organisationId, "", maxDossiersRead);
  return latest.filter(({ state, award }) => state !== "closed" && isNationalAward(award));
}

/**
 * Loads the question on a person's corrected name, if that name has awards or open dossiers under another post.
 * `renamed` has the new name and the present post. Only a dossier says under which post an award was given. A revoked
 * award counts, because its list may have paid.
 */
export async function loadNewNameQuestion(
  { nominations }: Pick<Deps, "nominations">,
  renamed: Pick<Nominee, "kind" | "name" | "namesake" | "position">,
  correctedId: Id,
  { awards, names, open }: UnitBearers,
): Promise<NewNameQuestion | undefined> {
  const { kind, name, namesake, position = namesake } = renamed;
  if (kind !== "individual" || position === undefined) return undefined;

  const others = awards.filter(({ dossier }) => dossier?.id !== correctedId);
  const history = selectNomineeHistory({ kind, name }, others, names);
  const dossiers = await nominations.findMany(history.flatMap(({ dossier }) => dossier?.id ?? []));
  const posts = new Map(dossiers.map((dossier) => [dossier.id, printedNominee(dossier).position]));
  const held = history.map((award) => ({ award, position: award.dossier && posts.get(award.dossier.id) }));

  // A dossier stays open for a moment after its award is recorded.
  const awaited = open
    .filter((dossier) => dossier.id !== correctedId && !posts.has(dossier.id) && bearsUnmarkedName(dossier, name))
    .map(({ award, nominee }) => ({ award, position: nominee.position }));

  const hasOtherPost = [...held, ...awaited].some(
    (one) => one.position !== undefined && !isSamePosition(one.position, position),
  );
  return hasOtherPost ? { name, position, mark: namesake ?? position, held, awaited } : undefined;
}

/** A dossier with a mark is already told apart. */
const bearsUnmarkedName = ({ nominee, correctedName }: NominationSummary, name: string): boolean =>
  nominee.kind === "individual" && nominee.namesake === undefined && isSameName(correctedName ?? nominee.name, name);
