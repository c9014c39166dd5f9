import * as z from "zod";
import { Decision, DecisionHead } from "../../../schemas/decision.ts";
import { Id } from "../../../schemas/primitives.ts";
import { Organisation } from "../../../schemas/registry.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { endedDecisionDigest } from "../../../schemas/rules/decision-digest.rules.ts";
import type { Decisions } from "../../ports/decisions.ts";
import type { Clock } from "../../ports/system.ts";
import { moved, sealedRecord } from "./dynamo-moved-heads.ts";
import { digest, keys, lists } from "./keys.ts";
import { mailWrites } from "./kept-mail.ts";
import { grantSumWrites } from "./report-sums.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** Every decision of the Alliance counts in one series a year; the type is its abbreviation. */
const series = "QĐ-LMHTXVN";

const Counter = z.object({ last: z.int().nonnegative(), version: z.int() });
const Issued = z.object({ decisionId: Id });

const ended: readonly Decision["state"][] = ["published", "cancelled"];

const inSeason = (seasonId: string) => ({
  index: "byPlace" as const,
  partition: lists.placeOfDecisions(seasonId),
  newestFirst: true,
});

/** The decision, and the way from its file's digest back to it. */
const writesOf = (decision: Decision): Write[] => [
  decisionPut(decision),
  ...sealedRecord(decision.id, endedDecisionDigest(decision, digest)),
  ...(decision.file
    ? [
        { put: { ...keys.issuedFile(decision.file.sha256), decisionId: decision.id } },
        moved({
          kind: "decision",
          id: decision.id,
          count: 1,
          head: decision.file.sha256,
          name: `${decision.number ?? 0}/${decision.date?.slice(0, 4) ?? ""}`,
        }),
      ]
    : []),
];

const decisionPut = (decision: Decision): Write => ({
  put: {
    ...keys.decision(decision.id),
    placePK: lists.placeOfDecisions(decision.seasonId),
    placeSK: `${decision.openedAt}#${decision.id}`,
    ...(!ended.includes(decision.state) && {
      duePK: lists.dueOf("DECISIONS"),
      dueSK: `${decision.due ?? "9999"}#${decision.id}`,
    }),
    ...decision,
    version: decision.version + 1,
  },
  when: decision.version === 0 ? "absent" : { version: decision.version },
});

/** Decisions, and the series that numbers them without a gap. */
export const dynamoDecisions = (table: WorkTable, clock: Clock): Decisions => {
  const find = (id: Id) => table.get(Decision, keys.decision(id));

  const numberOnce = async (decision: Decision, date: string): Promise<Decision> => {
    const year = Number(date.slice(0, 4));
    const counterKey = keys.series(series, year);
    const counter = await table.get(Counter, counterKey);
    const number = (counter?.last ?? 0) + 1;
    const numbered: Decision = { ...decision, state: "numbered", number, date };
    const ids = new Set(decision.awardees.map(({ nominee }) => nominee.organisationId));
    const organisations = await table.getMany(Organisation, [...ids].map(keys.organisation));
    await table.write([
      {
        put: { ...counterKey, last: number, version: (counter?.version ?? 0) + 1 },
        when: counter ? { version: counter.version } : "absent",
      },
      { put: { ...keys.issued(number, year), decisionId: decision.id }, when: "absent" },
      decisionPut(numbered),
      ...grantSumWrites(numbered, organisations),
    ]);
    return { ...numbered, version: decision.version + 1 };
  };

  return {
    find,
    byNumber: async (number, year) => {
      const issued = await table.get(Issued, keys.issued(number, year));
      return issued && find(issued.decisionId);
    },
    save: async (decision, mails = []) => {
      await table.write([...writesOf(decision), ...mailWrites(mails, clock.now())]);
      return { ...decision, version: decision.version + 1 };
    },
    saveTogether: (decisions) => table.write(decisions.flatMap(writesOf)),
    byFile: async (sha256) => {
      const issued = await table.get(Issued, keys.issuedFile(sha256));
      return issued && find(issued.decisionId);
    },
    number: async (decision, date) => {
      // Others may take a number at the same moment. A change to the decision itself is final.
      let hasChanged = false;
      return retryOnConflict(
        async () => {
          const fresh = (await find(decision.id)) ?? decision;
          if (fresh.number !== undefined) return fresh;
          hasChanged = fresh.version !== decision.version;
          if (hasChanged) throw new StaleWrite(`Decision ${decision.id} changed before numbering`);
          return numberOnce(fresh, date);
        },
        { maxAttempts: 20, shouldRetry: () => !hasChanged },
      );
    },
    numbered: async (year, last) => {
      const numbers = Array.from({ length: last }, (_, at) => at + 1);
      const issued = await Promise.all(
        numbers.map((number) => table.get(Issued, keys.issued(number, year))),
      );
      return issued.map((one) => one?.decisionId);
    },
    heads: (seasonId) =>
      table.all(DecisionHead, { ...inSeason(seasonId), only: Object.keys(DecisionHead.shape) }),
    ofSeasonFrom: (seasonId, limit, cursor) =>
      table.query(Decision, { ...inSeason(seasonId), limit, cursor }),
    unfinished: (most) =>
      table.all(Decision, { index: "byDue", partition: lists.dueOf("DECISIONS") }, most),
  };
};
