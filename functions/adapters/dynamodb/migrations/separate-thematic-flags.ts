import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { markIfExtra } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Slug } from "#schemas/primitives.ts";
import { Season } from "#schemas/registry/registry.ts";
import { sharesYearPlaces } from "#schemas/rules/registry/cluster.rules.ts";
import { keys } from "../keys.ts";
import { dynamoSubmissions } from "../nominations/dynamo-submissions.ts";
import { entryKeys } from "../registry/entry-keys.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationContext } from "./to-format-2.ts";

const ClusterYearRow = z.object({ PK: z.string(), SK: z.string(), seasonIds: z.array(Slug) });

/** Before format 20, a flag of a province's thematic season counted as the year's, and took its bloc's place. */
export async function separateThematicFlags({
  table,
  scanner,
}: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  for await (const page of scanner.pages(EarlierAward, { PK: "ORG#", SK: "AWARD-ENTRY#" }))
    await mapInBatches(page, (entry) => markEntry(table, entry));

  for await (const page of scanner.pages(ClusterYearRow, { PK: "CLUSTER-YEAR#" }))
    await mapInBatches(page, (row) => freeYearPlaces(table, row));
}

async function markEntry(table: WorkTable, { id, organisationId, source, corrects }: EarlierAward): Promise<void> {
  const submissionId = (source ?? corrects)?.submissionId;
  const submission = submissionId === undefined ? undefined : await dynamoSubmissions(table).find(submissionId);
  const mark = markIfExtra(submission && (await table.get(Season, keys.season(submission.seasonId))));
  if (mark.isExtra) await table.write([{ at: entryKeys.earlierAward(organisationId, id), set: mark, when: "present" }]);
}

async function freeYearPlaces(table: WorkTable, { seasonIds, ...at }: z.infer<typeof ClusterYearRow>): Promise<void> {
  const seasons = await table.getMany(Season, seasonIds.map(keys.season));
  const kept = seasonIds.filter((id) => seasons.every((season) => season.id !== id || sharesYearPlaces(season)));
  if (kept.length < seasonIds.length) await table.write([{ at, set: { seasonIds: kept }, when: "present" }]);
}
