import { readGuard } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { EarlierAwardStore } from "#functions/ports/registry/earlier-awards.ts";
import { toHistoryLines } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { PastAward } from "#schemas/registry/registry.ts";

type HistoryDeps = Pick<Deps, "earlierAwards" | "registry">;

type History = { readonly awards: PastAward[]; readonly entries: EarlierAward[] };

export type KeptHistories = HistoryDeps & {
  /** Forgets the histories if somebody else has logged a change since they were read. */
  readonly forgetIfOutdated: () => Promise<void>;
};

/**
 * Wraps the stores for a run of confirmations, so that it reads each unit's history once. Every write empties the
 * request's cache, and all outsiders are filed under one alliance, so each of them would read all the others again.
 */
export function keepHistories({ earlierAwards, registry }: HistoryDeps): KeptHistories {
  const histories = new Map<string, Promise<History>>();
  let logVersion = 0;

  const loadHistory = (unitId: string) =>
    histories.getOrInsertComputed(unitId, async () => {
      const [awards, entries] = await Promise.all([
        registry.listPastAwards(unitId),
        earlierAwards.listByOrganisation(unitId),
      ]);
      return { awards, entries };
    });

  async function forgetIfOutdated(): Promise<void> {
    const version = await readGuard(earlierAwards.findLogVersion);
    if (version !== logVersion) histories.clear();
    logVersion = version;
  }

  const save: EarlierAwardStore["save"] = async (entry, logged) => {
    const precondition = async () => {
      await forgetIfOutdated();
      await logged?.precondition?.();
    };
    try {
      await earlierAwards.save(entry, logged && { ...logged, precondition });
    } catch (error) {
      // The conflict may be a draft, which no log announces.
      histories.clear();
      throw error;
    }

    if (logged) logVersion += 1;
    for (const saved of [entry, logged?.nextInLine, logged?.correction?.replaced].filter((one) => one !== undefined)) {
      const history = await histories.get(saved.organisationId);
      if (history) histories.set(saved.organisationId, Promise.resolve(withSavedEntry(history, saved)));
    }
  };

  return {
    forgetIfOutdated,
    registry: { ...registry, listPastAwards: async (id) => (await loadHistory(id)).awards },
    earlierAwards: { ...earlierAwards, save, listByOrganisation: async (id) => (await loadHistory(id)).entries },
  };
}

const withSavedEntry = ({ awards, entries }: History, saved: EarlierAward): History => ({
  awards: [...awards.filter(({ entry }) => entry?.id !== saved.id), ...toHistoryLines(saved)],
  entries: [...entries.filter(({ id }) => id !== saved.id), { ...saved, version: saved.version + 1 }],
});
