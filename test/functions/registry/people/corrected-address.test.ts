// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { loadWaits } from "#functions/work/stalls/load-waits.ts";
import { detectStall } from "#functions/work/stalls/stall.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aReviewRequest, aSeatRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { registryFormDriver } from "../registry-forms.ts";

describe("a chairman whose signing request bounced", () => {
  const [former, email] = ["chutich@vca.example", "ky@elsewhere.example"];
  let fixture: Awaited<ReturnType<typeof decisionFixture>>;
  /** The fixture with the real outbox. */
  let deps: typeof fixture;
  let outbox: RealOutbox;
  let nominationId: string;
  const requests = () => outbox.sent.filter(({ id }) => id.startsWith("sign-asked"));
  const approve = () =>
    answerProposal(deps, aSeatRequest(fixture.mailedTokens("seat", "council-1")[0] ?? "", { answer: "agreed" }));
  const findStall = async () => {
    const now = deps.clock.now();
    const nominations = await deps.nominations.findMany([nominationId]);
    const [wait] = await loadWaits(deps, nominations, { undelivered: deps.mailRecords.listUndelivered(now) });
    return detectStall(wait!, now)?.kind;
  };

  beforeEach(async () => {
    fixture = await decisionFixture();
    outbox = await startRealOutbox(fixture);
    deps = { ...fixture, ...outbox.ports };
    const nomination = await deps.nominate({ decisionId: anId("d", 2) });
    nominationId = nomination.id;
    await requestSignature(deps, { decisionId: (await deps.draft([nomination])).id, taskToken: "token" });
    await recordBounce(deps, { mailId: requests()[0]!.id });
    deps.setNow(addSeconds(deps.clock.now(), 60));
    await registryFormDriver(fixture).correct("admin", "chu-tich", { email });
  });
  afterEach(() => Promise.all([outbox.close(), fixture.close()]));

  it("gets one new request once the correction is approved, which ends the stall", async () => {
    expect([requests().length, await findStall()]).toEqual([1, "unreached"]);
    await approve();
    await approve();
    expect(requests().map(({ to }) => to)).toEqual([former, email]);
    expect(await findStall()).toBeUndefined();
  });

  it.each([
    [former, 0],
    [email, 1],
  ])("lists a bounce of the correction's notice to %s %i times", async (address, count) => {
    await approve();
    const notice = outbox.sent.find(({ id, to }) => id.startsWith("record-corrected") && to === address);
    await recordBounce(deps, { mailId: notice!.id });
    expect((await deps.mailRecords.listFailed()).items).toHaveLength(count);
  });
});

describe("an officer with a returned dossier", () => {
  let deps: Awaited<ReturnType<typeof deskFixture>>;
  beforeEach(async () => {
    deps = await deskFixture();
    await deps.nominate(1);
    const answer = { answer: "return", "why-minutes": "Thiếu chữ ký." };
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0] ?? "", answer));
    await awaitRevision(deps, { nominationId: anId("n", 1), current: 0, visit: 2, taskToken: "revise" });
  });
  afterEach(() => deps.close());

  it("is told of it at her corrected address", async () => {
    const email = "hoa@elsewhere.example";
    await registryFormDriver(deps).correct("admin", "hoa", { email });
    const lists = deps.mails.filter(({ kind, to }) => kind === "daily" && to.email === email);
    expect(lists.map(({ subject }) => subject)).toEqual([expect.stringContaining("Cần bổ sung hồ sơ")]);
  });
});
