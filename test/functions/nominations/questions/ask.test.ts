// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sendReminders as remindAll } from "#functions/desk/actions/remind.ts";
import { askByReview } from "#functions/nominations/questions/ask-by-review.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { answerQuestionsByLink } from "#functions/tracking/questions/answer-by-link.handler.ts";
import { handleQuestionsPage } from "#functions/tracking/questions/handle-questions-page.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aReviewRequest, aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { loseRace, withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
});
afterEach(() => deps.close());

const deskSeat = sampleRegistry.roles.find(({ role }) => role === "desk")!;
const question = "Doanh thu là 3 tỷ hay 3,5 tỷ?";
const ask = async (fields?: Readonly<Record<string, string>>) =>
  parsePage(await askByReview(deps, aReviewRequest(deps.tokens("lan")[0] ?? "", fields)));
const answer = async (fields?: Readonly<Record<string, string>>) =>
  parsePage(
    await answerQuestionsByLink(
      deps,
      linkRequestBuilder("question")(deps.mailedTokens("question", "hoa").at(-1) ?? "", fields),
    ),
  );
const showPageAs = async (who: string) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id: anId("n", 1) } })));

describe("a question to the unit", () => {
  it("is asked and answered through links, without moving the nomination", async () => {
    const before = await deps.nomination(1);
    await ask({ question });
    await ask({ question });
    expect(deps.mailedTokens("question", "hoa")).toHaveLength(1);
    expect((await showPageAs("hoa")).statuses.join()).toContain("Có câu hỏi chờ đơn vị trả lời");
    expect((await answer()).text).toContain(question);

    await answer({ to: "1", "answer-1": "3,5 tỷ." });
    expect((await answer({ to: "1", "answer-1": "3,5 tỷ." })).status).toBe(303);
    const late = await answer({ to: "1", "answer-1": "3 tỷ." });
    expect([late.status, late.text]).toEqual([409, expect.stringMatching(/không được ghi.*3 tỷ\..*3,5 tỷ\./u)]);
    const notices = deps.mails.filter(({ kind }) => kind === "question-answered");
    expect(notices.map(({ to, text }) => [to.personId, text.includes("3,5 tỷ.")])).toEqual([["lan", true]]);
    for (const who of ["hoa", "lan", "desk"]) expect((await showPageAs(who)).text).toContain("3,5 tỷ.");
    const { state, holder, due, visit, dossierHash } = before;
    expect(await deps.nomination(1)).toMatchObject({ state, holder, due, visit, dossierHash });

    const token = deps.tokens("lan")[0] ?? "";
    expect(parsePage(await reviewDossier(deps, aReviewRequest(token))).text).toContain("3,5 tỷ.");
    await reviewDossier(deps, aReviewRequest(token, { answer: "approve" }));
    expect((await deps.stage(1)).answer).toEqual({ outcome: "advanced" });
  });

  it("has its answer kept from an asker who has left", async () => {
    await ask({ question });
    const roles = signedInAs("lan").seats.map((seat) => ({ ...seat, until: "2022-10-09" }));
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    expect((await answer({ to: "1", "answer-1": "3,5 tỷ." })).status).toBe(303);
    expect(deps.mails.map(({ kind }) => kind)).not.toContain("question-answered");
  });

  it("is answered to another province's reviewer with a link, because they hold the dossier", async () => {
    await ask({ question });
    const before = await deps.nomination(1);
    await deps.nominations.save({
      before,
      after: { ...before, allianceId: "lm-gia-lai" },
      events: [],
    });
    await answer({ to: "1", "answer-1": "3,5 tỷ." });
    const { text } = deps.mails.find(({ kind }) => kind === "question-answered")!;
    expect(text).toContain("3,5 tỷ.");
    expect(text).toContain(`/nominations/${before.id}`);
  });

  it("is resent with the desk's reminders until it is answered", async () => {
    const questionMails = () => deps.mails.filter(({ kind }) => kind === "question-asked");
    const remind = async () => remindAll(deps, [await deps.nomination(1)], deskSeat);
    await ask({ question });
    await remind();
    expect(questionMails().map(({ subject }) => subject.slice(0, 12))).toEqual(["Có câu hỏi v", "Nhắc: có câu"]);
    await answer({ to: "1", "answer-1": "3,5 tỷ." });
    await remind();
    expect(questionMails()).toHaveLength(2);
  });

  it("to an office is resent twice at most, because its third reminder is automatic", async () => {
    const email = "thue@kon-tum.example";
    await ask({ whom: "office", office: "Chi cục Thuế", email, question, until: "2022-10-28" });
    for (const day of [11, 12, 13]) {
      deps.setNow(`2022-10-${day}T03:00:00.000Z`);
      expect((await remindAll(deps, [await deps.nomination(1)], deskSeat)).count).toBe(1);
    }
    expect(deps.mails.filter(({ to }) => to.email === email)).toHaveLength(1 + 2);
  });

  it("must not be empty, and can be asked only by reviewers and the desk", async () => {
    expect((await ask({ question: " " })).alerts.join()).toContain("Ghi câu hỏi");
    const askAs = (who: string) =>
      handleQuestionsPage(
        deps,
        aSignedInRequest(signedInAs(who), {
          method: "POST",
          params: { id: anId("n", 1) },
          form: new URLSearchParams({ question }),
        }),
      );
    await expect(askAs("binh")).rejects.toMatchObject({ name: "NotFound" });
    expect((await askAs("desk")).status).toBe(303);
    expect(deps.mailedTokens("question", "hoa")).toHaveLength(1);
    expect((await answer({ to: "1", "answer-1": "" })).alerts.join()).toContain("Ghi câu trả lời");
    await expect(answer({ to: "7", "answer-7": "Không" })).rejects.toMatchObject({
      name: "NotFound",
    });
  });
});

describe.each([
  ["the unit", {}],
  ["an office", { whom: "office", office: "Chi cục Thuế", email: "thue@kon-tum.example", until: "2022-10-28" }],
])("a question to %s about a withdrawn dossier", (_whom, fields) => {
  const withdraw = async () => {
    const before = await deps.nomination(1);
    await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "withdrawn" }, events: [] });
  };
  const askAsDesk = async () => {
    const form = new URLSearchParams({ question, ...fields });
    const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params: { id: anId("n", 1) }, form });
    return parsePage(await handleQuestionsPage(deps, request));
  };
  const refusal = { status: 409, text: expect.stringMatching(/không hỏi thêm được.*3 tỷ hay 3,5 tỷ/u) as string };

  it("is refused with the reason and the typed question", async () => {
    await withdraw();
    expect(await withoutWrites(deps, askAsDesk)).toMatchObject(refusal);
  });

  it("is refused in the same words if the withdrawal comes at that moment", async () => {
    expect(await loseRace(deps, [deps.nominations, "save"], withdraw, askAsDesk)).toMatchObject(refusal);
  });
});
