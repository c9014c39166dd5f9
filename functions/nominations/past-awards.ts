import type { Organisation, PastAward } from "../../schemas/registry.ts";
import type { Candidate, EarlierAwards } from "../../schemas/session.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import type { World } from "../ports/deps.ts";
import {
  awardHistory,
  lineOf,
  namesOf,
  standing,
} from "../../schemas/rules/award-history.rules.ts";

type Nominee = Pick<Candidate, "nominationId" | "kind" | "name" | "organisationId">;

/** The nominees of a list with what they were awarded before, so that no ballot asks for it again. */
export const withAwards =
  (world: Pick<World, "registry">) =>
  async (candidates: readonly Candidate[]): Promise<Candidate[]> => {
    const histories = await awardHistories(world)(candidates);
    return candidates.map((candidate) => ({
      ...candidate,
      awards: (histories.get(candidate.nominationId) ?? []).map(({ award, year, revokedBy }) => ({
        award,
        year,
        ...(revokedBy !== undefined && { revokedBy }),
      })),
    }));
  };

/** What each nominee of a list was awarded before; it is read for lists of before they said so. */
export const awardsOnList =
  (world: Pick<World, "registry">) =>
  async (candidates: readonly Candidate[]): Promise<ReadonlyMap<string, EarlierAwards>> => {
    const read = await awardHistories(world)(candidates.filter(({ awards }) => !awards));
    return new Map(
      candidates.map(({ nominationId: id, awards }) => [id, awards ?? [...(read.get(id) ?? [])]]),
    );
  };

/** What each nominee was awarded before, under every name and predecessor of its organisation. */
export const awardHistories =
  ({ registry }: Pick<World, "registry">) =>
  async (nominees: readonly Nominee[]): Promise<ReadonlyMap<string, readonly PastAward[]>> => {
    const ids = [...new Set(nominees.map(({ organisationId }) => organisationId))];
    const known = await readLines({ registry })(ids);
    const lines = new Map(ids.map((id) => [id, lineOf(id, known)]));
    const all = [...new Set([...lines.values()].flat().map(({ id }) => id))];
    const found = new Map(
      await fewAtOnce(all, async (id) => [id, await registry.pastAwards(id)] as const),
    );
    return new Map(
      nominees.map((nominee) => {
        const line = lines.get(nominee.organisationId) ?? [];
        const awards = line.flatMap(({ id }) => found.get(id) ?? []);
        return [nominee.nominationId, awardHistory(nominee, awards, namesOf(line))];
      }),
    );
  };

/** Organisations with all that they were before mergers, read a generation at a time. */
export const readLines =
  ({ registry }: Pick<World, "registry">) =>
  async (ids: readonly string[]): Promise<ReadonlyMap<string, Organisation>> => {
    const known = new Map<string, Organisation>();
    let wanted: readonly string[] = ids;
    while (wanted.length > 0) {
      const found = await registry.organisations(wanted);
      for (const organisation of found) known.set(organisation.id, organisation);
      wanted = found.flatMap(({ predecessors }) => predecessors).filter((id) => !known.has(id));
    }
    return known;
  };

/** What reports tell of a nominee of a year, as it stands now. */
export const standingOf =
  (world: Pick<World, "registry">) =>
  async (nominee: Omit<Nominee, "nominationId">, year: number) => {
    const [history, organisation] = await Promise.all([
      pastAwardsOf(world)(nominee),
      world.registry.organisation(nominee.organisationId),
    ]);
    return standing(history, year, organisation);
  };

/** What one nominee was awarded before. */
export const pastAwardsOf =
  (world: Pick<World, "registry">) =>
  async (nominee: Omit<Nominee, "nominationId">): Promise<readonly PastAward[]> => {
    const histories = await awardHistories(world)([{ ...nominee, nominationId: "" }]);
    return histories.get("") ?? [];
  };
