import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import type { Reply } from "#infra/local/host/gateway/reply.ts";
import { ReusableSlot } from "#schemas/nominations/returned-paper.ts";
import { allRoutes, withoutTokens } from "./world/routes.ts";

export type Sighting = { readonly who: string | undefined; readonly path: string };
export type Reach = { readonly reached: string[]; readonly missed: string[] };

const waysBack = ["late refusal", "redraft", "replaced holder"] as const;

const maxSightings = 12;

const split = (names: readonly string[], isReached: (name: string) => boolean): Reach => ({
  reached: names.filter(isReached).sort(),
  missed: names.filter((name) => !isReached(name)).sort(),
});

/** Counts what a run has reached, and remembers where it saw links that it can follow later. */
export function createCoverage() {
  const successes = new Map<string, number>();
  const refusals = new Map<string, Set<number>>();
  const sightings = new Map<string, Sighting[]>();
  const work = new Set<string>();
  const disturbances = new Set<string>();
  const usedWays = new Set<string>();
  const reusedSlots = new Set<string>();
  const keysOf = (method: string) => allRoutes.filter((route) => route.method === method).map(({ key }) => key);
  return {
    countAnswer: (key: string, { status, headers }: Reply) => {
      const needsSignIn = headers["location"]?.startsWith("/sign-in?") && !key.includes("/sign-");
      if (status < 400 && !needsSignIn) successes.set(key, (successes.get(key) ?? 0) + 1);
      else refusals.set(key, (refusals.get(key) ?? new Set()).add(status));
    },
    successes: (key: string) => successes.get(key) ?? 0,
    noteWork: (kind: string) => work.add(kind),
    noteDisturbance: (name: string) => disturbances.add(name),
    noteWayBack: (name: (typeof waysBack)[number]) => usedWays.add(name),
    noteReuse: (slot: string) => reusedSlots.add(slot),
    noteSighting: (route: string, sighting: Sighting) => {
      if (withoutTokens(sighting.path) !== sighting.path) return;
      const others = (sightings.get(route) ?? []).filter(({ path }) => path !== sighting.path);
      sightings.set(route, [...others, sighting].slice(-maxSightings));
    },
    sightings: (route: string) => sightings.get(route) ?? [],
    summarise: (disturbanceNames: readonly string[]) => ({
      post: split(keysOf("POST"), (key) => successes.has(key)),
      get: split(keysOf("GET"), (key) => successes.has(key)),
      work: split(Object.keys(workLabels.vi), (kind) => work.has(kind)),
      disturbances: split(disturbanceNames, (name) => disturbances.has(name)),
      waysBack: split(waysBack, (name) => usedWays.has(name)),
      /** An officer mostly accepts the letter and minutes that a draft offers from another dossier. */
      reusedPapers: split(ReusableSlot.options, (slot) => reusedSlots.has(slot)),
      /** The statuses of the routes that only ever refused. */
      refused: Object.fromEntries(
        [...refusals].filter(([key]) => !successes.has(key)).map(([key, set]) => [key, [...set]]),
      ),
    }),
  };
}
