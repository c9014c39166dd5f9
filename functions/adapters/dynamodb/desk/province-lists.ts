import * as z from "zod";
import type { Page } from "#functions/ports/paging.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import { Id, Instant, type LocalDate } from "#schemas/primitives.ts";
import { onHoldSince } from "#schemas/rules/blocks.rules.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { endOfDay, startOfDay } from "#schemas/values/dates.ts";
import { indexPartitions } from "../index-partitions.ts";
import { encodeCursor, getCursorAttribute } from "../list-cursor.ts";
import type { IndexQuery } from "../table-query.ts";
import type { WorkTable } from "../work-table.ts";
import { blockedPrefix, taskPartitions } from "./task-keys.ts";

/** The page reads each of these nominations whole, and 100 would exceed its 500 KB. */
const answersPerPage = 50;

const AnswerRow = z.object({ nominationId: Id, holderSK: z.string() });

/** The cursor holds the sort key of the page's first answer, so that it is a position in every alliance's partition. */
export async function listAnsweredIds(
  table: WorkTable,
  allianceIds: readonly string[],
  cursor = "",
): Promise<Page<Id>> {
  const start = parsePosition(cursor);
  const range = start === undefined ? {} : { prefix: "", throughPrefix: start };
  const answers = await queryAnswers(table, allianceIds, range, answersPerPage + 1);
  const ids = [...new Set(answers.slice(0, answersPerPage).map(({ nominationId }) => nominationId))];
  const listedEarlier = start === undefined ? [] : await findAnsweredAfter(table, allianceIds, ids, start);

  const following = answers[answersPerPage];
  const next = encodeCursor(following && { holderSK: following.holderSK });
  return { items: ids.filter((id) => !listedEarlier.includes(id)), ...(next !== undefined && { next }) };
}

/** A malformed cursor restarts the list. */
function parsePosition(cursor: string): string | undefined {
  const position = getCursorAttribute(cursor, "holderSK");
  return Instant.safeParse(position?.split("#")[0]).success ? position : undefined;
}

async function findAnsweredAfter(
  table: WorkTable,
  allianceIds: readonly string[],
  ids: readonly Id[],
  position: string,
): Promise<Id[]> {
  if (ids.length === 0) return [];

  const where = [{ attribute: "nominationId", anyOf: ids }];
  const answers = await queryAnswers(table, allianceIds, { prefix: position, throughPrefix: "9", where });
  return answers.filter(({ holderSK }) => holderSK > position).map(({ nominationId }) => nominationId);
}

async function queryAnswers(
  table: WorkTable,
  allianceIds: readonly string[],
  range: Pick<IndexQuery, "prefix" | "throughPrefix" | "where">,
  limit?: number,
): Promise<z.output<typeof AnswerRow>[]> {
  const query = { ...range, index: "byHolder", newestFirst: true, projection: Object.keys(AnswerRow.shape) } as const;
  const lists = await Promise.all(
    allianceIds.map((id) =>
      table.queryAllLagging(AnswerRow, { ...query, partition: taskPartitions.appraisals(id) }, limit),
    ),
  );
  return lists.flat().toSorted((a, b) => (a.holderSK > b.holderSK ? -1 : 1));
}

const HoldRow = Nomination.pick({
  id: true,
  allianceId: true,
  state: true,
  frozen: true,
  objected: true,
  refusal: true,
});

/** A queue holds every province's dossiers, so its search ends after this many pages. */
const queueSearch = { pages: 3, rowsPerPage: 200 };

/** No index lists these by alliance. A counter either names its nomination, or says in which queue to look. */
export async function listInterruptedIds(table: WorkTable, counts: readonly OpenCount[]): Promise<Id[]> {
  const namedIds = counts.flatMap(({ blockedId }) => blockedId ?? []);
  const unnamed = counts.filter(({ blockedId }) => blockedId === undefined);
  const byQueue = Map.groupBy(unnamed, (count) => locateQueue(count).partition);
  const found = await Promise.all([...byQueue.values()].map((ofQueue) => searchQueue(table, ofQueue, namedIds)));
  return [...new Set([...namedIds, ...found.flat()])];
}

/** Reads a stage's blocked nominations, or the days on which the returned ones are due, until it has found as many. */
async function searchQueue(table: WorkTable, counts: readonly OpenCount[], knownIds: readonly Id[]): Promise<Id[]> {
  const [first] = counts;
  if (!first) return [];

  const allianceIds = [...new Set(counts.map(({ allianceId }) => allianceId))];
  const query: IndexQuery = {
    ...locateQueue(first),
    ...(first.awaited === "revision" ? spanDays(counts.map(({ due }) => due)) : { prefix: blockedPrefix }),
    where: [{ attribute: "allianceId", anyOf: allianceIds }],
    projection: Object.keys(HoldRow.shape),
    limit: queueSearch.rowsPerPage,
  };
  const isSought = (row: z.output<typeof HoldRow>): boolean =>
    allianceIds.includes(row.allianceId) &&
    !knownIds.includes(row.id) &&
    (row.state === "returned" || onHoldSince(row) !== undefined);

  const expected = sumCounts(counts);
  const ids: Id[] = [];
  let cursor: string | undefined;
  for (let page = 0; page < queueSearch.pages && ids.length < expected; page += 1) {
    const { items, next } = await table.queryLagging(HoldRow, { ...query, cursor });
    ids.push(...items.filter(isSought).map(({ id }) => id));
    if (next === undefined) break;
    cursor = next;
  }
  return ids.slice(0, expected);
}

function locateQueue(count: OpenCount): Pick<IndexQuery, "index" | "partition"> {
  const { seasonId, awaited, clusterId } = count;
  if (awaited !== "revision")
    return { index: "byQueue", partition: indexPartitions.queueOfStage(seasonId, awaited, clusterId) };
  if (isProvincial(count)) return { index: "byDue", partition: indexPartitions.dueOf("PROVINCIAL-NOMINATIONS") };
  return { index: "byQueue", partition: indexPartitions.queueOfReturned() };
}

/** A held nomination's counter has no due date, so the whole queue is read then. */
function spanDays(days: readonly (LocalDate | undefined)[]): Pick<IndexQuery, "prefix" | "throughPrefix"> {
  const known = days.filter((day) => day !== undefined).toSorted();
  const [first, last] = [known[0], known.at(-1)];
  if (first === undefined || last === undefined || known.length < days.length) return {};
  return { prefix: startOfDay(first), throughPrefix: endOfDay(last) };
}
