import type { Hook, ListedChange } from "../../../schemas/hook.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { CallHooksInput, CallHooksOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import { callOf } from "./hooks.rules.ts";

/** A change is listed by when it began; the longest that writes one takes as many seconds. */
const secondsToSettle = 300;

/** One run tells for so long; the next one goes on. */
const secondsOfRun = 90;

const dependencies = [
  providers.callHook,
  providers.changes,
  providers.clock,
  providers.hooks,
  providers.nominations,
];

type Telling = DepsFrom<typeof dependencies>;

/**
 * Tells each system what has happened since it last took a call, in order. One that does not take a call gets the
 * same again at the next run, and nothing after it before; one that was told but not noted gets a call twice, with
 * the same id.
 */
export const callHooks = (world: Telling) => async (): Promise<CallHooksOutput> => {
  const ends = after(world.clock.now(), secondsOfRun);
  const told = await fewAtOnce(await world.hooks.all(), (hook) => tellAll(world, hook, ends));
  return {
    taken: told.reduce((sum, { taken }) => sum + taken, 0),
    failing: told.filter(({ failed }) => failed).length,
  };
};

const tellAll = async (world: Telling, hook: Hook, ends: Instant) => {
  const until = after(world.clock.now(), -secondsToSettle);
  let [now, taken] = [hook, 0];
  for (;;) {
    const part = await world.changes.after(now.told, until);
    if (part.length === 0) return { taken, failed: false };
    const { took, why } = await tellSome(world, now, part);
    const { failing, toldAt: _before, ...rest } = now;
    const at = world.clock.now();
    const told = took.at(-1)?.placeSK;
    const next: Hook = {
      ...rest,
      ...(told === undefined ? { told: now.told, toldAt: now.toldAt } : { told, toldAt: at }),
      ...(why !== undefined && { failing: { since: failing?.since ?? at, why } }),
    };
    taken += took.length;
    if (!(await noted(world, next))) return { taken, failed: false };
    if (why !== undefined || at >= ends) return { taken, failed: why !== undefined };
    now = { ...next, version: next.version + 1 };
  }
};

/** Those that were taken, and why the next one was not. */
const tellSome = async (world: Telling, hook: Hook, part: readonly ListedChange[]) => {
  const ids = [...new Set(part.map(({ nominationId }) => nominationId))];
  const nominations = await world.nominations.findMany(ids);
  const took: ListedChange[] = [];
  for (const change of part) {
    const nomination = nominations.find(({ id }) => id === change.nominationId);
    const why =
      nomination &&
      (await world.callHook(hook, {
        id: `${change.nominationId}-${change.number}`,
        at: world.clock.now(),
        body: JSON.stringify(callOf(change, nomination)),
      }));
    if (why !== undefined) return { took, why };
    took.push(change);
  }
  return { took };
};

/** Whether it still wants to be told; somebody may have ended it meanwhile. */
const noted = async ({ hooks }: Telling, hook: Hook): Promise<boolean> => {
  try {
    await hooks.save(hook);
    return true;
  } catch (error) {
    if (error instanceof StaleWrite) return false;
    throw error;
  }
};

export const handler = step({
  name: "call-hooks",
  input: CallHooksInput,
  output: CallHooksOutput,
  run: inject(dependencies, callHooks),
});
