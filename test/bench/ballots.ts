import type { Deps } from "#functions/ports/deps.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { seedNominationAtCouncil } from "#test/functions/audit/new-nomination.ts";
import { startEmbeddedStores, stopIdleStores } from "#test/support/embedded-stores.ts";
import { realStores } from "#test/support/stored-fixture.ts";
import { stubDeps } from "#test/support/stub-deps.ts";
import type { Figure } from "./support/figure.ts";
import { median, percentile } from "./support/percentile.ts";
import { createVotedSession } from "./voted-session.ts";

const subject = "ballots, 60 nominees";
const nominees = 60;
const rounds = 8;
/** Allowed tally time relative to 30 voters: linear growth plus a margin for noise. */
const maxTallyRatio = { 60: 2.5, 120: 5 } as const;

/** Measures casting and tallying ballots against the embedded DynamoDB and KMS. */
export const measureBallots = async (): Promise<Figure[]> => {
  const stores = await startEmbeddedStores();
  try {
    const parts = stubDeps(realStores({ now: () => "2022-10-12T03:00:00.000Z" }));
    for (let number = 1; number <= nominees; number += 1) await seedNominationAtCouncil(parts, number);
    return await measureRounds(parts);
  } finally {
    await stores.close();
    await stopIdleStores();
  }
};

const measureRounds = async (parts: Deps): Promise<Figure[]> => {
  const casts: number[] = [];
  const together: number[] = [];
  const counts = { 30: [] as number[], 60: [] as number[], 120: [] as number[] };
  let number = 0;
  // Round 0 is a warm-up. The sizes alternate so that machine load affects them equally.
  for (let round = 0; round <= rounds; round += 1) {
    for (const voters of [30, 60, 120] as const) {
      const session = await createVotedSession(parts, { number: ++number, voters, nominees });
      const begun = performance.now();
      await tallySession(parts, { sessionId: session.id, round: 1 });
      if (round === 0) continue;
      counts[voters].push(performance.now() - begun);
      if (voters === 30) casts.push(...session.casts);
    }
    const size = { number: ++number, voters: 30, nominees, atOnce: true };
    const session = await createVotedSession(parts, size);
    if (round > 0) together.push(...session.casts);
  }
  return [
    { subject, figure: "a cast, p50", isHeadline: true, value: median(casts), unit: "ms" },
    { subject, figure: "a cast, p95", value: percentile(casts, 0.95), unit: "ms" },
    { subject, figure: "a cast, 30 at once, p95", value: percentile(together, 0.95), unit: "ms" },
    { subject, figure: "count of 30 voters", value: median(counts[30]) / 1000, unit: "s" },
    { subject, figure: "count of 60 voters", value: median(counts[60]) / 1000, unit: "s" },
    {
      subject,
      figure: "count of 120 voters",
      isHeadline: true,
      value: median(counts[120]) / 1000,
      unit: "s",
    },
    ...([60, 120] as const).map((voters): Figure => ({
      subject,
      figure: `count, ${voters} voters against 30`,
      unit: "×",
      aim: maxTallyRatio[voters],
      // Compares the fastest runs, since other load can only slow a tally down.
      value: Math.min(...counts[voters]) / Math.min(...counts[30]),
    })),
  ];
};
