import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Decision } from "../../schemas/decision.ts";
import type { Session } from "../../schemas/session.ts";
import type { Check } from "../../schemas/verification.ts";
import { signingSeat } from "../decisions/ask-signer.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { decides } from "../../schemas/rules/seat-log.rules.ts";
import type { World } from "../ports/deps.ts";
import { checkCountedBy, checkRegulations } from "./check-regulations.rules.ts";
import { checkSeats, checkSigner, type SeatLog } from "./check-seats.rules.ts";
import { readable } from "./read-records.ts";

/** Proves from its log who holds the seats that decide, and by which rules votes are counted. */
export const verifySeats =
  (world: Pick<World, "clock" | "digester" | "registry" | "seatChanges">) =>
  async (): Promise<readonly Check[]> => {
    const today = dayOf(world.clock.now());
    const log = await readLog(world);
    const holders = await world.registry.holdersAt(nationalAllianceId, today);
    const held = holders
      .filter(({ role }) => decides(role.role))
      .map(({ person, role }) => ({ ...role, email: person.email }));
    const regulations = await world.registry.regulations();
    return [
      ...checkSeats(log, held, today, world.digester),
      checkRegulations(regulations, log.events),
    ];
  };

/** Proves that the rules entered by hand by which sessions were counted had been agreed to. */
export const verifyCountedBy =
  (world: Pick<World, "seatChanges">) =>
  async (sessions: readonly Session[]): Promise<readonly Check[]> => {
    const regulations = sessions.flatMap((session) => session.regulations ?? []);
    if (regulations.length === 0) return [];
    const read = await readable("the log of roles", () => readLog(world));
    return read.outcome === "read"
      ? [checkCountedBy(regulations, read.found.events)]
      : [{ checked: "Rules of votes entered by hand.", differences: [read.why] }];
  };

/** Proves that whoever signed a decision might. */
export const verifySeatOfSigner =
  (world: Pick<World, "seatChanges">) =>
  async (decision: Decision): Promise<readonly Check[]> => {
    const read = await readable("the log of roles", () => readLog(world));
    return read.outcome === "read"
      ? checkSigner(decision, read.found, signingSeat)
      : [{ checked: "Signer.", differences: [read.why] }];
  };

const readLog = async ({ seatChanges }: Pick<World, "seatChanges">): Promise<SeatLog> => {
  const end = await seatChanges.end();
  const events = await seatChanges.log();
  // Somebody wrote in between: what was read is of two moments.
  const same = (await seatChanges.end()).version === end.version;
  return same ? { end, events } : readLog({ seatChanges });
};
