import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { remind as remindAll } from "../../../../functions/desk/remind.ts";
import { answerByLink } from "../../../../functions/nominations/ask/answer-by-link.ts";
import { askByReview } from "../../../../functions/nominations/ask/ask-by-review.ts";
import { askOrAnswer } from "../../../../functions/nominations/ask/ask-or-answer.ts";
import { showNomination } from "../../../../functions/nominations/follow/show-nomination.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewVisit, visitBy, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { pageOf } from "../../../support/page-reader.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1);
});
afterEach(() => world.close());

const deskSeat = invented.roles.find(({ role }) => role === "desk")!;
const question = "Doanh thu là 3 tỷ hay 3,5 tỷ?";
const ask = async (fields?: Readonly<Record<string, string>>) =>
  pageOf(await askByReview(world)(reviewVisit(world.tokens("lan")[0] ?? "", fields)));
const answer = async (fields?: Readonly<Record<string, string>>) =>
  pageOf(
    await answerByLink(world)(
      visitByLink("question")(world.mailedTokens("question", "hoa").at(-1) ?? "", fields),
    ),
  );
const looked = async (who: string) =>
  pageOf(await showNomination(world)(visitBy(signedIn(who), { params: { id: anId("n", 1) } })));

describe("a question to the unit", () => {
  it("is asked and answered by links, while the nomination stays where it is", async () => {
    const before = await world.nomination(1);
    await ask({ question });
    await ask({ question });
    expect(world.mailedTokens("question", "hoa")).toHaveLength(1);
    expect((await looked("hoa")).statuses.join()).toContain("Có câu hỏi chờ đơn vị trả lời");
    expect((await answer()).text).toContain(question);

    await answer({ to: "1", "answer-1": "3,5 tỷ." });
    await answer({ to: "1", "answer-1": "3 tỷ." });
    const told = world.mails.filter(({ kind }) => kind === "question-answered");
    expect(told.map(({ to, text }) => [to.personId, text.includes("3,5 tỷ.")])).toEqual([
      ["lan", true],
    ]);
    for (const who of ["hoa", "lan", "desk"]) expect((await looked(who)).text).toContain("3,5 tỷ.");
    const { state, holder, due, visit, dossierHash } = before;
    expect(await world.nomination(1)).toMatchObject({ state, holder, due, visit, dossierHash });

    const token = world.tokens("lan")[0] ?? "";
    expect(pageOf(await reviewDossier(world)(reviewVisit(token))).text).toContain("3,5 tỷ.");
    await reviewDossier(world)(reviewVisit(token, { answer: "approve" }));
    expect((await world.stage(1)).answer).toEqual({ outcome: "advanced" });
  });

  it("is asked again when the desk reminds of the nomination, until it is answered", async () => {
    const asked = () => world.mails.filter(({ kind }) => kind === "question-asked");
    const remind = async () => remindAll(world)([await world.nomination(1)], deskSeat);
    await ask({ question });
    await remind();
    expect(asked().map(({ subject }) => subject.slice(0, 12))).toEqual([
      "Có câu hỏi v",
      "Nhắc: có câu",
    ]);
    await answer({ to: "1", "answer-1": "3,5 tỷ." });
    await remind();
    expect(asked()).toHaveLength(2);
  });

  it("has to say something, and is for those who appraise", async () => {
    expect((await ask({ question: " " })).alerts.join()).toContain("Ghi câu hỏi");
    const by = (who: string) =>
      askOrAnswer(world)(
        visitBy(signedIn(who), {
          method: "POST",
          params: { id: anId("n", 1) },
          form: new URLSearchParams({ question }),
        }),
      );
    await expect(by("binh")).rejects.toMatchObject({ name: "NotFound" });
    expect((await by("desk")).status).toBe(303);
    expect(world.mailedTokens("question", "hoa")).toHaveLength(1);
    expect((await answer({ to: "1", "answer-1": "" })).alerts.join()).toContain("Ghi câu trả lời");
    await expect(answer({ to: "7", "answer-7": "Không" })).rejects.toThrow();
  });
});
