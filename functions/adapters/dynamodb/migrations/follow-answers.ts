import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import { listGrantedEntries, SubmissionAnswer } from "#schemas/submissions/submission-answer.ts";
import { dynamoEarlierAwards } from "../awards/dynamo-earlier-awards.ts";
import { keys } from "../keys.ts";
import { dynamoSubmissions } from "../nominations/dynamo-submissions.ts";
import type { MigrationContext } from "./to-format-2.ts";

/**
 * In format 5, answering one of an answer's awards changed nothing else. This puts the next waiting one in the queue,
 * and marks the nominations whose award was refused or withdrawn.
 */
export async function followAnswers({
  clock,
  table,
  scanner,
}: Pick<MigrationContext, "clock" | "scanner" | "table">): Promise<void> {
  const earlierAwards = dynamoEarlierAwards(table, clock);
  const follow = async (answer: SubmissionAnswer) => {
    const submission = await dynamoSubmissions(table).find(answer.submissionId);
    const grants = submission ? listGrantedEntries(submission, answer) : [];
    const entries = await earlierAwards.findMany(grants);
    const waiting = entries.filter(({ state }) => state === "waiting");
    const [next] = waiting;
    if (next?.source && !waiting.some(({ source }) => source?.isFirst))
      await earlierAwards.save({ ...next, source: { ...next.source, isFirst: true } });
    for (const { id: voidedGrantId } of entries.filter(isVoided)) {
      const nominationId = grants.find(({ id }) => id === voidedGrantId)?.nominationId;
      if (nominationId !== undefined)
        await table.write([{ at: keys.nomination(nominationId), set: { voidedGrantId }, when: "present" }]);
    }
  };
  for await (const page of scanner.pages(SubmissionAnswer, { PK: "SUBMISSION#", SK: "ANSWER#" }))
    await mapInBatches(page, (answer) => retryOnConflict(() => follow(answer)));
}
