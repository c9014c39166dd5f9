import { seatRules } from "../../../../schemas/catalogue/seat-rules.ts";
import type { Instant } from "../../../../schemas/primitives.ts";
import type { RegistryFile } from "../../../../schemas/registry-file.ts";
import { Person, PersonRole } from "../../../../schemas/registry.ts";
import { type NewSeatEvent, SeatEvent, SeatLogEnd } from "../../../../schemas/seat-change.ts";
import { lookAnew } from "../../../platform/once.ts";
import { canonical, chained, chainStart } from "../../../../schemas/values/audit-chain.ts";
import { retryOnConflict } from "../../../platform/retry-on-conflict.ts";
import {
  decides,
  type HeldSeat,
  seatsInLog,
  writeSeats,
} from "../../../../schemas/rules/seat-log.rules.ts";
import type { Precondition } from "../../../ports/seat-log.ts";
import { moved } from "../dynamo-moved-heads.ts";
import { digest, keys } from "../keys.ts";
import { listOfRole, Seats } from "./registry-writes.ts";
import { writeSheetOn } from "./sheet-parts.ts";
import type { Write } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** The events of the log of seats, oldest first. */
export const seatEvents = (table: WorkTable): Promise<SeatEvent[]> =>
  table.all(SeatEvent, { partition: keys.seatLogEnd().PK, prefix: "EVENT#" });

/** The end of the log of seats; before its first event that of an empty one. */
export const seatLogEnd = async (table: WorkTable): Promise<SeatLogEnd> =>
  (await table.get(SeatLogEnd, keys.seatLogEnd())) ?? { version: 0, chainHead: chainStart };

/**
 * Writes something about seats together with the event that tells of it, or neither. Seats change one
 * after the other: whoever comes second reads again, and throws when it cannot be done any more.
 */
export const writeLogged = async (
  table: WorkTable,
  change: () => Promise<{
    readonly event: NewSeatEvent;
    readonly writes: readonly Write[];
    /** A list that counts by this event, and is written afterwards. */
    readonly sheet?: string;
  }>,
  precondition?: Precondition,
): Promise<void> => {
  // Set just before the write. If the log has not moved since, the conflict lies in the change itself.
  let logVersion: number | undefined;
  const hasLogMoved = async (): Promise<boolean> =>
    logVersion !== undefined && (await seatLogEnd(table)).version !== logVersion;
  await retryOnConflict(
    async () => {
      logVersion = undefined;
      const end = await seatLogEnd(table);
      if (end.sheet !== undefined) await writeSheetOn(table, end.sheet);
      if (precondition) {
        // Cached rows may be older than the end of the log, on which the write is conditional.
        lookAnew();
        await precondition();
      }
      const { event, writes, sheet } = await change();
      const first = end.version === 0 ? [await beginning(table, event.at)] : [];
      const events = chained(
        { eventCount: end.version, chainHead: end.chainHead },
        [...first, event],
        digest,
      );
      const last = events.at(-1);
      logVersion = end.version;
      await table.write([
        {
          put: { ...keys.seatLogEnd(), version: last?.number, chainHead: last?.hash, sheet },
          when: end.version === 0 ? "absent" : { version: end.version },
        },
        ...events.map((one): Write => ({
          put: { ...keys.seatEvent(one.number), ...one },
          when: "absent",
        })),
        ...(last
          ? [moved({ kind: "seats", id: "seats", count: last.number, head: last.hash })]
          : []),
        ...writes,
      ]);
    },
    { maxAttempts: 20, shouldRetry: hasLogMoved },
  );
};

/** What the log of a system begins with that had seats before it had a log. */
export const beginning = async (table: WorkTable, at: Instant): Promise<NewSeatEvent> => {
  const roles = await Promise.all(
    seatRules.deciding.map((role) => table.all(PersonRole, listOfRole(role))),
  );
  const seats = writeSeats(await withAddresses(table, roles.flat(), []));
  return { kind: "begun", at, actor: { kind: "system" }, facts: { seats } };
};

/** Deciding seats with the addresses of who holds them; `people` are about to be written. */
const withAddresses = async (
  table: WorkTable,
  roles: readonly PersonRole[],
  people: readonly Person[],
): Promise<HeldSeat[]> => {
  const others = roles
    .map(({ personId }) => personId)
    .filter((id) => !people.some((one) => one.id === id));
  const known = await table.getMany(Person, [...new Set(others)].map(keys.person));
  const all = [...people, ...known];
  return roles.flatMap((role) => {
    const email = all.find(({ id }) => id === role.personId)?.email;
    return email === undefined ? [] : [{ ...role, email }];
  });
};

/** The deciding seats that the log names whose holders get another address. */
export const readdressed = async (
  table: WorkTable,
  people: readonly Person[],
): Promise<HeldSeat[]> => {
  const ids = [...new Set(people.map(({ id }) => id))];
  const seats = (await table.getMany(Seats, ids.map(keys.seatsOf))).flat();
  // The log tells of tens of thousands of officers, too.
  if (!seats.some(({ role }) => decides(role))) return [];
  return seatsInLog(await seatEvents(table)).flatMap((seat) => {
    const email = people.find(({ id }) => id === seat.personId)?.email;
    return email === undefined || email === seat.email ? [] : [{ ...seat, email }];
  });
};

/**
 * The event of a registry file that is loaded: the deciding seats that it fills, and those whose holders
 * get another address. Nothing when the same file was the last that was loaded.
 */
export const loadingOf = async (
  table: WorkTable,
  { roles, people }: Pick<RegistryFile, "roles" | "people">,
  at: Instant,
): Promise<NewSeatEvent | undefined> => {
  if (roles.length + people.length === 0) return undefined;
  const file = digest(canonical({ roles, people }));
  const events = await seatEvents(table);
  if (events.findLast(({ kind }) => kind === "loaded")?.facts["file"] === file) return undefined;
  const filled = roles.filter(({ role }) => decides(role));
  const moved = await readdressed(table, people);
  const seats = writeSeats([...moved, ...(await withAddresses(table, filled, people))]);
  return {
    kind: "loaded",
    at,
    actor: { kind: "system" },
    facts: { file, roles: String(roles.length), people: String(people.length), seats },
  };
};
