import { expect, it } from "vitest";
import { dynamoMailRecords } from "../../../../functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildOutboxWrites } from "../../../../functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { sendDigestsForHeldMails } from "../../../../functions/work/digest/send-digest.ts";
import { localConfig } from "../../../../infra/local/host/local-config.ts";
import type { Mail, MailRecord } from "../../../../schemas/messaging/mail.ts";
import { homeFixture } from "../home/home-fixture.ts";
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

it("sends no held news to somebody whose last seat has ended meanwhile", async ({ onTestFinished }) => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  deps.setNow("2022-10-11T01:00:00.000Z");
  const news = ["lan", "hoa", "deputy-without-account"].map(newsFor);
  const table = dynamoWorkTable(localConfig.tables.work);
  await table.write(buildOutboxWrites(news, deps.clock.now()));
  await play(deps, { act: "leave", personId: "lan" }, 1);

  const dropped: MailRecord[] = [];
  const dropHeld = (held: readonly MailRecord[]) => Promise.resolve(void dropped.push(...held));
  await sendDigestsForHeldMails(
    { ...deps, mailer: { ...deps.mailer, dropHeld }, mailRecords: dynamoMailRecords(table) },
    () => false,
  );
  expect(deps.mails.map(({ to }) => to.personId).sort()).toEqual(["deputy-without-account", "hoa"]);
  expect(dropped.map(({ id }) => id)).toEqual(["news-for-lan"]);
});
