import type { Concern } from "../../../schemas/nominations/concern.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import { sortConcerns } from "../../../schemas/rules/concerns.rules.ts";
import { mayHaveEvent } from "../../../schemas/rules/history-summary.rules.ts";
import { proposedAward } from "../../../schemas/rules/registry/cluster.rules.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { Deps } from "../../ports/deps.ts";
import { extractCitations } from "../achievement-report/citations.rules.ts";
import { type Doubt, findDoubts } from "../achievement-report/doubts.rules.ts";
import { loadAwardHistories } from "../eligibility/past-awards.ts";
import { listLegalWarnings } from "./legal-warnings.rules.ts";
import { listAwardConcerns, listDoubtConcerns, listEventConcerns } from "./noted.rules.ts";

export type RefreshDeps = Pick<Deps, "nominations" | "registry">;

/** Returns the nominations with `noted` as the records stand now. Reads no index, and writes nothing. */
export async function withCurrentNotes(deps: RefreshDeps, nominations: readonly Nomination[]): Promise<Nomination[]> {
  const histories = await loadAwardHistories(
    deps,
    nominations.map(({ id, nominee }) => ({ ...nominee, nominationId: id })),
  );
  return mapInBatches(nominations, async (nomination) => {
    const { id, seasonId, nominee, blocResult } = nomination;
    const [season, unit, events, doubts] = await Promise.all([
      deps.registry.findSeason(seasonId),
      deps.registry.findOrganisation(nominee.organisationId),
      mayHaveEvent(nomination, ["objection-answered", "question-asked", "office-asked"])
        ? deps.nominations.listEvents(id)
        : [],
      loadDoubts(deps, nomination),
    ]);
    const history = histories.get(id) ?? [];
    const award = proposedAward(nomination);
    // A bloc that has yet to vote cannot have ranked anyone.
    const isRanked = blocResult !== undefined || awaitsRanking(nomination);
    const warnings = season
      ? listLegalWarnings({ award, nominee, history, isRanked, year: season.year, unitSince: unit?.from })
      : [];
    const noted: Concern[] = [
      ...listEventConcerns(events),
      ...listAwardConcerns(history, award, season?.year),
      ...listDoubtConcerns(doubts),
      ...(warnings.length > 0 ? [{ kind: "legal-condition", warnings } as const] : []),
    ];
    return { ...nomination, noted: sortConcerns(noted) };
  });
}

const awaitsRanking = ({ route, current }: Nomination): boolean =>
  route.slice(current).some(({ name }) => name === "cluster-vote");

/** Citations are judged on the day of submission, which is read only if the text has one. */
async function loadDoubts({ nominations, registry }: RefreshDeps, nomination: Nomination): Promise<readonly Doubt[]> {
  const { id, dossierVersion, achievements, earlierAwards, createdAt } = nomination;
  const citesLaw = extractCitations(`${achievements}\n${earlierAwards}`).length > 0;
  const [dossier, legalChanges] = citesLaw
    ? await Promise.all([nominations.findDossier(id, dossierVersion), registry.listLegalChanges()])
    : [];
  return findDoubts(nomination, toLocalDate(dossier?.submittedAt ?? createdAt), undefined, legalChanges);
}

/**
 * Brings `noted` up to date on those that wait at a stage, and saves only changes. Returns all the nominations as they
 * are now stored, in the same order.
 */
export async function refreshConcerns(deps: RefreshDeps, nominations: readonly Nomination[]): Promise<Nomination[]> {
  const current = await withCurrentNotes(deps, nominations.filter(isInStage));
  const byId = new Map(current.map((one) => [one.id, one]));
  return mapInBatches(nominations, (read) =>
    retryOnConflict(async (attempt) => {
      const before = attempt === 1 ? read : ((await deps.nominations.find(read.id)) ?? read);
      const [after] = attempt === 1 ? [byId.get(read.id)] : await withCurrentNotes(deps, [before].filter(isInStage));
      if (!after || (before.noted && canonicalJson(before.noted) === canonicalJson(after.noted))) return before;
      return deps.nominations.save({ before, after, events: [] });
    }),
  );
}

const isInStage = ({ state }: Nomination): boolean => state === "in-stage";

/** Call it after the units' awards have changed. `exceptIds` are the nominations that won those awards. */
export async function refreshUnitConcerns(
  deps: RefreshDeps,
  organisationIds: readonly string[],
  exceptIds: readonly Id[] = [],
): Promise<void> {
  const owned = await mapInBatches([...new Set(organisationIds)], (id) => deps.nominations.listAllByOwner(id));
  await refreshConcerns(
    deps,
    owned.flat().filter(({ id }) => !exceptIds.includes(id)),
  );
}
