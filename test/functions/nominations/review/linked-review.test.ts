// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";
import { aReviewRequest, linkRequestBuilder } from "#test/support/a-request.ts";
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

  it("redirects to its review", async () => {
    const review = `/review/${token}/${await pathOf(2)}`;
    expect((await showPendingReviews(deps, request(token))).headers?.["location"]).toBe(review);
    expect((await reviewDossier(deps, aReviewRequest(`${token}/${await pathOf(2)}`))).status).toBe(200);
  });

  it.each([
    [approve, "advanced"],
    [{ answer: "return", "fix-text": "yes", "why-text": "Thiếu số liệu." }, "returned"],
    [{ answer: "reject", reason: "Không đủ tiêu chuẩn." }, "rejected"],
  ])("records %o and redirects to the recorded answer", async (fields, outcome) => {
    const review = `/review/${token}/${await pathOf(2)}`;
    const reply = await reviewDossier(deps, aReviewRequest(`${token}/${await pathOf(2)}`, fields));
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
      await reviewDossier(deps, aReviewRequest(`${token}/${await pathOf(2)}`, approve)),
    ];
    expect(replies.map(({ status }) => status)).toEqual([410, 410]);
    expect(await outcomes()).toEqual([undefined, undefined]);
  });
});
