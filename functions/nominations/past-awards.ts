import type { Organisation, PastAward } from "../../schemas/registry.ts";
import type { Candidate, EarlierAwards } from "../../schemas/session.ts";
import { mapInBatches } from "../platform/pure/map-in-batches.ts";
import type { Deps } from "../ports/deps.ts";
import {
  selectNomineeAwards,
  organisationLineage,
  lineageNames,
  classifyNominee,
} from "../../schemas/rules/award-history.rules.ts";

type Nominee = Pick<Candidate, "nominationId" | "kind" | "name" | "organisationId">;

/** Attaches each candidate's past awards, so that ballots need not load them again. */
export const attachPastAwards =
  (deps: Pick<Deps, "registry">) =>
  async (candidates: readonly Candidate[]): Promise<Candidate[]> => {
    const histories = await loadAwardHistories(deps)(candidates);
    return candidates.map((candidate) => ({
      ...candidate,
      awards: (histories.get(candidate.nominationId) ?? []).map(({ award, year, revokedBy }) => ({
        award,
        year,
        ...(revokedBy !== undefined && { revokedBy }),
      })),
    }));
  };

/**
 * Returns each candidate's past awards by nomination id, loading them for older session lists that
 * lack them.
 */
export const loadCandidateAwards =
  (deps: Pick<Deps, "registry">) =>
  async (candidates: readonly Candidate[]): Promise<ReadonlyMap<string, EarlierAwards>> => {
    const loaded = await loadAwardHistories(deps)(candidates.filter(({ awards }) => !awards));
    return new Map(
      candidates.map(({ nominationId: id, awards }) => [id, awards ?? [...(loaded.get(id) ?? [])]]),
    );
  };

/**
 * Loads each nominee's past awards, across all names and predecessors of its organisation, keyed by
 * nomination id.
 */
export const loadAwardHistories =
  ({ registry }: Pick<Deps, "registry">) =>
  async (nominees: readonly Nominee[]): Promise<ReadonlyMap<string, readonly PastAward[]>> => {
    const ids = [...new Set(nominees.map(({ organisationId }) => organisationId))];
    const known = await loadLineages({ registry })(ids);
    const lineages = new Map(ids.map((id) => [id, organisationLineage(id, known)]));
    const lineageIds = [...new Set([...lineages.values()].flat().map(({ id }) => id))];
    const awardsById = new Map(
      await mapInBatches(
        lineageIds,
        async (id) => [id, await registry.listPastAwards(id)] as const,
      ),
    );
    return new Map(
      nominees.map((nominee) => {
        const lineage = lineages.get(nominee.organisationId) ?? [];
        const awards = lineage.flatMap(({ id }) => awardsById.get(id) ?? []);
        return [nominee.nominationId, selectNomineeAwards(nominee, awards, lineageNames(lineage))];
      }),
    );
  };

/** Loads organisations and all their predecessors from mergers, one generation per query. */
export const loadLineages =
  ({ registry }: Pick<Deps, "registry">) =>
  async (ids: readonly string[]): Promise<ReadonlyMap<string, Organisation>> => {
    const known = new Map<string, Organisation>();
    let pendingIds: readonly string[] = ids;
    while (pendingIds.length > 0) {
      const found = await registry.findOrganisations(pendingIds);
      for (const organisation of found) known.set(organisation.id, organisation);
      pendingIds = found.flatMap(({ predecessors }) => predecessors).filter((id) => !known.has(id));
    }
    return known;
  };

/**
 * Loads a nominee's current classification for the fairness reports: first-time, and cooperative or
 * not.
 */
export const loadNomineeClassification =
  (deps: Pick<Deps, "registry">) =>
  async (nominee: Omit<Nominee, "nominationId">, year: number) => {
    const [history, organisation] = await Promise.all([
      loadPastAwards(deps)(nominee),
      deps.registry.findOrganisation(nominee.organisationId),
    ]);
    return classifyNominee(history, year, organisation);
  };

/** Loads one nominee's past awards, including revoked ones. */
export const loadPastAwards =
  (deps: Pick<Deps, "registry">) =>
  async (nominee: Omit<Nominee, "nominationId">): Promise<readonly PastAward[]> => {
    const histories = await loadAwardHistories(deps)([{ ...nominee, nominationId: "" }]);
    return histories.get("") ?? [];
  };
