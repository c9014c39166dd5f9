import { byId, type Chooser } from "../../chooser.ts";
import type { Move } from "../../moves/step.ts";
import type { World } from "../../world/world.ts";
import { listWaiting, type Waiting } from "../waiting.ts";
import { ofPapers } from "./of-papers.ts";
import { ofPeople } from "./of-people.ts";
import { ofRecords } from "./of-records.ts";
import { ofRegistry } from "./of-registry.ts";
import { ofSeasons } from "./of-seasons.ts";
import { aimAt } from "./target.ts";

const disturbances = { ...ofRecords, ...ofPeople, ...ofRegistry, ...ofPapers, ...ofSeasons };
export const disturbanceNames = Object.keys(disturbances);

/** One answer creates many earlier awards, which would otherwise take most episodes. */
const maxRecordsPerKind = 6;

/** How many disturbances each rare record gets before anything else is likely to happen to it. */
const firstDisturbances: Partial<Record<Waiting["kind"], number>> = {
  draft: 2,
  nomination: 1,
  meeting: 5,
  session: 3,
  decision: 3,
  submission: 1,
  "earlier award": 2,
};

/** Plays the first disturbance that applies to a record. It prefers those that `scope` has met least. */
function disturb(world: World, chooser: Chooser, scope: string, records: Waiting[]): Move[] {
  const { aimed } = world;
  const aims = records.map((waiting) => aimAt(world, chooser, waiting));
  const ordered = chooser.order(
    "disturbance",
    Object.entries(disturbances),
    ([name]) => name,
    ([name, [weight]]) => weight / (1 + (aimed.get(`${scope} ${name}`) ?? 0)) ** 2,
  );
  for (const [name, [, plan]] of ordered)
    for (const aim of aims) {
      const moves = plan(aim);
      if (!moves) continue;
      const { id, kind } = aim.waiting;
      for (const key of [id, scope, `${kind} ${name}`, `run ${name}`]) aimed.set(key, (aimed.get(key) ?? 0) + 1);
      return moves.map((move, index) => (index === 0 ? { ...move, disturbance: name } : move));
    }
  return [];
}

/** Each kind of record has the same share, or the many nominations would crowd out the rest. */
export function planDisturbance(world: World, chooser: Chooser): Move[] {
  const all = listWaiting(world).filter(({ kind }) => kind !== "proposal");
  const shareOf = ({ kind }: Waiting) => 1 / all.filter((one) => one.kind === kind).length;
  return disturb(world, chooser, "run", chooser.order("record", all, byId, shareOf));
}

/** A meeting record or a paper waits only a few episodes, so a drawn disturbance would seldom meet it. */
export function planFirstDisturbance(world: World, chooser: Chooser): Move[] {
  const fresh = listWaiting(world).filter(
    ({ id, kind }) =>
      (world.aimed.get(id) ?? 0) < (firstDisturbances[kind] ?? 0) &&
      (world.aimed.get(kind) ?? 0) < maxRecordsPerKind * firstDisturbances[kind]!,
  );
  const waiting = chooser.pick("fresh", fresh, byId, ({ kind }) => firstDisturbances[kind]! ** 2);
  return waiting ? disturb(world, chooser, waiting.kind, [waiting]) : [];
}
