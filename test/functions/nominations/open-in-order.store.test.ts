import { afterAll, beforeAll, expect, it } from "vitest";
import type { OpenOnes } from "../../../functions/ports/nominations.ts";
import { aWaiting } from "../../support/a-nomination.ts";
import { anId } from "../../support/a-session.ts";
import { storedWorld, type StoredWorld } from "../../support/stored-fixture.ts";

let world: StoredWorld;
const many = 130;
/** Due on the same few days, one after the other. */
const dueOf = (number: number) => `2022-10-${10 + ((number * 7) % 20)}T16:59:59.999Z`;

beforeAll(async () => {
  world = await storedWorld();
  for (let number = 1; number <= many; number += 1) {
    const holder = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
    const more = { id: anId("n", number * 31), holder, due: dueOf(number) };
    const after = aWaiting("2022-10-03T02:00:00.000Z", ["province-review"], more);
    await world.nominations.save({ after, events: [] });
  }
});
afterAll(() => world.close());

const pages = async (wanted?: OpenOnes) => {
  const read: string[][] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await world.nominations.open(cursor, wanted);
    read.push(items.map(({ due = "", id }) => `${due} ${id}`));
    cursor = next;
  } while (cursor !== undefined);
  return read;
};

it("what is open comes by due date, each once, whatever lists it lies in", async () => {
  const read = await pages();
  expect(read.flat()).toHaveLength(many);
  expect(read.flat()).toEqual([...new Set(read.flat())].sort());
  expect(Math.max(...read.map(({ length }) => length))).toBeLessThanOrEqual(50);
});

it("those that are wanted come the same way, and no page after the last that can be among them", async () => {
  const fits = ({ due = "" }: { readonly due?: string | undefined }) => due < "2022-10-15";
  const [only = [], ...more] = await pages({ fits, dueBefore: "2022-10-15" });
  expect([only.length, more]).toEqual([
    Array.from({ length: many }, (_, at) => dueOf(at + 1)).filter((due) => fits({ due })).length,
    [],
  ]);
});

it("a place that nobody gave begins at the beginning", async () => {
  const { items } = await world.nominations.open("made#up");
  expect(items[0]?.due).toBe("2022-10-10T16:59:59.999Z");
});
