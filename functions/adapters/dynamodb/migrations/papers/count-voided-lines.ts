import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { listGrantedEntries } from "#schemas/submissions/submission-answer.ts";
import { dynamoSubmissions } from "../../nominations/dynamo-submissions.ts";
import { submissionKey } from "../../nominations/submission-writes.ts";
import { entryKeys } from "../../registry/entry-keys.ts";
import type { MigrationContext } from "../to-format-2.ts";

const PaperRow = ProvinceSubmission.pick({ id: true, kind: true, entries: true });

/** Before format 21, only its lines' entries told how many of a paper's awards were refused or withdrawn. */
export async function countVoidedLines({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  const submissions = dynamoSubmissions(table);
  for await (const page of scanner.pages(PaperRow, { PK: "SUBMISSION#", SK: "SUBMISSION" })) {
    const granting = page.filter(({ kind }) => kind !== undefined);
    await mapInBatches(granting, async (paper) => {
      const grants = (await submissions.listAnswers(paper.id)).flatMap((answer) => listGrantedEntries(paper, answer));
      const entries = await table.getMany(
        EarlierAward.pick({ state: true, replacedBy: true }),
        grants.map(({ organisationId, id }) => entryKeys.earlierAward(organisationId, id)),
      );
      const voidedEntries = entries.filter((entry) => isVoided(entry) && entry.replacedBy === undefined).length;
      if (voidedEntries > 0)
        await table.write([{ at: submissionKey(paper.id), set: { voidedEntries }, when: "present" }]);
    });
  }
}
