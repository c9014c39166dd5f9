import { rankStall } from "../../../../schemas/nominations/stage.ts";
import { isProvincial } from "../../../../schemas/rules/provincial.rules.ts";
import { seatKey } from "../../../../schemas/work/obligation.ts";
import { isSigningWork } from "../../../decisions/external/signing-work.rules.ts";
import type { DeskRow, StalledRow } from "../desk.rules.ts";

/** Stalled nominations that share a reason and a holder, longest stalled first. */
export type StallGroup = readonly [StalledRow, ...StalledRow[]];

/** Groups the stalled rows, most severe first. A nomination that occurs twice is listed once. */
export const groupStalledRows = (rows: readonly DeskRow[]): readonly StallGroup[] => {
  const stalled = [...new Map(rows.map((row) => [row.nomination.id, row])).values()]
    .flatMap(({ stall, ...row }) => (stall ? [{ ...row, stall }] : []))
    .toSorted(({ stall: a }, { stall: b }) => rankStall(a.kind) - rankStall(b.kind) || a.since.localeCompare(b.since));
  return [...Map.groupBy(stalled, groupKey).values()].flatMap(([first, ...others]) =>
    first ? [[first, ...others] as const] : [],
  );
};

/** One button must help a whole group, so it also shares its stage and its vote or decision. */
function groupKey({ nomination, wait: { work, seat }, stall: { kind, why, names } }: StalledRow): string {
  const { route, current, seasonId, clusterId, wait } = nomination;
  const task =
    work?.kind === "review"
      ? []
      : [seasonId, work?.group && clusterId, (work?.kind === "sign" || isSigningWork(work)) && work?.subject.id];
  return JSON.stringify([
    kind,
    why,
    names,
    seat && seatKey(seat),
    route[current]?.name,
    task,
    wait?.passedOn?.to,
    work?.blockedBy,
    isProvincial(nomination),
  ]);
}
