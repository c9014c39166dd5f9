import { expect } from "vitest";
import { asOneVisit } from "../../functions/platform/once.ts";
import type { Reply } from "../../functions/platform/reply.ts";
import { storeMany } from "./many-records.ts";
import type { nearMeter, Reads } from "./read-meter.ts";
import type { StoredWorld } from "./stored-fixture.ts";

/** The twelve requests and four turns of a page, without the request that tells who looks. */
const ofPages = { requests: 11, chain: 4, items: 500, kilobytes: 500 } as const satisfies Reads;

type Limits = Partial<Reads> & {
  /** The exact number of sequential requests, by page, where it exceeds the `chain` limit. */
  readonly longerChains?: Readonly<Record<string, number>>;
};

/** Expects that each page asks the database seldom, and as often with ten times as much stored. */
export const expectFewReads = async (
  world: Pick<StoredWorld, "databaseFile" | "keep">,
  meter: ReturnType<typeof nearMeter>,
  looks: Readonly<Record<string, () => Promise<Partial<Reply>>>>,
  { longerChains = {}, ...more }: Limits = {},
): Promise<void> => {
  const most = { ...ofPages, ...more };
  const back = world.keep();
  const measured: Record<string, Reads>[] = [];
  for (const stored of [40, 400]) {
    storeMany(world.databaseFile, stored);
    const reads: Record<string, Reads> = {};
    for (const [name, look] of Object.entries(looks))
      reads[name] = await meter.measure(async () => {
        const reply = await asOneVisit(look);
        // A page that fails reads little.
        expect([name, reply.status ?? 200]).toEqual([name, 200]);
      });
    measured.push(reads);
  }
  back();
  const [few = {}, many = {}] = measured;
  for (const [name, reads] of Object.entries(many)) {
    expectChain(name, reads.chain, most.chain, longerChains);
    for (const figure of ["requests", "items", "kilobytes"] as const)
      expect.soft(reads[figure], `${name}: ${figure}`).toBeLessThanOrEqual(most[figure]);
    // What is asked a moment later comes by a request of its own.
    expect(Math.abs(reads.requests - few[name]!.requests), name).toBeLessThanOrEqual(3);
  }
};

/** Expects a page's sequential requests to be within `limit`, or exactly its listed exception. */
export const expectChain = (
  page: string,
  chain: number,
  limit: number,
  longerChains: Readonly<Record<string, number>>,
): void => {
  const exact = longerChains[page];
  const measured = expect.soft(chain, `${page}: sequential requests`);
  if (exact === undefined) measured.toBeLessThanOrEqual(limit);
  else measured.toBe(exact);
};
