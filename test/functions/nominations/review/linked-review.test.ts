import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { NotFound } from "../../../../functions/platform/pure/errors.ts";
import { answerLinkedReview } from "../../../../functions/nominations/review/answer-linked-review.ts";
import { redirectReviewedFile } from "../../../../functions/nominations/review/redirect-reviewed-file.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { tellNow } from "../../../../functions/nominations/tell-today.ts";
import { showWaiting } from "../../../../functions/nominations/waiting/show-waiting.ts";
import { placeOfReview } from "../../../../functions/nominations/waiting/waiting.rules.ts";
import { linkPlace } from "../../../../schemas/mail.ts";
import { reviewVisit, visitByLink } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1);
  await world.nominate(2);
});
afterEach(() => world.close());

const request = visitByLink("review");
const approve = { answer: "approve" };
const newestToken = () => world.mailedTokens("review", "lan").at(-1)!;
const pathOf = async (number: number) => placeOfReview(await world.nomination(number));
const outcomes = async () => [
  (await world.stage(1)).answer?.outcome,
  (await world.stage(2)).answer?.outcome,
];
const openFile = (token: string, number: number) =>
  redirectReviewedFile(world)(request(token, undefined, { file: anId("f", number) }));

describe("a link to one dossier, as the first release emailed it", () => {
  let token = "";
  beforeEach(async () => {
    const { id, visit, dossierHash, holder } = await world.nomination(2);
    const { name, email } = (await world.registry.person("lan"))!;
    await world.mailer.send({
      id: "review-asked-by-first-release",
      kind: "review-asked",
      to: { personId: "lan", name, email },
      subject: "Cần ý kiến",
      text: `${world.publicUrl}/review/${linkPlace}`,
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
    expect((await showWaiting(world)(request(token))).headers?.["location"]).toBe(review);
    expect((await reviewDossier(world)(reviewVisit(`${token}/${await pathOf(2)}`))).status).toBe(
      200,
    );
    expect((await openFile(token, 2)).headers?.["location"]).toBe(
      `${review}/files/${anId("f", 2)}`,
    );
  });

  it.each([
    [approve, "advanced"],
    [{ answer: "return", "fix-text": "yes", "why-text": "Thiếu số liệu." }, "returned"],
    [{ answer: "reject", reason: "Không đủ tiêu chuẩn." }, "rejected"],
  ])("records %o and leads to that answer", async (fields, outcome) => {
    const review = `/review/${token}/${await pathOf(2)}`;
    const reply = await answerLinkedReview(world)(request(token, fields));
    expect([reply.status, reply.headers?.["location"]]).toEqual([303, review]);
    expect(await outcomes()).toEqual([undefined, outcome]);
  });

  it("opens no other dossier of its reviewer", async () => {
    const reply = await reviewDossier(world)(reviewVisit(`${token}/${await pathOf(1)}`, approve));
    expect(reply.status).toBe(410);
    expect(await outcomes()).toEqual([undefined, undefined]);
  });

  it("does nothing once it has expired", async () => {
    world.setNow("2022-11-02T03:00:00.000Z");
    const replies = [
      await showWaiting(world)(request(token)),
      await openFile(token, 2),
      await answerLinkedReview(world)(request(token, approve)),
    ];
    expect(replies.map(({ status }) => status)).toEqual([410, 410, 410]);
    expect(await outcomes()).toEqual([undefined, undefined]);
  });
});

describe("an answer posted to the link of a reviewer's list", () => {
  it("counts for the one review that the email named, however often it is repeated", async () => {
    for (const status of [303, 200]) {
      expect((await answerLinkedReview(world)(request(newestToken(), approve))).status).toBe(
        status,
      );
      expect(await outcomes()).toEqual(["advanced", undefined]);
    }
  });

  it("is refused when the email named several, whose files are still found", async () => {
    await tellNow(world)((await world.registry.person("lan"))!, "again");
    const token = newestToken();
    const reply = await answerLinkedReview(world)(request(token, approve));
    expect(reply.status).toBe(409);
    expect(reply.body).toContain("Chưa ghi ý kiến");
    expect(await outcomes()).toEqual([undefined, undefined]);
    expect((await openFile(token, 2)).headers?.["location"]).toContain(await pathOf(2));
    await expect(openFile(token, 3)).rejects.toThrow(NotFound);
  });
});
