// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { answerLinkedReview } from "#functions/nominations/review/answer-linked-review.handler.ts";
import { redirectReviewedFile } from "#functions/nominations/review/files/redirect-reviewed-file.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";
import { aReviewRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  await deps.nominate(2);
});
afterEach(() => deps.close());

const request = linkRequestBuilder("review");
const approve = { answer: "approve" };
const newestToken = () => deps.mailedTokens("review", "lan").at(-1)!;
const pathOf = async (number: number) => buildReviewPath(await deps.nomination(number));
const outcomes = async () => [(await deps.stage(1)).answer?.outcome, (await deps.stage(2)).answer?.outcome];
const openFile = (token: string, number: number) =>
  redirectReviewedFile(deps, request(token, undefined, { file: anId("f", number) }));

describe("a link to one dossier, as the first release emailed it", () => {
  let token = "";
  beforeEach(async () => {
    const { id, visit, dossierHash, holder } = await deps.nomination(2);
    const { name, email } = (await deps.registry.findPerson("lan"))!;
    await deps.mailer.send({
      id: "review-asked-by-first-release",
      kind: "review-asked",
      to: { personId: "lan", name, email },
      subject: "Cần ý kiến",
      text: `${deps.publicUrl}/review/${linkTokenPlaceholder}`,
      html: "",
      about: [id],
      link: {
        ...holder!,
        purpose: "review",
        subjectId: id,
        occasion: visit,
        dossierHash,
        personId: "lan",
        email,
        expires: "2022-11-01T00:00:00.000Z",
      },
    });
    token = newestToken();
  });

  it("redirects to its review and its files", async () => {
    const review = `/review/${token}/${await pathOf(2)}`;
    expect((await showPendingReviews(deps, request(token))).headers?.["location"]).toBe(review);
    expect((await reviewDossier(deps, aReviewRequest(`${token}/${await pathOf(2)}`))).status).toBe(200);
    expect((await openFile(token, 2)).headers?.["location"]).toBe(`${review}/files/${anId("f", 2)}`);
  });

  it.each([
    [approve, "advanced"],
    [{ answer: "return", "fix-text": "yes", "why-text": "Thiếu số liệu." }, "returned"],
    [{ answer: "reject", reason: "Không đủ tiêu chuẩn." }, "rejected"],
  ])("records %o and redirects to the recorded answer", async (fields, outcome) => {
    const review = `/review/${token}/${await pathOf(2)}`;
    const reply = await answerLinkedReview(deps, request(token, fields));
    expect([reply.status, reply.headers?.["location"]]).toEqual([303, review]);
    expect(await outcomes()).toEqual([undefined, outcome]);
  });

  it("opens no other dossier of its reviewer", async () => {
    const reply = await reviewDossier(deps, aReviewRequest(`${token}/${await pathOf(1)}`, approve));
    expect(reply.status).toBe(410);
    expect(await outcomes()).toEqual([undefined, undefined]);
  });

  it("does nothing once it has expired", async () => {
    deps.setNow("2022-11-02T03:00:00.000Z");
    const replies = [
      await showPendingReviews(deps, request(token)),
      await openFile(token, 2),
      await answerLinkedReview(deps, request(token, approve)),
    ];
    expect(replies.map(({ status }) => status)).toEqual([410, 410, 410]);
    expect(await outcomes()).toEqual([undefined, undefined]);
  });
});

describe("an answer posted to the link of a reviewer's list", () => {
  it("applies to the one review that the email named, even when repeated", async () => {
    for (const status of [303, 200]) {
      expect((await answerLinkedReview(deps, request(newestToken(), approve))).status).toBe(status);
      expect(await outcomes()).toEqual(["advanced", undefined]);
    }
  });

  it("is refused when the email named several, whose files are still found", async () => {
    await sendDailyDigestNow(deps, (await deps.registry.findPerson("lan"))!, "again");
    const token = newestToken();
    const reply = await answerLinkedReview(deps, request(token, approve));
    expect(reply.status).toBe(409);
    expect(reply.body).toContain("Chưa ghi ý kiến");
    expect(await outcomes()).toEqual([undefined, undefined]);
    expect((await openFile(token, 2)).headers?.["location"]).toContain(await pathOf(2));
    await expect(openFile(token, 3)).rejects.toThrow(NotFound);
  });
});
