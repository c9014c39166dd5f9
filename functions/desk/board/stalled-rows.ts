import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Stall } from "../../../schemas/stage.ts";
import type { World } from "../../ports/deps.ts";
import { rowsOf } from "../desk-rows.ts";
import type { DeskRow } from "../desk.rules.ts";
import { seenAs, type StalledRow } from "../stall.rules.ts";

/** Rows of the list, each with why it does not move. */
export const withStalls =
  ({ stalls }: Pick<World, "stalls">) =>
  async (
    nominations: readonly ListedNomination[],
    asked: Promise<readonly DeskRow[]>,
  ): Promise<DeskRow[]> => {
    const [found, rows] = await Promise.all([stalls.of(nominations.map(({ id }) => id)), asked]);
    return rows.map((row) => {
      const own = found.find(({ nominationId }) => nominationId === row.nomination.id);
      return { ...row, stall: own && isAsSeen(own, row.nomination) ? own : undefined };
    });
  };

/** Whether nothing was done about a nomination since it was seen not to move. */
const isAsSeen = ({ kind, seen }: Stall, nomination: ListedNomination): boolean =>
  nomination.state !== "closed" && seenAs(kind, nomination) === seen;

/** Nominations that did not move when they were looked at, without those of which something was done since. */
export const stalledRows =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (stalls: readonly Stall[]): Promise<readonly StalledRow[]> => {
    const found = await world.nominations.findMany(stalls.map(({ nominationId }) => nominationId));
    const byId = new Map(found.map((one) => [one.id, one]));
    const stand = stalls.filter((stall) => {
      const nomination = byId.get(stall.nominationId);
      return nomination && isAsSeen(stall, nomination);
    });
    const standing = stand.flatMap(({ nominationId }) => byId.get(nominationId) ?? []);
    const rows = await rowsOf(world, standing, new Map(), world.clock.now());
    return stand.flatMap((stall, at) => {
      const row = rows[at];
      return row ? [{ ...row, stall }] : [];
    });
  };
