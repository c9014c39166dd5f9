// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { sweepLater } from "#test/support/cut-off.ts";
import { createLongDecision } from "./long-decision.ts";

/** A press then has time for two names. */
const secondsPerWrite = 6;

async function start(nameCount: number) {
  const decision = await createLongDecision(nameCount, secondsPerWrite);
  onTestFinished(() => decision.world.deps.close());
  return decision;
}

it("reads no more for each further name of a decision whose number is corrected, over all presses", async () => {
  const totals: number[] = [];
  for (const nameCount of [6, 10, 14]) {
    const { world, confirmAll, countCorrected } = await createLongDecision(nameCount, secondsPerWrite);
    try {
      const { items, presses } = await confirmAll();
      expect([presses, await countCorrected()]).toEqual([nameCount / 2, nameCount]);
      totals.push(items);
    } finally {
      await world.deps.close();
    }
  }

  const [few = 0, more = 0, most = 0] = totals;
  expect(most - more).toBeLessThanOrEqual(more - few);
});

it("skips no name for an address that claims a line which is not corrected", async () => {
  const { open, confirmAll, countCorrected } = await start(4);
  expect((await open("said=more&reached=1")).text).toContain("Xin đối chiếu từng tên");
  await confirmAll("said=more&reached=1");
  expect(await countCorrected()).toBe(4);
});

it("continues from a page that is out of date", async () => {
  const { press, confirmAll, countCorrected } = await start(8);
  const query = await press();
  await press(query);
  await confirmAll(query);
  expect(await countCorrected()).toBe(8);
});

it("leaves the sweep to finish what takes several presses", async () => {
  const { world, press, countCorrected } = await start(6);
  await press();
  expect(await countCorrected()).toBe(2);
  await sweepLater(world.deps);
  expect(await countCorrected()).toBe(6);
});
