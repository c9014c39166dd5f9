import type { Head } from "../../schemas/checkpoint.ts";
import { SealRecordsInput, SealRecordsOutput } from "../../schemas/steps.ts";
import * as providers from "../adapters/providers.ts";
import { type DepsFrom, inject } from "../platform/inject.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { sealHeads } from "../platform/seal-heads.ts";
import { step } from "../platform/step.ts";
import { boxName } from "./check-checkpoints.rules.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.checkpoints,
  providers.clock,
  providers.digester,
  providers.movedHeads,
  providers.sessions,
];

/**
 * Seals every chain that moved, and how many ballots lie in each open box: one that is taken out together
 * with its marker is missed in the count. Whose they are is not sealed, nor when each came.
 */
export const sealRecords = (world: DepsFrom<typeof dependencies>) => async (): Promise<void> => {
  const open = (await world.sessions.unfinished()).filter(({ state }) => state === "open");
  const boxes = await fewAtOnce(open, async ({ id, round }): Promise<Head[]> => {
    const cast = (await world.ballotBoxes.find(id, round))?.cast ?? 0;
    const name = boxName(id, round);
    return cast === 0 ? [] : [{ kind: "box", id: name, count: cast, head: world.digester(name) }];
  });
  await sealHeads(world)(boxes.flat());
};

export const handler = step({
  name: "seal-records",
  input: SealRecordsInput,
  output: SealRecordsOutput,
  run: inject(dependencies, sealRecords),
});
