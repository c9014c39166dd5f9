/*
 * Prints what it costs to confirm the corrected number of a decision with the given count of names. It runs in a
 * process of its own, because the handlers need the tests' module hooks.
 */

import { createLongDecision } from "#test/functions/earlier-awards/standing/long-decision.ts";
import { stopIdleStores } from "#test/support/embedded-stores.ts";

const nameCount = Number(process.argv[2]);
const { world, confirmAll, countCorrected } = await createLongDecision(nameCount);
try {
  const before = process.cpuUsage();
  const { items, presses } = await confirmAll();
  const { user, system } = process.cpuUsage(before);

  if ((await countCorrected()) !== nameCount) throw new Error(`some of ${nameCount} names keep the old number`);
  console.log(JSON.stringify({ items, presses, cpuSeconds: (user + system) / 1e6 }));
} finally {
  await world.deps.close();
  await stopIdleStores();
}
