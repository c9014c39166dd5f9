import { withRequestCache } from "#functions/platform/request-cache.ts";
import { loadVoterChanges } from "#functions/votes/seats/changed-voters/load-voter-changes.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { anEarlierAward, confirmEarlierAwards } from "#test/support/an-earlier-award.ts";
import { stopIdleStores } from "#test/support/embedded-stores.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import type { Figure } from "./support/figure.ts";

const confirmedCount = 1_500;
const waitingCount = 500;

type CountItems = (read: () => Promise<unknown>) => Promise<number>;

/** Measures whether one province's old register and waiting awards cost anybody else a read. */
export async function measureEarlierAwards(): Promise<Figure[]> {
  const meter = inProcessReadMeter();
  const deps = await storedFixture(sampleRegistry, meter.through);
  const countItems: CountItems = async (read) => (await meter.measure(() => withRequestCache(read))).items;
  try {
    return [await measureVoteOpening(deps, countItems), await measureOtherHome(deps, countItems)];
  } finally {
    await deps.close();
    await stopIdleStores();
  }
}

async function measureVoteOpening(deps: StoredFixture, countItems: CountItems): Promise<Figure> {
  const readLog = () => loadVoterChanges(deps, []);
  const before = await countItems(readLog);
  await confirmEarlierAwards(deps, confirmedCount);
  const subject = `a vote's check of its voters, after ${confirmedCount.toLocaleString("en")} confirmed awards`;
  return describeGrowth(subject, (await countItems(readLog)) - before);
}

async function measureOtherHome(deps: StoredFixture, countItems: CountItems): Promise<Figure> {
  const readTasks = () => loadTasks(deps, signedInAs("binh"));
  const before = await countItems(readTasks);
  for (let number = 1; number <= waitingCount; number += 1)
    await deps.earlierAwards.save(anEarlierAward(confirmedCount + number));
  const subject = `a reviewer's tasks, while ${waitingCount} awards wait in another province`;
  return describeGrowth(subject, (await countItems(readTasks)) - before);
}

function describeGrowth(subject: string, value: number): Figure {
  return { subject, figure: "more items", value, aim: 0, unit: "count", isHeadline: true };
}
