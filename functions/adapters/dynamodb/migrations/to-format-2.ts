/*
 * The table migrations from format 1 to format 2. They add signatures, index keys and derived rows, and never change
 * hashed or signed content. On AWS the product keeps running meanwhile.
 */

import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { MigrationOptions, MigrationProgress } from "#functions/ports/migrations.ts";
import type { Clock } from "#functions/ports/system.ts";
import { Link } from "#schemas/auth/link.ts";
import { Decision } from "#schemas/decision.ts";
import { NominationEvent } from "#schemas/nominations/event.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { StageRecord } from "#schemas/nominations/stage.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { PastAward } from "#schemas/registry/registry.ts";
import { buildPastAward } from "#schemas/rules/decisions/issued-award.rules.ts";
import { canonicalJson, chainEntries } from "#schemas/values/audit-chain.ts";
import { SessionSummary } from "#schemas/votes/session.ts";
import type { RecordSigning } from "../../kms/kms-record-signing.ts";
import { buildChangeFeedKeys } from "../dynamo-changes.ts";
import { sha256Hex, keys } from "../keys.ts";
import { signedFields } from "../messaging/dynamo-links.ts";
import { buildChainHeadWrite } from "../nominations/dynamo-pending-heads.ts";
import { buildIndexKeys } from "../nominations/index-keys.ts";
import { createRegistryImporter } from "../registry/load-registry-file.ts";
import { buildAwardKey } from "../registry/registry-writes.ts";
import { buildStageSumWrites } from "../report-sums.ts";
import { buildInitialEvent } from "../seats/dynamo-seat-log.ts";
import { loadSeatLogHead } from "../seats/seat-log-reads.ts";
import { BodySessionsRow } from "../session-items.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationScanner } from "./scan-table.ts";

export type MigrationContext = MigrationOptions & {
  readonly table: WorkTable;
  readonly scanner: MigrationScanner;
  readonly warn: MigrationProgress["warn"];
  readonly clock: Clock;
  readonly access: RecordSigning;
};

/**
 * Signs the emailed links of format 1, because an unsigned link no longer grants access. That includes links signed by
 * an earlier attempt, whose key left the stack when it rolled back.
 */
export async function signLegacyLinks(context: MigrationContext): Promise<void> {
  const { table, scanner, access, firstUpgrade } = context;
  if (!firstUpgrade) return;
  const isValid = await access.check();
  for await (const links of scanner.pages(Link, { PK: "LINK#", SK: "LINK" })) {
    const unsigned = links.filter((link) => link.stamp === undefined || !isValid(signedFields(link), link.stamp));
    await mapInBatches(unsigned, async (link) => {
      const stamp = await access.sign(signedFields(link));
      await table.write([{ at: keys.link(link.hash), set: { stamp }, when: "present" }]);
    });
  }
}

/** Loading any file, even an empty one, rebuilds the registry's indexes and sums when their layout is outdated. */
export const indexRegistry = ({ table, clock, access }: MigrationContext): Promise<void> =>
  createRegistryImporter(table, clock, access)(RegistryFile.parse({}));

/** Format 1 had no log of seats. Without a first entry, verification would report every seat as unlogged. */
export async function beginSeatLog({ table, clock }: MigrationContext): Promise<void> {
  const end = await loadSeatLogHead(table);
  if (end.version > 0) return;
  const events = chainEntries(
    { eventCount: 0, chainHead: end.chainHead },
    [await buildInitialEvent(table, clock.now())],
    sha256Hex,
  );
  await table.write(
    events.flatMap((event): TableWrite[] => [
      {
        put: { ...keys.seatLogHead(), version: event.number, chainHead: event.hash },
        when: "absent",
      },
      { put: { ...keys.seatEvent(event.number), ...event }, when: "absent" },
      buildChainHeadWrite({ kind: "seats", id: "seats", count: event.number, head: event.hash }),
    ]),
  );
}

/** Format 2 lists nominations that wait for a vote separately, per seat and per cluster. */
export async function indexNominations({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(Nomination, { PK: "NOMINATION#", SK: "NOMINATION" }))
    await indexOpenNominations(table, page);
}

export async function indexOpenNominations(
  table: MigrationContext["table"],
  page: readonly Nomination[],
): Promise<void> {
  const open = page.filter(({ state }) => state !== "closed");
  await mapInBatches(open, async (nomination) => {
    const { id, version } = nomination;
    // A nomination that was saved since the scan already has the new index keys.
    await tryWrite(table.write([{ at: keys.nomination(id), set: buildIndexKeys(nomination), when: { version } }]));
  });
}

const IndexedEvent = NominationEvent.extend({ placePK: z.string().optional() });

/** Adds old events to the change feed. */
export async function indexEvents({ table, scanner }: MigrationContext): Promise<void> {
  for await (const events of scanner.pages(IndexedEvent, { PK: "NOMINATION#", SK: "EVENT#" })) {
    await mapInBatches(events, async (event) => {
      const set = buildChangeFeedKeys(event);
      if (event.placePK !== undefined || set.placePK === undefined) return;
      await table.write([{ at: keys.event(event.nominationId, event.number), set, when: "present" }]);
    });
  }
}

const SessionRow = z.looseObject({ SK: z.string() });

const ListedSession = SessionSummary.pick({
  id: true,
  seasonId: true,
  body: true,
  clusterId: true,
  opensAt: true,
});
type ListedSession = z.infer<typeof ListedSession>;

/** Without the list of a body's sessions, the desk could open a second vote on the same nominees. */
export const indexSessions = ({ table, scanner }: MigrationContext): Promise<void> =>
  scanner.fold(
    SessionRow,
    { PK: "SESSION#", SK: "SESSION" },
    {
      state: z.array(ListedSession),
      initial: [],
      add: (sessions, rows) => [
        ...sessions,
        ...rows.filter(({ SK }) => SK === "SESSION").map((row) => ListedSession.parse(row)),
      ],
      finish: (sessions) => listSessionsByBody(table, sessions),
    },
  );

async function listSessionsByBody(table: WorkTable, sessions: ListedSession[]): Promise<void> {
  // Newest first, because each is put in front of those that are listed already.
  sessions.sort((one, other) => other.opensAt.localeCompare(one.opensAt));
  for (const { id, seasonId, body, clusterId } of sessions) {
    const key = keys.bodySessions(seasonId, body, clusterId);
    const listed = await table.get(BodySessionsRow, key);
    if (listed?.sessionIds.includes(id)) continue;
    await table.write([
      {
        put: {
          ...key,
          sessionIds: [id, ...(listed?.sessionIds ?? [])],
          version: (listed?.version ?? 0) + 1,
        },
        when: listed ? { version: listed.version } : "absent",
      },
    ]);
  }
}

/** The rows of the totals, by key. */
const StageTotals = z.record(
  z.string(),
  z.object({
    labels: z.looseObject({ PK: z.string(), SK: z.string() }),
    counts: z.record(z.string(), z.number()),
  }),
);

/** Computes the processing-time report's totals. Totals are replaced, not added to, so a rerun counts nothing twice. */
export const sumStages = ({ table, scanner }: MigrationContext): Promise<void> =>
  scanner.fold(
    StageRecord,
    { PK: "NOMINATION#", SK: "STAGE#" },
    {
      state: StageTotals,
      initial: {},
      add: async (totals, stages) => {
        const byNomination = Map.groupBy(stages, ({ nominationId }) => nominationId);
        const nominations = await table.getMany(Nomination, [...byNomination.keys()].map(keys.nomination));
        const additions = nominations
          .flatMap((one) => (byNomination.get(one.id) ?? []).flatMap((stage) => buildStageSumWrites(one, stage)))
          .filter((write) => "set" in write);
        for (const { at, set, add = {} } of additions) {
          const counts = totals[canonicalJson(at)]?.counts ?? {};
          for (const [name, count] of Object.entries(add)) counts[name] = (counts[name] ?? 0) + count;
          totals[canonicalJson(at)] = { labels: { ...set, ...at }, counts };
        }
        return totals;
      },
      finish: (totals) =>
        mapInBatches(Object.values(totals), ({ labels, counts }) => table.write([{ put: { ...counts, ...labels } }])),
    },
  );

/** An award that this system issued links to its decision, and a registry file cannot overwrite it. */
export async function markIssuedAwards({ table, scanner }: MigrationContext): Promise<void> {
  for await (const decisions of scanner.pages(Decision, { PK: "DECISION#", SK: "DECISION" })) {
    const issued = decisions.flatMap((decision) => {
      const { number, date, awardees } = decision;
      if (number === undefined || date === undefined) return [];
      return awardees.map((awardee) => buildPastAward({ ...decision, number, date }, awardee));
    });
    await mapInBatches(issued, async (award) => {
      const at = buildAwardKey(award);
      const stored = await table.get(PastAward, at);
      if (!stored || stored.decidedHere || stored.citation !== award.citation) return;
      await table.write([{ at, set: { decidedHere: true }, when: "present" }]);
    });
  }
}
