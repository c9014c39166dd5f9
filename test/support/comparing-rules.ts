import { checkEligibility } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { loadNomineeClassification, loadUnitAwards } from "#functions/nominations/eligibility/past-awards.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { listClaimants } from "#schemas/rules/award-claims.rules.ts";
import { selectNamesakeAwards, selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { findAwardInScope, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import type { Total } from "./acts-and-readers.ts";

type RuleDeps = Pick<Deps, "nominations" | "registry">;

/** A world whose acts rename one award. `names` are all that its awardee has had so far. */
export type RenamedWorld = { readonly deps: RuleDeps; readonly nominee: Nominee; readonly names: readonly string[] };

export type Question = (deps: RuleDeps, nominee: Nominee) => Promise<boolean>;

/** A rule gives one verdict under each of the awardee's names, and the colleague's stays her own. */
export const aRule = <World extends RenamedWorld>(
  name: string,
  ask: Question,
  { awardee, colleague }: { readonly awardee: (held: boolean) => boolean; readonly colleague: [string, boolean] },
): Total<World> => ({
  name: `the rule of ${name}`,
  count: async ({ deps, nominee, names }, held) => {
    const verdicts = [...names.map((one): [string, boolean] => [one, awardee(held === 1)]), colleague];
    const actual = [];
    for (const [one] of verdicts) actual.push([one, await ask(deps, { ...nominee, name: one })]);
    return { actual, expected: verdicts };
  },
});

const aSeason = (award: AwardCode, year: number) =>
  ({ allianceId: "lm", kind: "annual", opens: "2000-01-01", closes: "2099-12-31", awards: [award], year }) as Season;

export const isEligible =
  (award: AwardCode, year: number): Question =>
  async (deps, nominee) => {
    const { awards, names } = await loadUnitAwards(deps, nominee);
    const pastAwards = selectNomineeAwards(nominee, awards, names);
    const input = { season: aSeason(award, year), campaign: undefined, award, nominee, pastAwards };
    return checkEligibility(input, `${year}-06-01`).length === 0;
  };

export const holdsAlready =
  (award: AwardCode, year: number): Question =>
  async (deps, nominee) => {
    const { awards, names } = await loadUnitAwards(deps, nominee);
    return findAwardInScope(award, aSeason(award, year), selectOwnAwards(nominee, awards, names)) !== undefined;
  };

/** Whether the desk still sees the award if the unit ticks "another person". */
export const isShownForNamesake =
  (award: AwardCode): Question =>
  async (deps, nominee) => {
    const { awards } = await loadUnitAwards(deps, nominee);
    return selectNamesakeAwards({ ...nominee, namesake: "Bảo vệ" }, awards).some((past) => past.award === award);
  };

export const isFirstTime =
  (year: number): Question =>
  async (deps, nominee) =>
    (await loadNomineeClassification(deps, nominee, year)).firstTime;

/** A season's certificate, and a person's export, go by these names. */
export const isClaimedBy =
  (getDossierId: () => string): Question =>
  async ({ nominations }, { name }) =>
    listClaimants((await nominations.find(getDossierId()))!).some((claimant) => claimant.name === name);
