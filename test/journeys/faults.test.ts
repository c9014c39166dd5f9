import { expect, it } from "vitest";
import { runFaults, type InjectedFault } from "../../infra/local/faults/run-faults.ts";
import { createTempFolder } from "../local/host/test-host.ts";

it("loses and duplicates nothing while services fail and the host is killed", async () => {
  await using folder = await createTempFolder();
  const troubles: InjectedFault[] = [];
  const { faults } = await runFaults({
    folder: folder.path,
    times: 8,
    seed: 20_221_031,
    onFault: (trouble) => {
      troubles.push(trouble);
    },
  });
  expect(faults).toEqual([]);
  expect(troubles.length).toBeGreaterThanOrEqual(8);
  expect(troubles.map(({ what }) => what)).toContain("killed");
});
