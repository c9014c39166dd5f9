import { findPledgeObstacles } from "#functions/campaigns/find-pledge.ts";
import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, isMeritCertificate } from "#schemas/catalogue/awards.ts";
import { isUnconfirmedAward, toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { Nomination, NominationSummary, Nominee } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Organisation, PersonRole, Season } from "#schemas/registry/registry.ts";
import { selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { isSameNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import { findLastDay } from "../achievement-report/assisted-writing/paper-copy.rules.ts";
import {
  buildNameClaim,
  loadIndexedNominations,
  loadSeasonNominations,
  loadNomineesElsewhere,
} from "../dossier/season-nominations.ts";
import { competenceObstacles } from "../eligibility/competence.rules.ts";
import { checkEligibility, type NominationObstacle, unitObstacles } from "../eligibility/eligibility.rules.ts";
import { buildDraftNomination, formatPastAwards } from "../eligibility/new-nomination.rules.ts";
import { listAwardedNamesakes, loadAwardsByUnit } from "../eligibility/past-awards.ts";
import { saveDraft } from "../lifecycle/save-nomination.ts";
import {
  identifyPerson,
  listAwardsMatchedByName,
  type NamesakeAnswers,
  type NomineeIdentity,
} from "./identify-nominee.rules.ts";

type DraftDeps = Pick<Deps, "clock" | "earlierAwards" | "nominations" | "registry">;

/** The input for a new draft. `id` comes from the form and is the idempotency key. */
type DraftInput = {
  readonly id: Id;
  readonly season: Season;
  readonly award: AwardCode;
  readonly nominee: Omit<Nominee, "namesake" | "organisationId">;
  readonly answers: NamesakeAnswers;
  readonly owner: Organisation;
  readonly seat: PersonRole;
};

/** The draft, created now or by an earlier submit of the same form, or why it cannot be created. */
export type CreateDraftResult =
  | { readonly outcome: "begun"; readonly nomination: Nomination }
  | {
      readonly outcome: "refused";
      readonly obstacles: readonly NominationObstacle[];
      readonly marks: readonly string[];
    }
  | Exclude<NomineeIdentity, { readonly outcome: "identified" }>
  | { readonly outcome: "no-alliance" };

/**
 * Checks eligibility and creates a draft nomination. Idempotent: submitting the same form twice returns the same draft.
 */
export async function createDraftNomination(deps: DraftDeps, input: DraftInput): Promise<CreateDraftResult> {
  const result = await retryOnConflict((attempt) => tryToCreateDraft(deps, input, attempt > 1), {
    // An id that another unit has taken stays taken.
    shouldRetry: async () => (await deps.nominations.find(input.id)) === undefined,
  });
  if (result.outcome === "begun") return result;

  // A repeat may be refused because of its own draft, or because the season has closed since.
  return (await findOwnDraft(deps, input)) ?? result;
}

async function findOwnDraft(
  { nominations }: DraftDeps,
  { id, owner }: DraftInput,
): Promise<CreateDraftResult | undefined> {
  const existing = await nominations.find(id);
  return existing?.ownerId === owner.id ? { outcome: "begun", nomination: existing } : undefined;
}

/** Most names are new to the season. For those the index suffices, and the name's claim confirms it. */
async function loadOtherNominations(
  deps: DraftDeps,
  { season, owner, nominee }: DraftInput,
  hasMissedOne: boolean,
): Promise<readonly NominationSummary[]> {
  if (hasMissedOne) return loadSeasonNominations(deps, season, owner.id);
  const indexed = await loadIndexedNominations(deps, season, owner.id);
  const hasNamesake =
    nominee.kind === "individual" && indexed.some((other) => isSameName(other.nominee.name, nominee.name));
  return hasNamesake ? loadSeasonNominations(deps, season, owner.id) : indexed;
}

async function tryToCreateDraft(deps: DraftDeps, input: DraftInput, isRetry: boolean): Promise<CreateDraftResult> {
  const { season, award, owner, seat } = input;
  const at = deps.clock.now();
  const day = toLocalDate(at);
  const isPerson = input.nominee.kind === "individual";
  const [units, seasonNominations, campaign, pledgeProblems, home, legalChanges, entries] = await Promise.all([
    loadAwardsByUnit(deps, [owner.id]),
    isPerson || isMeritCertificate(award) ? loadOtherNominations(deps, input, isRetry) : [],
    deps.registry.findSeasonCampaign(season),
    findPledgeObstacles(deps, { season, award, owner }),
    findResponsibleAlliance(deps, owner),
    deps.registry.listLegalChanges(),
    deps.earlierAwards.listByOrganisation(owner.id),
  ]);
  const { awards = [], names = [] } = units.get(owner.id) ?? {};
  const identity: NomineeIdentity = isPerson
    ? identifyPerson(input.nominee, input.answers, {
        award,
        seasonNominations,
        knownElsewhere: [...listAwardedNamesakes(awards), ...(await loadNomineesElsewhere(deps, input))],
      })
    : { outcome: "identified", namesake: undefined, marks: [] };
  if (identity.outcome !== "identified") return identity;
  const { namesake, marks } = identity;
  const nominee = { ...input.nominee, ...(namesake !== undefined && { namesake }) };
  const pastAwards = selectNomineeAwards(nominee, awards, names);
  const isGuessed = isPerson && input.answers.whichPerson === undefined;
  const submittedAwards = [
    ...seasonNominations
      .filter((other) => other.state !== "draft" && isSameNominee(other.nominee, nominee))
      .map((other) => other.award),
    ...(isGuessed && isMeritCertificate(award) ? listAwardsMatchedByName(nominee, seasonNominations) : []),
  ];
  const isAssisted = seat.organisationId !== owner.id;
  const lastDay = findLastDay(season, award, isAssisted);
  const obstacles = [
    ...unitObstacles(owner, day),
    ...competenceObstacles({ ...input, legalChanges }, day),
    ...checkEligibility({ season, campaign, award, nominee, pastAwards, submittedAwards, lastDay }, day),
    ...pledgeProblems,
  ];
  if (obstacles.length > 0) return { outcome: "refused", obstacles, marks };

  if (!home) return { outcome: "no-alliance" };
  const unconfirmed = entries.filter(isUnconfirmedAward);
  const entered = selectNomineeAwards(nominee, unconfirmed.map(toPastAward), []);
  const draft = buildDraftNomination(
    {
      id: input.id,
      seasonId: season.id,
      award,
      nominee: { ...nominee, organisationId: owner.id },
      ownerId: owner.id,
      ...home,
      earlierAwards: formatPastAwards([...pastAwards, ...entered]),
      ...(isAssisted && {
        writing: { personId: seat.personId, checked: {} },
      }),
    },
    { actor: actorFromSeat(seat), at },
  );
  const exclusive = isPerson ? buildNameClaim(season, draft.after, seasonNominations) : undefined;

  // Even a save that fails uses up a reference, and a program may repeat its request every night.
  const repeated = await findOwnDraft(deps, input);
  if (repeated) return repeated;
  try {
    return { outcome: "begun", nomination: await saveDraft(deps, { ...draft, exclusive }) };
  } catch (error) {
    const concurrent = error instanceof StaleWrite && (await findOwnDraft(deps, input));
    if (concurrent) return concurrent;
    throw error;
  }
}
