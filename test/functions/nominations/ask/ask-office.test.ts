import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { recordBounce } from "../../../../functions/desk/sweep/record-bounce.ts";
import { dynamoMailRecords } from "../../../../functions/adapters/dynamodb/dynamo-mail-records.ts";
import { dynamoWorkTable } from "../../../../functions/adapters/dynamodb/work-table.ts";
import { stillWanted } from "../../../../functions/desk/sweep/still-wanted.ts";
import { answerForOffice } from "../../../../functions/nominations/ask/answer-for-office.ts";
import { askByReview } from "../../../../functions/nominations/ask/ask-by-review.ts";
import { askOrAnswer } from "../../../../functions/nominations/ask/ask-or-answer.ts";
import { showNomination } from "../../../../functions/nominations/follow/show-nomination.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { product } from "../../../../infra/local/product.ts";
import { reviewVisit, visitBy, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1);
});
afterEach(() => world.close());

const dayAfter = (days: number) =>
  new Date(Date.parse(world.clock.now()) + days * 86_400_000).toISOString().slice(0, 10);
const taxOffice = { office: "Chi cục Thuế Đăk Hà", email: "vanthu@thue.example" };
const ask = async (fields: Readonly<Record<string, string>> = {}) => {
  const typed = { question: "Có nợ thuế không?", until: dayAfter(14), ...taxOffice, ...fields };
  const token = world.tokens("lan")[0] ?? "";
  return pageOf(await askByReview(world)(reviewVisit(token, { whom: "office", ...typed })));
};
const asked = () => world.mails.filter(({ kind }) => kind === "office-asked");
const answer = async (fields?: Readonly<Record<string, string>>, at = 0) => {
  const token = world.mailedTokens("office", asked()[at]?.to.personId ?? "")[0] ?? "";
  return pageOf(await answerForOffice(world)(visitByLink("office")(token, fields)));
};
const signer = { name: "Trần Văn Thuế", position: "Phó Chi cục trưởng" };
const looked = async (who: string) =>
  pageOf(await showNomination(world)(visitBy(signedIn(who), { params: { id: anId("n", 1) } })))
    .text;
const reviewed = async () =>
  pageOf(await reviewDossier(world)(reviewVisit(world.tokens("lan")[0] ?? ""))).text;

describe("a question to another office", () => {
  it("is asked once and answered once by links, while the clock of the review runs on", async () => {
    const before = await world.nomination(1);
    await ask();
    await ask();
    expect(asked().map(({ to }) => to.email)).toEqual([taxOffice.email]);
    expect(await reviewed()).toContain("Chưa trả lời, còn trong hạn");

    expect((await answer()).text).toContain("Có nợ thuế không?");
    expect((await answer({ verdict: "against", ...signer })).alerts.join()).toContain(
      "Ghi điều không tán thành",
    );
    await answer({ verdict: "against", what: "Còn nợ 35 triệu đồng.", ...signer });
    expect((await answer({ verdict: "clear", ...signer })).text).toContain("Còn nợ 35 triệu đồng.");
    for (const text of [await reviewed(), await looked("hoa"), await looked("desk")]) {
      expect(text).toContain("Còn nợ 35 triệu đồng.");
      expect(text).toContain("Trần Văn Thuế, Phó Chi cục trưởng, Chi cục Thuế Đăk Hà");
      expect(text).not.toContain("Không có gì phản đối");
      expect(text).not.toContain(taxOffice.email);
    }
    const told = world.mails.filter(({ kind }) => kind === "question-answered");
    expect(told.map(({ to }) => to.personId)).toEqual(["lan"]);
    const { state, holder, due, visit } = before;
    expect(await world.nomination(1)).toMatchObject({ state, holder, due, visit, against: 1 });
  });

  it("shows silence and lateness, and holds nothing up", async () => {
    await ask();
    await ask({ email: "khac@thue.example" });
    world.setNow(`${dayAfter(20)}T03:00:00.000Z`);
    expect(await looked("hoa")).toContain("Quá hạn, cơ quan chưa trả lời");
    await answer({ verdict: "unknown", ...signer }, 1);
    expect(await looked("hoa")).toContain("Trả lời sau hạn");
    await reviewDossier(world)(reviewVisit(world.tokens("lan")[0] ?? "", { answer: "approve" }));
    expect((await world.stage(1)).answer).toEqual({ outcome: "advanced" });
  });

  it("is remembered by a mail two working days before its day, which waits until then", async () => {
    await ask({ until: "2022-10-24" });
    await ask({ until: "2022-10-12", email: "khac@thue.example" });
    const mails = await dynamoMailRecords(dynamoWorkTable(product.tables.work)).about(anId("n", 1));
    const waiting = mails.filter(({ state }) => state === "pending").map((one) => one.waiting);
    const reminders = waiting.filter((one) => one?.notBefore !== undefined);
    expect(reminders).toMatchObject([
      { notBefore: "2022-10-20T01:00:00.000Z", to: { email: taxOffice.email } },
    ]);
    expect(await stillWanted(world)(reminders[0]!)).toBeDefined();
    await answer({ verdict: "clear", ...signer });
    expect(await stillWanted(world)(reminders[0]!)).toBeUndefined();
  });

  it("can be asked again where its mail came back, which is not silence", async () => {
    await ask();
    await recordBounce(world)({ mailId: asked()[0]?.id ?? "" });
    world.setNow(`${dayAfter(20)}T03:00:00.000Z`);
    expect(await reviewed()).toContain("Thư không tới được cơ quan này");
    await ask();
    await ask();
    expect(asked()).toHaveLength(2);
  });

  it("goes to nobody of the nominee's unit, nor to whoever asks, and needs a day to come", async () => {
    for (const email of ["hoa@poko.example", "HOA+thue@poko.example", "lan@kontum.example"])
      expect((await ask({ email })).alerts.join()).toContain("Xin hỏi một cơ quan khác");
    expect((await ask({ office: "HTX Pô Kô" })).alerts.join()).toContain("một cơ quan khác");
    for (const until of ["", "2022-13-01", dayAfter(-1), dayAfter(0), dayAfter(200)])
      expect((await ask({ until })).alerts.join()).toContain("Chọn một ngày sau hôm nay");
    expect((await ask({ email: "thue" })).alerts.join()).toContain("Ghi địa chỉ thư");
    expect(asked()).toEqual([]);
  });

  it("is for those who appraise to ask, and not for the unit to answer", async () => {
    const by = (who: string, form: Readonly<Record<string, string>>) =>
      askOrAnswer(world)(
        visitBy(signedIn(who), {
          method: "POST",
          params: { id: anId("n", 1) },
          form: new URLSearchParams(form),
        }),
      );
    const question = { whom: "office", question: "?", until: dayAfter(9), ...taxOffice };
    await expect(by("binh", question)).rejects.toMatchObject({ name: "NotFound" });
    expect((await by("hoa", question)).status).toBe(422);
    expect(asked()).toEqual([]);
    expect((await by("desk", question)).status).toBe(303);
    await expect(by("hoa", { to: "1", "answer-1": "Không." })).rejects.toThrow();
    expect((await answer()).text).not.toContain("Không.");
  });
});
