// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { openReviewedFile } from "#functions/nominations/review/files/open-reviewed-file.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let number = 0;
let token = "";

const openReview = (fields?: Record<string, string>, linkToken = token) =>
  reviewDossier(deps, aReviewRequest(linkToken, fields));
const openFile = (file: string, linkToken = token) =>
  openReviewedFile(
    stubDeps({
      ...deps,
      files: { createViewUrl: ({ key }) => Promise.resolve(`https://store.example/${key}`) },
    }),
    aReviewRequest(linkToken, undefined, { file }),
  );
const titleOf = (body: string | Uint8Array) => parse(String(body)).querySelector("h1")?.textContent;
/** Sends two newer links, because the link in the previous email stays valid. */
const sendTwoNewerLinks = async () => {
  const lan = (await deps.registry.findPerson("lan"))!;
  for (const hour of ["04", "05"]) {
    deps.setNow(`2022-10-10T${hour}:00:00.000Z`);
    await sendDailyDigestNow(deps, lan, `again-${hour}-${number}`);
  }
};
const change = async (overrides: object) => {
  const before = await deps.nomination(number);
  await deps.nominations.save({ before, after: { ...before, ...overrides }, events: [] });
};

beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());
beforeEach(async () => {
  number += 1;
  deps.setNow("2022-10-10T03:00:00.000Z");
  await deps.nominate(number);
  token = deps.tokens("lan", number).at(-1)!;
});

describe("a review link that is no longer valid", () => {
  it.each<[string, () => Promise<unknown>, string]>([
    ["newer ones were sent", sendTwoNewerLinks, "Đã có thư mới thay thư này"],
    [
      "the dossier has a new version",
      () => change({ dossierVersion: 2, dossierHash: "f".repeat(64) }),
      "Hồ sơ đã có bản mới",
    ],
    ["a later stage has opened", () => change({ visit: 2 }), "Bước này đã kết thúc"],
    [
      "the stage was given to another seat and the link not voided yet",
      () => change({ holder: { role: "reviewer", organisationId: "lm-gia-lai" } }),
      "Việc này đã được giao cho người khác",
    ],
    [
      "the nomination was withdrawn",
      async () =>
        recordAnswerAndResume(deps, {
          nominationId: anId("n", number),
          visit: 1,
          move: { name: "withdraw" },
          actor: { kind: "system" },
        }),
      "Hồ sơ này đã được rút",
    ],
    [
      "its time has passed",
      () => {
        deps.setNow("2023-02-10T03:00:00.000Z");
        return Promise.resolve();
      },
      "Đường dẫn này đã hết hạn",
    ],
  ])("does nothing when %s, and gives the reason and a contact", async (_when, arrange, title) => {
    await arrange();
    const events = await deps.kinds(number);
    for (const reply of [await openReview(), await openReview({ answer: "approve" })]) {
      expect(reply.status).toBe(410);
      expect(titleOf(reply.body)).toBe(title);
      expect(String(reply.body)).toContain("Nguyễn Thị Sổ, LMHTXVN");
      expect(String(reply.body)).not.toContain("HTX Pô Kô");
    }
    expect(await deps.kinds(number)).toEqual(events);
    expect((await openFile(anId("f", number))).status).toBe(410);
  });

  it("discloses nothing to the former holder of the role", async () => {
    const isolated = await deskFixture();
    await isolated.nominate(number);
    const [former = ""] = isolated.tokens("lan", number);
    const role = (await isolated.registry.listSeatsByPerson("lan", "2022-10-10"))[0]!;
    const next = { id: "mai", name: "Y Mai", email: "mai@kontum.example" };
    await isolated.registry.handOverSeat(
      { ...role, until: "2022-10-09" },
      { ...role, personId: "mai", from: "2022-10-10" },
      next,
    );
    await recordAnswerAndResume(isolated, {
      nominationId: anId("n", number),
      visit: 1,
      move: { name: "reject", reason: "Bí mật", event: { kind: "rejected", facts: {} } },
      actor: { kind: "system" },
    });
    const reply = await reviewDossier(isolated, aReviewRequest(former));
    expect(titleOf(reply.body)).toBe("Ông/bà không còn giữ vai trò này");
    expect(String(reply.body)).not.toContain("Bí mật");
    await isolated.close();
  });

  it("still shows the reviewer's recorded answer after the dossier has changed", async () => {
    await openReview({ answer: "return", "why-minutes": "Thiếu chữ ký." });
    await deps.links.revoke(anId("n", number), "new-version");
    await change({ state: "in-stage", visit: 3, dossierHash: "f".repeat(64) });
    const { status, body } = await openReview();
    expect(status).toBe(200);
    expect(titleOf(body)).toContain("trả lại để bổ sung");
    expect(String(body)).toContain("Hồ sơ đã có bản mới");
  });

  it("triggers one email with a list link when it is a legacy single-dossier link", async () => {
    deps.setNow("2022-10-10T06:00:00.000Z");
    const before = deps.mails.length;
    for (const subject of [number, number + 1]) {
      const old = await deps.tokenOf({
        purpose: "review",
        subjectId: anId("n", subject),
        occasion: 1,
        personId: "lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
        email: "lan@kontum.example",
        dossierHash: "f".repeat(64),
        expires: "2022-10-31T03:00:00.000Z",
      });
      expect((await showPendingReviews(deps, aReviewRequest(old))).status).toBe(410);
    }
    expect(deps.mails.slice(before).map(({ to }) => to.personId)).toEqual(["lan"]);
    const [fresh = ""] = deps.mailedTokens("review", "lan").slice(-1);
    expect((await showPendingReviews(deps, aReviewRequest(fresh))).status).toBe(200);
  });

  it("is not found when the token is altered or was issued for another purpose", async () => {
    const other = token.startsWith("A") ? `B${token.slice(1)}` : `A${token.slice(1)}`;
    await expect(openReview(undefined, other)).rejects.toThrow(NotFound);
    const ballot = await deps.tokenOf({
      purpose: "ballot",
      subjectId: anId("n", number),
      occasion: 1,
      personId: "lan",
      role: "reviewer",
      organisationId: "lm-kon-tum",
      email: "lan@kontum.example",
      expires: "2023-10-10T03:00:00.000Z",
    });
    await expect(openReview({ answer: "approve" }, ballot)).rejects.toThrow(NotFound);
    expect((await deps.stage(number)).answer).toBeUndefined();
  });

  it("rejects an answer that races with a reassignment", async () => {
    const { nominations } = deps;
    // The stage changes hands after the page was checked and before the answer is written.
    let reassigned = false;
    const racing = {
      ...deps,
      nominations: {
        ...nominations,
        save: async (...change: Parameters<typeof nominations.save>) => {
          if (!reassigned) {
            reassigned = true;
            const before = await deps.nomination(number);
            const stage = await deps.stage(number);
            const holder = { role: "reviewer" as const, organisationId: "lm-gia-lai" };
            const after = { ...before, holder };
            await nominations.save({ before, after, events: [], stage: { ...stage, holder } });
          }
          return nominations.save(...change);
        },
      },
    };
    const reply = await reviewDossier(racing, aReviewRequest(token, { answer: "approve" }));
    expect(reply.status).toBe(410);
    expect(titleOf(reply.body)).toBe("Việc này đã được giao cho người khác");
    expect((await deps.stage(number)).answer).toBeUndefined();
  });
});

describe("a file of a reviewed dossier", () => {
  it("redirects to a presigned URL", async () => {
    expect(await openFile(anId("f", number))).toMatchObject({
      status: 303,
      headers: { location: expect.stringContaining(anId("f", number)) },
    });
  });

  it("is not found when it belongs to another dossier, or was uploaded after submission", async () => {
    await expect(openFile(anId("f", number + 100))).rejects.toThrow(NotFound);
    const before = await deps.nomination(number);
    const [first] = await deps.nominations.listFiles(before.id);
    const later = { ...first!, id: anId("f", 9000 + number) };
    await deps.nominations.save({ before, after: before, events: [], files: [later] });
    await expect(openFile(later.id)).rejects.toThrow(NotFound);
  });
});
