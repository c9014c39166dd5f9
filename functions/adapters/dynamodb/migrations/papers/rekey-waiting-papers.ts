import { chooseFirstInLine } from "#schemas/earlier-awards/award-list.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { listGrantedEntries } from "#schemas/submissions/submission-answer.ts";
import { dynamoEarlierAwards } from "../../awards/dynamo-earlier-awards.ts";
import { dynamoSubmissions } from "../../nominations/dynamo-submissions.ts";
import type { MigrationContext } from "../to-format-2.ts";
import { scanWaitingAwards, writeQueueKeys } from "./key-waiting-awards.ts";

type Context = Pick<MigrationContext, "clock" | "scanner" | "table">;

/**
 * Before format 22, an outside collective's line waited for the desk, and a paper's first line stood for all of them,
 * even if it was the reviewer's own.
 */
export async function rekeyWaitingPapers(context: Context): Promise<void> {
  for await (const waiting of scanWaitingAwards(context.scanner)) {
    // The keys come first, because a new choice outdates the scanned entries, and saves their keys itself.
    await writeQueueKeys(context.table, waiting);
    for (const entry of waiting) await chooseFirstLineAgain(context, entry);
  }
}

async function chooseFirstLineAgain({ clock, table }: Context, { id, source }: EarlierAward): Promise<void> {
  if (!source?.isFirst) return;

  const submissions = dynamoSubmissions(table);
  const [submission, answer] = await Promise.all([
    submissions.find(source.submissionId),
    submissions.findAnswer(source.submissionId, source.answerId),
  ]);
  if (!submission || !answer) return;

  const earlierAwards = dynamoEarlierAwards(table, clock);
  const grants = listGrantedEntries(submission, answer);
  const waiting = (await earlierAwards.findMany(grants)).filter((line) => line.state === "waiting");
  const findWaiting = (lineId: string | undefined) => waiting.find((line) => line.id === lineId);
  const chosen = chooseFirstInLine(
    grants.filter((grant) => findWaiting(grant.id)),
    submission,
  );
  const [former, next] = [findWaiting(id), findWaiting(chosen?.id)];
  if (!former || !next || former === next) return;

  // In this order, an interruption leaves the paper in the lists of work.
  await earlierAwards.save({ ...next, source });
  await earlierAwards.save({ ...former, source: { ...source, isFirst: false } });
}
