// @module-tag premerge

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { openClockWithDowntimeLog } from "#infra/local/host/monitoring/downtime-log.ts";
import { startOperationWatch } from "#infra/local/host/monitoring/operation-watch.ts";
import { type Outage, WatchOperationInput } from "#schemas/runtime/operation.ts";
import { createTestFolder } from "../s3/test-store.ts";

const outage = { from: "2022-10-10T01:00:00.000Z", to: "2022-10-10T11:00:00.000Z" };
const answer = {
  sending: "live",
  isVotingPossible: true,
  hasOpenVote: false,
  extendedVotes: 0,
  silentVotes: 0,
  oldestUnsentMailSeconds: 0,
};

/** Opens the log at `bootTime`, and starts the watch after network time has arrived. Returns what the watch reports. */
async function startAfterPowerCut(bootTime: string, isClockTrusted = () => true): Promise<Outage[]> {
  const folder = await createTestFolder();
  writeSendingState(folder, "live");
  writeFileSync(join(folder, "downtime.json"), JSON.stringify({ seenAt: Date.parse(outage.from), unreported: [] }));
  const now = vi.spyOn(Date, "now").mockReturnValue(Date.parse(bootTime));
  const { clock, downtime } = openClockWithDowntimeLog(folder, undefined);
  now.mockReturnValue(Date.parse(outage.to));

  const reported: Outage[] = [];
  const watch = await startOperationWatch({
    folder,
    clock,
    downtime,
    isClockTrusted,
    hasOwnDatabase: true,
    refusesForms: () => false,
    onFatalError: (error) => expect.unreachable(String(error)),
    invoke: (_name, payload) => {
      reported.push(...WatchOperationInput.parse(JSON.parse(payload)).outages!);
      return Promise.resolve({ outcome: "answered", payload: JSON.stringify(answer) });
    },
  });
  onTestFinished(() => {
    watch.stop();
    now.mockRestore();
  });
  return reported;
}

it.each([outage.from, "2022-10-10T00:17:00.000Z", outage.to])(
  "reports the whole outage if the machine starts at %s",
  async (bootTime) => {
    expect(await startAfterPowerCut(bootTime)).toEqual([outage]);
  },
);

it("reports it only once the clock is trusted", async () => {
  let isTrusted = false;
  const reported = await startAfterPowerCut(outage.from, () => isTrusted);
  expect(reported).toEqual([]);

  isTrusted = true;
  await vi.waitUntil(() => reported.length > 0, { timeout: 60_000 });
  expect(reported).toEqual([outage]);
});
