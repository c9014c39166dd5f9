import * as providers from "#functions/adapters/providers.ts";
import { archiveDependencies } from "#functions/decisions/archive/archived-decisions.ts";
import { addOlderFileReceipts } from "#functions/decisions/keys/file-receipts.ts";
import { signReplacements } from "#functions/decisions/replace/replacement-steps.ts";
import { restoreLostAmendments } from "#functions/decisions/restored/lost-amendments.ts";
import { writeAuditCheckpoint } from "#functions/platform/audit-checkpoint.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { step } from "#functions/serving/step.ts";
import type { ChainHead } from "#schemas/audit/checkpoint.ts";
import { RestoreAmendmentsInput } from "#schemas/runtime/restore-file.ts";
import { ScheduledEvent, SealRecordsOutput } from "#schemas/runtime/steps.ts";
import { boxCheckpointId } from "./checks/check-checkpoints.rules.ts";
import { indexOlderDecisions } from "./index-older-decisions.ts";
import { recoverSignedPlaces } from "./recover-signed-places.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.checkpoints,
  providers.clock,
  providers.hasher,
  providers.pendingHeads,
  providers.sessions,
];

/**
 * Writes a signed checkpoint of every hash chain that changed and of the ballot count in each open box. The count
 * reveals a ballot removed together with its voter marker. Voter identities and casting times are not recorded.
 */
export async function checkpointRecords(deps: DepsFrom<typeof dependencies>): Promise<void> {
  const open = (await deps.sessions.listUnfinished()).filter(({ state }) => state === "open");
  const boxes = await mapInBatches(open, async ({ id, round }): Promise<ChainHead[]> => {
    const cast = (await deps.ballotBoxes.find(id, round))?.cast ?? 0;
    const name = boxCheckpointId(id, round);
    return cast === 0 ? [] : [{ kind: "box", id: name, count: cast, head: deps.hasher(name) }];
  });
  await writeAuditCheckpoint(deps, boxes.flat());
}

const indexDependencies = [...archiveDependencies, providers.decisions, providers.issued, providers.registry];

export const handler = step({
  name: "seal-records",
  input: ScheduledEvent,
  output: SealRecordsOutput,
  run: inject([...dependencies, ...indexDependencies, providers.nominations], async (deps, input: unknown) => {
    if (RestoreAmendmentsInput.safeParse(input).success) {
      await restoreLostAmendments(deps);
      return;
    }

    await checkpointRecords(deps);
    await signReplacements(deps);
    await indexOlderDecisions(deps);
    await recoverSignedPlaces(deps);
    await addOlderFileReceipts(deps);
    await restoreLostAmendments(deps);
  }),
});
