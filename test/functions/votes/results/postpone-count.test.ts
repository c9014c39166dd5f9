import { expect, it } from "vitest";
import { mustCountWait } from "#functions/votes/results/postpone-count.ts";
import type { BallotBox } from "#schemas/ballots/ballot-box.ts";
import type { OperationStatus } from "#schemas/runtime/operation.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aSession } from "#test/support/a-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const session = aSession();
const lineDown = { isHeld: false, unreachableSince: session.opensAt };
const copy = { isHeld: true };
const sixtyDays = 60 * 86_400;

type Case = {
  readonly status: Partial<OperationStatus>;
  readonly box?: Partial<BallotBox>;
  readonly secondsLate?: number;
  readonly isClosedEarly?: boolean;
};

function mustWait({ status, box, secondsLate = 0, isClosedEarly = false }: Case): Promise<boolean> {
  const deps = stubDeps({
    ballotBoxes: { find: () => Promise.resolve({ state: "open", members: 5, cast: 4, ...box } as BallotBox) },
    clock: { now: () => addSeconds(session.closesAt, secondsLate) },
    operation: { load: () => Promise.resolve(status as OperationStatus) },
  });
  return mustCountWait(deps, {
    ...session,
    ...(isClosedEarly && { closedEarly: { round: session.round } }),
  } as Session);
}

it.each<[string, Case]>([
  ["the line is down", { status: lineDown }],
  ["the line has been down for almost 60 days", { status: lineDown, secondsLate: sixtyDays - 1 }],
  ["it is a copy, however late", { status: copy, secondsLate: 10 * sixtyDays }],
  ["it is a copy in which the vote was closed early", { status: copy, isClosedEarly: true }],
])("a count waits if %s", async (_why, facts) => {
  expect(await mustWait(facts)).toBe(true);
});

it.each<[string, Case]>([
  ["voters can reach the system", { status: { isHeld: false } }],
  ["everybody has voted", { status: lineDown, box: { cast: 5 } }],
  ["a copy has every ballot", { status: copy, box: { cast: 5 } }],
  ["the vote was cancelled", { status: lineDown, box: { state: "cancelled" } }],
  ["the vote was closed early", { status: lineDown, isClosedEarly: true }],
  ["the line has been down for 60 days", { status: lineDown, secondsLate: sixtyDays }],
])("a count does not wait if %s", async (_why, facts) => {
  expect(await mustWait(facts)).toBe(false);
});
