import { expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { sendDailyDigestsForHeldMails } from "#functions/work/digest/send-daily-digest.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { anId } from "#test/support/a-session.ts";
import { play } from "../season-events.ts";

const newsFor = (personId: string): Mail => ({
  id: `news-for-${personId}`,
  kind: "earlier-award-answered",
  to: { personId, name: personId, email: `${personId}@mau.example` },
  subject: "Đã xác nhận",
  text: "Xem tại trang của bản khai.",
  html: "<p>Xem tại trang của bản khai.</p>",
  about: [],
  mayWait: true,
});

type Fixture = Awaited<ReturnType<typeof homeFixture>>;

const hold = (deps: Fixture, news: readonly Mail[]) =>
  dynamoWorkTable(localConfig.tables.work).write(buildOutboxWrites(news, deps.clock.now()));

/** Returns the ids of the held emails that were dropped. */
async function sendDailyDigests(deps: Fixture): Promise<string[]> {
  const dropped: MailRecord[] = [];
  const dropHeld = (held: readonly MailRecord[]) => Promise.resolve(void dropped.push(...held));
  const mailRecords = dynamoMailRecords(dynamoWorkTable(localConfig.tables.work));
  await sendDailyDigestsForHeldMails({ ...deps, mailer: { ...deps.mailer, dropHeld }, mailRecords }, () => false);
  return dropped.map(({ id }) => id).sort();
}

it("sends no held news to somebody whose last seat has ended meanwhile", async ({ onTestFinished }) => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  deps.setNow("2022-10-11T01:00:00.000Z");
  await hold(deps, ["lan", "hoa", "deputy-without-account"].map(newsFor));
  await play(deps, { act: "leave", personId: "lan" }, 1);

  expect(await sendDailyDigests(deps)).toEqual(["news-for-lan"]);
  expect(deps.mails.map(({ to }) => to.personId).sort()).toEqual(["deputy-without-account", "hoa"]);
});

it("leaves out the held news whose page none of a person's present seats can open", async ({ onTestFinished }) => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  await deps.waitAt(1, "appraisal");
  await deps.waitAt(2, "appraisal", { ownerId: "htx-former" });
  await deps.waitAt(3, "council-vote", { award: "MERIT_CHAIR" });
  await deps.startVote(1, "council");
  deps.setNow("2022-10-11T01:00:00.000Z");
  const paths = {
    "own-dossier": `/nominations/${anId("n", 1)}`,
    "public-page": "/receipts",
    "former-awardees": `/decisions/${anId("d", 1)}/awardees.xlsx`,
    "former-dossier": `/nominations/${anId("n", 2)}`,
    "former-entry": `/earlier-awards/${anId("e", 1)}`,
    "former-register": `/awards?decision=${anId("d", 1)}`,
    "former-session": `/sessions/${anId("s", 1)}`,
  };
  await hold(
    deps,
    Object.entries(paths).map(([id, path]) => ({
      ...newsFor("hoa"),
      id,
      text: `Kính gửi,\n\n${deps.publicUrl}${path}`,
      ...(id === "former-register" && { result: { outcome: "awarded" as const, nominationIds: [anId("n", 2)] } }),
    })),
  );

  expect(await sendDailyDigests(deps)).toEqual([
    "former-awardees",
    "former-dossier",
    "former-entry",
    "former-register",
    "former-session",
  ]);
  const { text } = deps.mails.find(({ kind, to }) => kind === "daily" && to.personId === "hoa")!;
  expect(Object.values(paths).filter((path) => text.includes(path))).toEqual([paths["own-dossier"], "/receipts"]);
});

it("sends a reviewer no held news of another province's entry, or of the desk", async ({ onTestFinished }) => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  await deps.enterEarlierAward(1);
  deps.setNow("2022-10-11T01:00:00.000Z");
  const linking = (personId: string, path: string) => ({ ...newsFor(personId), text: `${deps.publicUrl}${path}` });
  await hold(deps, [
    ...["hoa", "lan", "binh"].map((personId) => linking(personId, `/earlier-awards/${anId("e", 1)}`)),
    { ...linking("lan", "/desk"), id: "former-desk" },
  ]);
  expect(await sendDailyDigests(deps)).toEqual(["former-desk", "news-for-binh"]);
});
