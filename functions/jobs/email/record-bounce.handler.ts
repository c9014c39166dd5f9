import * as providers from "#functions/adapters/providers.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import { stallDependencies, recordStallsAtSeats } from "#functions/work/stalls/record-stalls.ts";
import { RecordBounceInput, RecordBounceOutput } from "#schemas/runtime/steps.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { classifyFeedback } from "./bounce.rules.ts";

const dependencies = [...stallDependencies, providers.webSessions];

/**
 * Records a bounce or complaint as an event on each nomination that it concerned, and as a stall of those that wait for
 * its recipient. Counts it against the network that caused the email. Idempotent.
 */
export async function recordBounce(
  deps: DepsFrom<typeof dependencies>,
  input: RecordBounceInput,
): Promise<RecordBounceOutput> {
  const feedback = classifyFeedback(input);
  if (feedback === "delivered") return { noted: 0 };
  const record = await deps.mailRecords.markBounced(
    input.mailId ?? input.mail?.tags.mail[0] ?? "",
    feedback === "rejected" ? undefined : feedback,
  );
  if (!record) return { noted: 0 };
  await deps.webSessions.noteBounce(record.id);
  let noted = 0;
  for (const nominationId of record.about) {
    const facts = { mail: record.id, kind: record.kind, person: record.personId };
    if (await addBounceEvent(deps, nominationId, facts)) noted += 1;
  }
  const today = toLocalDate(deps.clock.now());
  const seats = await deps.registry.listSeatsByPerson(record.personId, today);
  await recordStallsAtSeats(deps, seats, record);
  return { noted };
}

const addBounceEvent = (
  deps: Pick<Deps, "clock" | "nominations">,
  id: string,
  facts: Readonly<Record<"mail" | "kind" | "person", string>>,
): Promise<boolean> =>
  retryOnConflict(async () => {
    const before = await deps.nominations.find(id);
    if (!before) return false;
    const events = await deps.nominations.listEvents(id);
    const isRecorded = events.some(({ kind, facts: { mail } }) => kind === "mail-bounced" && mail === facts.mail);
    if (isRecorded) return false;
    const at = deps.clock.now();
    await saveEdit(deps, {
      before,
      after: { ...before, updatedAt: at },
      events: [{ kind: "mail-bounced", at, actor: { kind: "system" }, facts }],
    });
    return true;
  });

export const handler = step({
  name: "record-bounce",
  input: RecordBounceInput,
  output: RecordBounceOutput,
  run: inject(dependencies, recordBounce),
});
