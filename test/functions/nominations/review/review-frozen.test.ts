// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk, secretNote } from "#test/support/freezing.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let number = 0;
let token = "";
const answer = async (fields?: Parameters<typeof aReviewRequest>[1]) => {
  const reply = await reviewDossier(deps, aReviewRequest(token, fields));
  const page = parse(String(reply.body));
  return { ...reply, page, text: page.textContent.replaceAll(/\s+/g, " ") };
};
const freeze = () => freezeAsDesk(deps, anId("n", number));

const officer: PersonRole = {
  role: "officer" as const,
  organisationId: "htx-po-ko",
  personId: "hoa",
  from: "2020-01-01",
};

beforeAll(async () => {
  deps = await deskFixture();
});
afterAll(() => deps.close());
beforeEach(async () => {
  number += 1;
  // The desk's appraisal stage, which requires a score.
  await deps.nominate(number, { current: 1 });
  token = deps.tokens("desk", number).at(-1)!;
});

describe("a review of a frozen nomination", () => {
  it("shows the freeze without its reason, and offers only return and reject", async () => {
    await freeze();
    const { status, page, text } = await answer();
    expect(status).toBe(200);
    expect(text).toContain("Hồ sơ đang tạm dừng xét");
    expect(text).not.toContain(secretNote);
    const values = page.querySelectorAll("input[name=answer]").map((one) => one.getAttribute("value"));
    expect(values).toEqual(["return", "reject"]);
  });

  it("refuses an approval, shows the entered score, and records nothing", async () => {
    await freeze();
    const { status, text } = await answer({ answer: "approve", score: "91" });
    expect(status).toBe(409);
    expect(text).toContain("Chưa ghi ý kiến đồng ý");
    expect(text).toContain("Điểm ông/bà vừa nhập: 91");
    expect(await deps.kinds(number)).toEqual(["stage-opened", "frozen"]);
    expect((await deps.stage(number)).answer).toBeUndefined();
  });

  it("refuses an approval that reads before the freeze and writes after it", async () => {
    const { nominations } = deps;
    let frozen = false;
    const slow = {
      ...nominations,
      save: async (change: Parameters<typeof nominations.save>[0]) => {
        if (!frozen) {
          frozen = true;
          await freeze();
        }
        return nominations.save(change);
      },
    };
    const racingDeps = { ...deps, nominations: slow };
    const reply = await reviewDossier(racingDeps, aReviewRequest(token, { answer: "approve", score: "91" }));
    expect(reply.status).toBe(409);
    expect(String(reply.body)).toContain("91");
    expect(await deps.kinds(number)).toEqual(["stage-opened", "frozen"]);
  });

  it("can be withdrawn as usual", async () => {
    await freeze();
    const withdraw = () => withdrawDossier(deps, anId("n", number), officer);
    expect([(await withdraw()).outcome, (await withdraw()).outcome]).toEqual(["withdrawn", "already"]);
    expect(isFrozen(await deps.nomination(number))).toBe(false);
  });

  it("can be resubmitted after a return, and stays frozen", async () => {
    await freeze();
    await answer({ answer: "return", "fix-text": "yes", "why-text": "Thiếu số liệu." });
    const before = await deps.nomination(number);
    const { answer: _answer, ...stageRecord } = await deps.stage(number);
    await deps.nominations.save({
      before,
      after: { ...before, award: "MERIT_CHAIR", state: "returned", visit: 2 },
      events: [],
      files: getAward("MERIT_CHAIR").required.map((slot, index) =>
        anAcceptedFile(anId("n", number), slot, { id: anId("f", 500 + number * 10 + index) }),
      ),
      stage: { ...stageRecord, visit: 2, kind: "revision", version: 0 },
    });
    const { version: seenVersion } = await deps.nomination(number);
    const sent = await submitDossier(deps, {
      nominationId: anId("n", number),
      seenVersion,
      seat: officer,
    });
    expect(sent.outcome).toBe("submitted");
    expect(isFrozen(await deps.nomination(number))).toBe(true);
  });

  it.each([
    ["return", { "fix-text": "yes", "why-text": "Thiếu số liệu." }, "returned"],
    ["reject", { reason: "Kết luận thanh tra có vi phạm." }, "rejected"],
  ])("accepts a %s", async (choice, fields: Record<string, string>, kind) => {
    await freeze();
    expect((await answer({ answer: choice, ...fields })).status).toBe(303);
    expect((await deps.kinds(number)).at(-1)).toBe(kind);
  });
});
