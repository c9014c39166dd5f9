import { expect, it } from "vitest";
import { runFaults, type Trouble } from "../../infra/local/faults/run-faults.ts";
import { aFolder } from "../local/host/a-host.ts";

it("loses nothing and does nothing twice while services fail and the host is killed", async () => {
  await using folder = await aFolder();
  const troubles: Trouble[] = [];
  const { faults } = await runFaults({
    folder: folder.path,
    times: 8,
    seed: 20_221_031,
    tell: (trouble) => {
      troubles.push(trouble);
    },
  });
  expect(faults).toEqual([]);
  expect(troubles.length).toBeGreaterThanOrEqual(8);
  expect(troubles.map(({ what }) => what)).toContain("killed");
});
