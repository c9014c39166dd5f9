import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Stall } from "../../../schemas/stage.ts";
import type { Deps } from "../../ports/deps.ts";
import { buildDeskRows } from "../desk-rows.ts";
import type { DeskRow } from "../desk.rules.ts";
import { stallFingerprint, type StalledRow } from "../stall.rules.ts";

/** Adds each nomination's recorded stall to its desk row, unless the stall is out of date. */
export const attachStalls =
  ({ stalls }: Pick<Deps, "stalls">) =>
  async (
    nominations: readonly ListedNomination[],
    pendingRows: Promise<readonly DeskRow[]>,
  ): Promise<DeskRow[]> => {
    const [found, rows] = await Promise.all([
      stalls.findMany(nominations.map(({ id }) => id)),
      pendingRows,
    ]);
    return rows.map((row) => {
      const stall = found.find(({ nominationId }) => nominationId === row.nomination.id);
      return { ...row, stall: stall && isStallCurrent(stall, row.nomination) ? stall : undefined };
    });
  };

/** Returns whether the nomination is unchanged since the stall was recorded. */
const isStallCurrent = ({ kind, seen }: Stall, nomination: ListedNomination): boolean =>
  nomination.state !== "closed" && stallFingerprint(kind, nomination) === seen;

/** Builds desk rows for recorded stalls, omitting nominations that have changed since. */
export const loadStalledRows =
  (deps: Pick<Deps, "clock" | "nominations" | "registry">) =>
  async (stalls: readonly Stall[]): Promise<readonly StalledRow[]> => {
    const found = await deps.nominations.findMany(stalls.map(({ nominationId }) => nominationId));
    const byId = new Map(found.map((nomination) => [nomination.id, nomination]));
    const currentStalls = stalls.filter((stall) => {
      const nomination = byId.get(stall.nominationId);
      return nomination && isStallCurrent(stall, nomination);
    });
    const stalledNominations = currentStalls.flatMap(
      ({ nominationId }) => byId.get(nominationId) ?? [],
    );
    const rows = await buildDeskRows(deps, stalledNominations, new Map(), deps.clock.now());
    return currentStalls.flatMap((stall, index) => {
      const row = rows[index];
      return row ? [{ ...row, stall }] : [];
    });
  };
