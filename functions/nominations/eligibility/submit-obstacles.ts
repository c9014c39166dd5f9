import { findPledgeObstacles } from "#functions/campaigns/find-pledge.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { NominationSummary, Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findLastDay, isTypedLate, listOpenFacts } from "../achievement-report/assisted-writing/paper-copy.rules.ts";
import { listConfirmableFacts } from "../achievement-report/writing.rules.ts";
import { buildChecklist, findDossierGaps, type DossierGap } from "../dossier/checklist.rules.ts";
import { loadIndexedNominations, loadOtherDossiers, findFirstDossier } from "../dossier/season-nominations.ts";
import { loadScoringScale } from "../scores/scoring-scale.ts";
import { judgeDossierSubmitAttempt, type SubmitAttemptStatus } from "../submit/timely-attempt.rules.ts";
import { certificateObstacles, checkEligibility, type NominationObstacle, unitObstacles } from "./eligibility.rules.ts";
import { findRevokedAwardLines } from "./new-nomination.rules.ts";
import { loadUnitAwards, loadVoidedLines } from "./past-awards.ts";

type Preloaded = {
  /** The owner's nominations in the season. */
  readonly listed?: readonly NominationSummary[] | undefined;
  readonly files?: readonly DossierFile[];
};

/**
 * Loads the gaps and obstacles that block a dossier's submission. A returned dossier may be resubmitted after its
 * season has closed.
 */
export async function loadSubmitObstacles(
  { nominations, registry, clock, hasher }: Pick<Deps, "clock" | "hasher" | "nominations" | "registry">,
  nomination: Nomination,
  preloaded: Preloaded = {},
): Promise<{
  readonly gaps: readonly DossierGap[];
  readonly obstacles: readonly NominationObstacle[];
  /** Set if the season's deadline is compared with this earlier submit attempt. */
  readonly pressedAt?: Instant | undefined;
}> {
  const [files, scale] = await Promise.all([
    preloaded.files ?? nominations.listFiles(nomination.id),
    loadScoringScale({ registry }, nomination),
  ]);
  const gaps = findDossierGaps(buildChecklist({ nomination, files, scale }));
  const facts = listConfirmableFacts(nomination, files, hasher);
  const requireFacts = (isLate: boolean) => {
    const open = listOpenFacts(facts, files, isLate).map(({ name }) => name);
    return open.length > 0 ? [{ kind: "facts-unconfirmed", facts: open } as const] : [];
  };

  const { award, nominee, state } = nomination;
  if (state !== "draft" && state !== "returned") return { gaps, obstacles: requireFacts(false) };

  const { season, owner } = await loadSeasonAndOwner(registry, nomination);
  const listed = preloaded.listed ?? (await loadIndexedNominations({ nominations }, season, owner.id));
  const others = await loadOtherDossiers({ nominations }, nomination, owner, listed);
  const submitted = others.filter((other) => other.state !== "draft");
  const submittedAwards = submitted.map((other) => other.award);
  const first = await findFirstDossier({ nominations, registry }, { nomination, season }, submitted);
  const duplicate = first ? [{ kind: "duplicate", ...first } as const] : [];

  // A revision may correct the nominee's name to one that already has a dossier.
  if (state === "returned") {
    return { gaps, obstacles: [...requireFacts(false), ...duplicate, ...certificateObstacles(award, submittedAwards)] };
  }

  const [campaign, { awards, names }, voidedLines, unpledged, press] = await Promise.all([
    registry.findSeasonCampaign(season),
    loadUnitAwards({ registry }, nominee),
    loadVoidedLines({ registry }, nominee, nomination.earlierAwards),
    findPledgeObstacles({ registry, clock }, { season, award, owner }),
    loadSubmitAttemptStatus({ nominations, clock, hasher }, nomination),
  ]);

  const pastAwards = selectNomineeAwards(nominee, awards, names);
  const day = toLocalDate(clock.now());
  const pressedAt = press?.counts ? press.pressedAt : undefined;
  const pressDay = pressedAt === undefined ? day : toLocalDate(pressedAt);
  const lastDay = findLastDay(season, award, nomination.writing !== undefined);

  return {
    gaps,
    obstacles: [
      ...requireFacts(isTypedLate(season, nomination, pressDay)),
      ...duplicate,
      ...listJoiningObstacles(owner),
      ...unitObstacles(owner, day),
      ...checkEligibility({ season, campaign, award, nominee, pastAwards, submittedAwards, lastDay }, pressDay),
      ...findRevokedAwardLines(nomination, pastAwards),
      ...voidedLines.map((line) => ({ kind: "award-voided", line }) as const),
      ...unpledged,
    ],
    pressedAt,
  };
}

/** A unit that asked to join may prepare drafts, but submits only once its request is accepted. */
function listJoiningObstacles(owner: Organisation): NominationObstacle[] {
  const { province, joining } = owner;
  const refused = joining?.answer?.given === "refused";
  return isListedOrganisation(owner) ? [] : [{ kind: "unit-unconfirmed", province, refused }];
}

export async function loadSubmitAttemptStatus(
  { nominations, clock, hasher }: Pick<Deps, "clock" | "hasher" | "nominations">,
  nomination: Nomination,
): Promise<SubmitAttemptStatus | undefined> {
  if (!mayHaveEvent(nomination, ["submit-pressed"])) return undefined;
  const [files, events] = await Promise.all([
    nominations.listFiles(nomination.id),
    nominations.listEvents(nomination.id),
  ]);
  return judgeDossierSubmitAttempt(hasher, nomination, { files, events }, clock.now());
}

export async function loadSeasonAndOwner(registry: Registry, { seasonId, ownerId }: Nomination) {
  const [season, owner] = await Promise.all([registry.findSeason(seasonId), registry.findOrganisation(ownerId)]);
  if (!season || !owner) throw new NotFound(`Season ${seasonId} or organisation ${ownerId} was not found`);
  return { season, owner };
}
