import { buildPendingMailRecord } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { signedInAs } from "./sample-registry.ts";
import type { StoredFixture } from "./stored-fixture.ts";

/** Returns the text of a person's daily email, as if all the news that she was ever sent still waited for it. */
export async function readDailyEmail(deps: StoredFixture, personId: string): Promise<string> {
  const held = deps.mails
    .filter(({ to, mayWait }) => to.personId === personId && mayWait)
    .map((mail) => buildPendingMailRecord(mail, deps.clock.now()));
  const sent: Mail[] = [];
  const collect = (...mails: readonly Mail[]) => Promise.resolve(void sent.push(...mails));

  await sendDailyDigestNow(
    {
      ...deps,
      mailRecords: { ...deps.mailRecords, listHeldForDailyDigest: () => Promise.resolve(held) },
      mailer: { ...deps.mailer, send: collect, dropHeld: () => Promise.resolve() },
    },
    signedInAs(personId).person,
  );
  return sent.map(({ text }) => text.replaceAll(/\s+/gu, " ")).join();
}
