import type { Deps } from "#functions/ports/deps.ts";
import { type HeldCount, toHeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Stall } from "#schemas/nominations/stage.ts";
import { toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { isInScope, type OpenScope } from "#schemas/rules/provincial.rules.ts";
import { loadRecordedRows, loadRowsWithStalls, type Surroundings } from "../alerts/stalled-rows.ts";
import {
  type DeskFilter,
  matchesCount,
  matchesDeskFilter,
  matchesProvince,
  seatKeysByHolderName,
} from "../desk-filter.rules.ts";
import type { DeskRow, StalledRow } from "../desk.rules.ts";
import { maxNamedDossiers, type NamedDossier, nameDossiers } from "../named/named-dossiers.rules.ts";
import type { CauseContext } from "./causes.rules.ts";
import { loadQueuePage } from "./holder-queue.ts";
import { buildHolderRows, findHolderKey, type HolderRow } from "./holder-rows.rules.ts";
import { type BoardRecords, loadHolders, toUncountedHolder } from "./load-holders.ts";

type BoardDeps = WaitDeps & Pick<Deps, "stalls">;

export type BoardFacts = {
  readonly counts: readonly HeldCount[];
  readonly filter: DeskFilter;
  readonly scope: OpenScope;
  readonly surroundings: Surroundings & BoardRecords;
  readonly context: CauseContext;
};

/** Each late decision costs the reads that check its signers' conflicts of interest. */
const maxLateDecisions = 5;

/** Each shard of the index gives half of a page, and one shard may hold every nomination to be named. */
const earliestLimit = 2 * maxNamedDossiers;

/** The holders' rows, and those of their nominations that the board has read. */
export type Board = {
  readonly rows: readonly HolderRow[];
  readonly dossiers: readonly NamedDossier[];
  /** Set if one holder's row is opened. */
  readonly queue?: { readonly items: readonly DeskRow[]; readonly next: string | undefined };
};

/** Loads the rows of all holders. The counters give their figures, and `stalls` some of their causes. */
export async function loadAllHolders(
  deps: BoardDeps,
  facts: BoardFacts,
  stalls: readonly Stall[],
  escalatedIds: readonly string[],
): Promise<Board> {
  const { counts, filter, scope, surroundings, context } = facts;
  const lateDecisions = new Set(counts.flatMap(({ isLate, decision }) => (isLate && decision ? [decision] : [])));
  const awardeeIds = [...lateDecisions]
    .slice(0, maxLateDecisions)
    .flatMap(({ awardees }) => awardees[0]?.nominationId ?? []);
  const [counted, recorded, allianceIds, earliest, escalated] = await Promise.all([
    loadHolders(deps, counts, surroundings, context.language),
    loadRecordedRows(deps, stalls, awardeeIds, surroundings),
    findAllianceIds(deps, facts),
    listEarliest(deps, counts),
    // The sweep points to each late refusal, which no counter tells from another hold.
    deps.nominations.findMany([...new Set(escalatedIds)]),
  ]);

  const stalled = selectStalled(recorded).filter(
    ({ nomination, stall }) =>
      matchesDeskFilter(nomination, { ...filter, name: "" }, context.now) &&
      // A province's own season never passes to the national desk.
      (context.isAdministrator || stall.kind !== "overdue" || isInScope(nomination, scope)),
  );
  const stalledByHolder = Map.groupBy(stalled, ({ nomination }) => findHolderKey(nomination, toHolderFacts(facts)));
  const uncounted = [...stalledByHolder].flatMap(([key, [first]]) =>
    first && !counted.some((one) => one.key === key) ? [toUncountedHolder(key, first, context.language)] : [],
  );
  const holders = [...counted, ...uncounted];

  const people = holders.flatMap(({ seat: role, people }) => (role ? people.map((person) => ({ person, role })) : []));
  const named = filter.name.trim() === "" ? undefined : seatKeysByHolderName(filter, people);
  const isShown = (count: HeldCount) => matchesCount(count, filter, allianceIds);
  const rows = buildHolderRows(
    holders.filter(({ key }) => named?.has(key) ?? true),
    { isShown, stalledByHolder },
    context,
  );

  const known = new Map([...earliest, ...escalated].map((nomination) => [nomination.id, nomination]));
  const listed = selectShown([...known.values()], facts, isShown);
  const namingFacts = { ...toHolderFacts(facts), undelivered: surroundings.undelivered };
  return { rows, dossiers: nameDossiers(rows, listed, namingFacts, context) };
}

/** Reads only the partitions in which the counters have something. */
async function listEarliest(
  { nominations }: BoardDeps,
  counts: readonly HeldCount[],
): Promise<readonly ListedNomination[]> {
  if (counts.length === 0) return [];

  const scopes = ["national", "provincial"] as const;
  const scope = scopes.find((one) => counts.every((count) => isInScope(count, one))) ?? "all";
  return (await nominations.listOpen(undefined, earliestLimit, scope)).items;
}

function selectShown(
  nominations: readonly ListedNomination[],
  facts: BoardFacts,
  isShown: (count: HeldCount) => boolean,
): ListedNomination[] {
  return nominations.filter((nomination) => {
    const count = toOpenCount(nomination);
    return count && isInScope(count, facts.scope) && isShown(toHeldCount(count, toHolderFacts(facts)));
  });
}

/** Loads one holder's row and a page of its nominations, in which it detects the causes afresh. */
export async function loadOneHolder(
  deps: BoardDeps,
  facts: BoardFacts,
  key: string,
  cursor: string | undefined,
): Promise<Board> {
  const { filter, scope, surroundings, context } = facts;
  const allianceIds = await findAllianceIds(deps, facts);
  const isShown = (count: HeldCount) => count.holder === key && matchesCount(count, filter, allianceIds);

  const { items, next } = await loadQueuePage(deps, facts.counts.filter(isShown), {
    cursor,
    scope,
    isOneProvince: allianceIds?.length === 1,
  });
  const listed = selectShown(items, facts, isShown);

  // An answered dossier stays in its stage's counter until the workflow opens the next stage.
  const own = facts.counts.filter(({ holder }) => holder === key);
  const [holders, dossiers] = await Promise.all([
    loadHolders(deps, own, surroundings, context.language),
    loadRowsWithStalls(deps, listed, surroundings),
  ]);

  const stalledByHolder = new Map([[key, selectStalled(dossiers)]]);
  return {
    rows: buildHolderRows(holders, { isShown, stalledByHolder }, context),
    dossiers: [],
    queue: { items: dossiers, next },
  };
}

const selectStalled = (rows: readonly DeskRow[]): StalledRow[] =>
  rows.flatMap(({ stall, ...row }) => (stall ? [{ ...row, stall }] : []));

const toHolderFacts = ({ counts, surroundings: { sessions, decisions = [] }, context: { now } }: BoardFacts) => ({
  sessions,
  decisions,
  counts,
  now,
});

/** Undefined without a filter by province. */
async function findAllianceIds({ registry }: BoardDeps, { counts, filter }: BoardFacts): Promise<string[] | undefined> {
  if (filter.province.trim() === "") return undefined;
  const alliances = await registry.findOrganisations([...new Set(counts.map(({ allianceId }) => allianceId))]);
  return alliances
    .filter(({ kind, province }) => kind === "provincial-alliance" && matchesProvince(province, filter.province))
    .map(({ id }) => id);
}
