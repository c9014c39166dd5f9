import type { Deps } from "#functions/ports/deps.ts";
import type { NominationChange } from "#functions/ports/nominations/nominations.ts";
import { excludeOwnCase } from "#functions/who-may-act/own-case.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { competesIn } from "#schemas/rules/registry/cluster.rules.ts";
import {
  findScoreLock,
  isSecondScorer,
  type ProposedScore,
  type ScoreLock,
  selectAwaitingScore,
} from "./score-correction.rules.ts";

export type LockState = Pick<NominationChange, "beforeVote"> & { readonly lock: ScoreLock | undefined };

/** Loads whether a score is locked, and the guard that keeps a vote from opening unnoticed before the write. */
export async function loadScoreLock(
  deps: Pick<Deps, "registry" | "sessions">,
  nomination: Nomination,
): Promise<LockState> {
  const clusterId = nomination.clusterId ?? (await findBlocId(deps, nomination));
  if (clusterId === undefined) return { lock: findScoreLock(nomination) };

  const scope = { seasonId: nomination.seasonId, body: "cluster", clusterId } as const;
  const history = await deps.sessions.listByBody(scope, ({ listedIds }) => listedIds?.includes(nomination.id) ?? true);
  // Read after `openings`, which then covers them.
  const awaitingScoreIds = await deps.sessions.listAwaitingScoreIds([scope]);
  const beforeVote = { clusterId, openings: history.openings, awaitingScoreIds };
  return { lock: findScoreLock(nomination, history), beforeVote };
}

/** A bloc can vote on a dossier that does not name it yet, because its unit was placed there later. */
async function findBlocId({ registry }: Pick<Deps, "registry">, nomination: Nomination): Promise<string | undefined> {
  const season = await registry.findSeason(nomination.seasonId);
  const blocs = season ? await registry.listClusters(season.year, season.allianceId) : [];
  return blocs.find((bloc) => competesIn(bloc, nomination))?.id;
}

/** Loads who is asked today to confirm a correction. Empty if nobody may. */
export async function loadSecondScorers(
  deps: Pick<Deps, "clock" | "registry">,
  nomination: Nomination,
  proposedScore: ProposedScore,
): Promise<readonly Person[]> {
  const loadAllowed = async (ids: readonly string[]) => {
    const people = await deps.registry.findPeople(ids);
    const independent = people.filter((person) => isSecondScorer({ ...nomination, proposedScore }, person));
    const holders = independent.map((person) => ({ person }));
    return (await excludeOwnCase(deps, nomination, holders)).map(({ person }) => person);
  };

  const { by, at } = proposedScore;
  const reviewers = { role: "reviewer", organisationId: nomination.allianceId } as const;
  return (await findSecondPersons(deps, reviewers, [by], { at, loadAllowed }))?.people ?? [];
}

/** Reads a waiting list again by id, because its index may not show a correction yet. A national list has none. */
export async function loadAwaitingScore(
  { nominations }: Pick<Deps, "nominations">,
  listed: readonly ListedNomination[],
): Promise<Nomination[]> {
  return selectAwaitingScore(await nominations.findMany(listed.filter(isProvincial).map(({ id }) => id)));
}
