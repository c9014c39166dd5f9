import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { StageRecord } from "#schemas/nominations/stage.ts";
import { AwardRow, signedAwardFields } from "../awards/dynamo-imported-awards.ts";
import { buildAppraisalKeys } from "../desk/task-keys.ts";
import { keys } from "../keys.ts";
import { indexLinks } from "./index-links.ts";
import { indexNominations, type MigrationContext } from "./to-format-2.ts";

/**
 * Adds the index keys by which a home page finds emailed links, answered appraisals, drafts and the votes that have
 * passed to the desk.
 */
export async function indexTasks(context: MigrationContext): Promise<void> {
  const { table, scanner } = context;
  await indexLinks(context);
  for await (const stages of scanner.pages(StageRecord, { PK: "NOMINATION#", SK: "STAGE#" })) {
    await mapInBatches(stages, async (stage) => {
      const set = buildAppraisalKeys(stage);
      const at = keys.stage(stage.nominationId, stage.visit);
      if (set) await table.write([{ at, set, when: "present" }]);
    });
  }
  await indexNominations(context);
}

/** Signs the awards that earlier formats loaded from a file, because unsigned ones are not public. */
export async function signImportedAwards(context: MigrationContext): Promise<void> {
  const { table, scanner, access, trustImportedAwards } = context;
  if (!trustImportedAwards) return;
  const isValid = await access.check();
  for await (const rows of scanner.pages(AwardRow, { PK: "ORG#", SK: "AWARD#" })) {
    const unsigned = rows.filter(
      (row) => !row.decidedHere && (row.signature === undefined || !isValid(signedAwardFields(row), row.signature)),
    );
    await mapInBatches(unsigned, async ({ PK, SK, ...award }) => {
      const signature = await access.sign(signedAwardFields(award));
      await table.write([{ at: { PK, SK }, set: { signature }, when: "present" }]);
    });
  }
}
