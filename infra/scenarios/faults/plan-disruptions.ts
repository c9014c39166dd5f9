import { kindName, type PlannedDisruption, type DisruptionKind } from "./disruption.ts";
import { hostKilled, hostDisruptions } from "./disruptions/host-disruptions.ts";
import { mailDisruptions } from "./disruptions/mail-disruptions.ts";
import { mailingDisruptions } from "./disruptions/mailing-disruptions.ts";
import { restoreDisruptions } from "./disruptions/restore-disruptions.ts";
import { serviceDisruptions } from "./disruptions/service-disruptions.ts";
import { readScript } from "./scenes.ts";
import { createSeededRandom } from "./seeded-random.ts";

const disruptionKinds = [
  ...serviceDisruptions,
  ...mailDisruptions,
  ...mailingDisruptions,
  ...hostDisruptions,
  ...restoreDisruptions,
];

export const kindNames: readonly string[] = disruptionKinds.map(kindName);

export function getKind(name: string): DisruptionKind {
  const kind = disruptionKinds.find((one) => kindName(one) === name);
  if (!kind) throw new Error(`"${name}" is no kind of disruption; use ${kindNames.join(", ")}`);
  return kind;
}

/** A kill can hit any write, so a round has several. */
const killsPerRound = 3;
const maxDisruptionsPerSeason = 20;

/** In one scene the last member votes forty minutes before the deadline, and faults take time. */
const maxFaultsPerScene = 3;

type PlanOptions = {
  readonly times: number;
  readonly seed: number;
  /** Defaults to every kind. */
  readonly kinds?: readonly string[] | undefined;
};

/**
 * Plans `times` disruptions, as one list per season. Each round plays every kind in a random order. No season spans two
 * rounds, because a bad day can happen to a season only once.
 */
export async function planDisruptions(options: PlanOptions): Promise<PlannedDisruption[][]> {
  const { times, seed, kinds } = options;
  const random = createSeededRandom(Math.abs(seed));
  const { times: sceneTimes } = await readScript();
  const round = kinds
    ? [...new Set(kinds)].map(getKind)
    : [...disruptionKinds, ...Array.from({ length: killsPerRound - 1 }, () => hostKilled)];
  const seasonSize = Math.ceil(round.length / Math.ceil(round.length / maxDisruptionsPerSeason));
  const seasons: PlannedDisruption[][] = [];
  for (let remaining = times; remaining > 0; remaining -= round.length) {
    const shuffled = round
      .map((kind) => ({ kind, order: random() }))
      .toSorted((a, b) => a.order - b.order)
      .map(({ kind }) => kind)
      .slice(0, remaining);
    while (shuffled.length > 0) seasons.push(placeInScenes(shuffled.splice(0, seasonSize), sceneTimes, random));
  }
  return seasons;
}

function placeInScenes(
  kinds: readonly DisruptionKind[],
  sceneTimes: readonly string[],
  random: () => number,
): PlannedDisruption[] {
  const fitting = ({ fitsScene = () => true }: DisruptionKind) => sceneTimes.filter(fitsScene);
  const enclosed = kinds.filter(({ timing }) => timing === "around").flatMap(fitting);
  const faultScenes: string[] = [];
  const hasRoom = (at: string) =>
    !enclosed.includes(at) && faultScenes.filter((one) => one === at).length < maxFaultsPerScene;
  return kinds.map((kind, id) => {
    const withRoom = kind.timing === "during" ? fitting(kind).filter(hasRoom) : [];
    const candidates = withRoom.length > 0 ? withRoom : fitting(kind);
    const scene = candidates[Math.floor(random() * candidates.length)];
    if (scene === undefined) throw new Error(`The season has no scene for ${kindName(kind)}`);
    if (kind.timing === "during") faultScenes.push(scene);
    const seconds = kind.duration?.(random()) ?? 0;
    return { id, kind: kindName(kind), scene, seconds, afterRequests: Math.floor(400 ** random()) };
  });
}
