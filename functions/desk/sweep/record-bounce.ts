import { RecordBounceInput, RecordBounceOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { World } from "../../ports/deps.ts";

const dependencies = [providers.clock, providers.mailRecords, providers.nominations];

/** Notes on every nomination that a mail was about that it came back; each nomination once. */
export const recordBounce =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ mailId }: RecordBounceInput): Promise<RecordBounceOutput> => {
    const record = await world.mailRecords.bounced(mailId);
    if (!record) return { noted: 0 };
    let noted = 0;
    for (const nominationId of record.about) {
      const facts = { mail: record.id, kind: record.kind, person: record.personId };
      if (await note(world, nominationId, facts)) noted += 1;
    }
    return { noted };
  };

const note = (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  id: string,
  facts: Readonly<Record<"mail" | "kind" | "person", string>>,
): Promise<boolean> =>
  retryOnConflict(async () => {
    const before = await nominations.find(id);
    if (!before) return false;
    const events = await nominations.events(id);
    const known = events.some(
      ({ kind, facts: { mail } }) => kind === "mail-bounced" && mail === facts.mail,
    );
    if (known) return false;
    const at = clock.now();
    await nominations.save({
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
