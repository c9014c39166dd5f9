// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { refreshQueuedMail } from "#functions/jobs/email/refresh-queued-mail.ts";
import { answerForOffice } from "#functions/nominations/questions/answer-for-office.handler.ts";
import { askByReview } from "#functions/nominations/questions/ask-by-review.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { handleQuestionsPage } from "#functions/tracking/questions/handle-questions-page.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { aReviewRequest, aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
});
afterEach(() => deps.close());

const dayAfter = (days: number) =>
  new Date(Date.parse(deps.clock.now()) + days * 86_400_000).toISOString().slice(0, 10);
const taxOffice = { office: "Chi cục Thuế Đăk Hà", email: "vanthu@thue.example" };
const ask = async (fields: Readonly<Record<string, string>> = {}) => {
  const formInput = { question: "Có nợ thuế không?", until: dayAfter(14), ...taxOffice, ...fields };
  const token = deps.tokens("lan")[0] ?? "";
  return parsePage(await askByReview(deps, aReviewRequest(token, { whom: "office", ...formInput })));
};
const officeMails = () => deps.mails.filter(({ kind }) => kind === "office-asked");
const answer = async (fields?: Readonly<Record<string, string>>, index = 0) => {
  const token = deps.mailedTokens("office", officeMails()[index]?.to.personId ?? "")[0] ?? "";
  return parsePage(await answerForOffice(deps, linkRequestBuilder("office")(token, fields)));
};
const signer = { name: "Trần Văn Thuế", position: "Phó Chi cục trưởng" };
const nominationText = async (who: string) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id: anId("n", 1) } }))).text;
const reviewText = async () => parsePage(await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0] ?? ""))).text;

describe("a question to another office", () => {
  it("is asked once and answered once through links, without pausing the review deadline", async () => {
    const before = await deps.nomination(1);
    await ask();
    await ask();
    expect(officeMails().map(({ to }) => to.email)).toEqual([taxOffice.email]);
    expect(await reviewText()).toContain("Chưa trả lời, còn trong hạn");

    expect((await answer()).text).toContain("Có nợ thuế không?");
    expect((await answer({ verdict: "against", ...signer })).alerts.join()).toContain("Ghi nội dung không thống nhất");
    await answer({ verdict: "against", what: "Còn nợ 35 triệu đồng.", ...signer });
    expect((await answer({ verdict: "clear", ...signer })).text).toMatch(/không được ghi.*Còn nợ 35 triệu đồng\./u);
    for (const text of [await reviewText(), await nominationText("hoa"), await nominationText("desk")]) {
      expect(text).toContain("Còn nợ 35 triệu đồng.");
      expect(text).toContain("Trần Văn Thuế, Phó Chi cục trưởng, Chi cục Thuế Đăk Hà");
      expect(text).not.toContain("Thống nhất");
      expect(text).not.toContain(taxOffice.email);
    }
    const notices = deps.mails.filter(({ kind }) => kind === "question-answered");
    expect(notices.map(({ to }) => to.personId)).toEqual(["lan"]);
    const { state, holder, due, visit } = before;
    expect(await deps.nomination(1)).toMatchObject({ state, holder, due, visit, against: 1 });
  });

  it("shows missing and late answers, and does not block the review", async () => {
    await ask();
    await ask({ email: "khac@thue.example" });
    deps.setNow(`${dayAfter(20)}T03:00:00.000Z`);
    expect(await nominationText("hoa")).toContain("Quá hạn, cơ quan chưa trả lời");
    await answer({ verdict: "unknown", ...signer }, 1);
    expect(await nominationText("hoa")).toContain("Trả lời sau hạn");
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0] ?? "", { answer: "approve" }));
    expect((await deps.stage(1)).answer).toEqual({ outcome: "advanced" });
  });

  it("queues a reminder for two working days before the deadline, and drops it once answered", async () => {
    await ask({ until: "2022-10-24" });
    await ask({ until: "2022-10-12", email: "khac@thue.example" });
    const mails = await dynamoMailRecords(dynamoWorkTable(localConfig.tables.work)).listBySubject(anId("n", 1));
    const waiting = mails.filter(({ state }) => state === "pending").map((one) => one.waiting);
    const reminders = waiting.filter((one) => one?.notBefore !== undefined);
    expect(reminders).toMatchObject([{ notBefore: "2022-10-20T01:00:00.000Z", to: { email: taxOffice.email } }]);
    expect(await refreshQueuedMail(deps, reminders[0]!)).toBeDefined();
    await answer({ verdict: "clear", ...signer });
    expect(await refreshQueuedMail(deps, reminders[0]!)).toBeUndefined();
  });

  it("can be asked again after a bounce, which is not shown as a missing answer", async () => {
    await ask();
    await recordBounce(deps, { mailId: officeMails()[0]?.id ?? "" });
    deps.setNow(`${dayAfter(20)}T03:00:00.000Z`);
    expect(await reviewText()).toContain("Thư không tới được cơ quan này");
    await ask();
    await ask();
    expect(officeMails()).toHaveLength(2);
  });

  it("cannot go to the nominee's unit or the asker, and needs a future deadline", async () => {
    for (const email of ["hoa@poko.example", "HOA+thue@poko.example", "lan@kontum.example"])
      expect((await ask({ email })).alerts.join()).toContain("Xin hỏi một cơ quan khác");
    expect((await ask({ office: "HTX Pô Kô" })).alerts.join()).toContain("một cơ quan khác");
    for (const until of ["", dayAfter(-1), dayAfter(0), dayAfter(200)])
      expect((await ask({ until })).alerts.join()).toContain("Chọn một ngày sau hôm nay");
    expect((await ask({ until: "2022-13-01" })).alerts.join()).toContain("một ngày có thật");
    expect((await ask({ email: "thue" })).alerts.join()).toContain("Ghi địa chỉ thư");
    expect(officeMails()).toEqual([]);
  });

  it("can be asked only by reviewers and the desk, and cannot be answered by the unit", async () => {
    const postAs = (who: string, form: Readonly<Record<string, string>>) =>
      handleQuestionsPage(
        deps,
        aSignedInRequest(signedInAs(who), {
          method: "POST",
          params: { id: anId("n", 1) },
          form: new URLSearchParams(form),
        }),
      );
    const question = { whom: "office", question: "?", until: dayAfter(9), ...taxOffice };
    await expect(postAs("binh", question)).rejects.toMatchObject({ name: "NotFound" });
    expect((await postAs("hoa", question)).status).toBe(422);
    expect(officeMails()).toEqual([]);
    expect((await postAs("desk", question)).status).toBe(303);
    await expect(postAs("hoa", { to: "1", "answer-1": "Không." })).rejects.toMatchObject({
      name: "NotFound",
    });
    expect((await answer()).text).not.toContain("Không.");
  });
});
