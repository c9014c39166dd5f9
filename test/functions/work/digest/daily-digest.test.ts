// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { aReviewRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const withNominee = (number: number) => ({
  nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" } as const,
});
const nominate = async (...numbers: readonly number[]) => {
  for (const number of numbers) await deps.nominate(number, withNominee(number));
};
const mails = (personId = "lan") => deps.mails.filter(({ to }) => to.personId === personId);
const lastMailText = () => mails().at(-1)?.text.replaceAll(/\s+/g, " ") ?? "";
const sweepAt = async (moment: string) => {
  deps.setNow(moment);
  await sweepDeadlines(deps);
};
const openList = async (query = "") => {
  const token = deps.mailedTokens("review", "lan").at(-1) ?? "";
  const request = linkRequestBuilder("review")(token);
  return parsePage(await showPendingReviews(deps, { ...request, query: new URLSearchParams(query) }));
};
const listedNominees = async () =>
  (await openList()).links.flatMap(({ text }) => (text.startsWith("HTX Số") ? [text] : []));
const approve = async (number: number) => {
  const reviewPath = deps.tokens("lan", number).at(-1) ?? "";
  const { headers } = await reviewDossier(deps, aReviewRequest(reviewPath, { answer: "approve" }));
  return headers?.["location"] ?? "";
};

describe("the daily digest", () => {
  it("is sent once, with the first dossier, and its link also lists later ones", async () => {
    await nominate(1, 2, 3);
    expect(mails()).toHaveLength(1);
    expect(await listedNominees()).toEqual(["HTX Số 1", "HTX Số 2", "HTX Số 3"]);
    await sweepAt("2022-10-10T08:00:00.000Z");
    expect(mails()).toHaveLength(1);
  });

  it("reports new dossiers the next morning, and is skipped on days without news", async () => {
    await nominate(1);
    deps.setNow("2022-10-10T04:00:00.000Z");
    await nominate(2);
    await sweepAt("2022-10-11T00:00:00.000Z");
    expect(mails()).toHaveLength(2);
    expect(lastMailText()).toContain("HTX Số 2 Mới");
    expect(lastMailText()).not.toContain("HTX Số 1 Mới");
    await sweepAt("2022-10-12T00:00:00.000Z");
    expect(mails()).toHaveLength(2);
    await sweepAt("2022-10-14T00:00:00.000Z");
    expect(mails()).toHaveLength(3);
    // The workflow's extension does not change the deadline that the digest shows.
    deps.setNow("2022-10-17T17:00:01.000Z");
    await escalateStage(deps, { nominationId: anId("n", 1), visit: 1 });
    await sweepAt("2022-10-18T00:00:00.000Z");
    expect(lastMailText()).toMatch(/QUÁ HẠN - HTX Số 1[^-]*, hạn 17\/10\/2022/u);
    expect((await openList()).text).toMatch(/hạn 17\/10\/2022 · Mã hồ sơ 22-0001\s*Quá hạn/u);
  });

  it("opens at the dossier that its subject names, until that is answered", async () => {
    await nominate(1);
    deps.setNow("2022-10-10T04:00:00.000Z");
    await nominate(2);
    await sweepAt("2022-10-11T00:00:00.000Z");
    expect(mails().at(-1)?.subject).toContain("HTX Số 2");

    const query = /\/review\/[\w-]+\?(\S+)/u.exec(lastMailText())?.[1];
    expect((await openList(query)).text).toMatch(/Hồ sơ nêu trong thư\s*HTX Số 2/u);
    await approve(2);
    expect((await openList(query)).headings).not.toContain("Hồ sơ nêu trong thư");
  });

  it.each([
    ["at night", "2022-10-10T13:00:00.000Z", "2022-10-11T00:00:00.000Z"],
    ["on a Sunday", "2022-10-16T03:00:00.000Z", "2022-10-17T00:00:00.000Z"],
    ["at Tết", "2023-01-24T03:00:00.000Z", "2023-01-27T00:00:00.000Z"],
  ])("is not sent %s, but on the next working morning", async (_when, moment, morning) => {
    deps.setNow(moment);
    await nominate(1);
    await sweepAt(moment);
    expect(mails()).toEqual([]);
    await sweepAt(morning);
    expect(mails()).toHaveLength(1);
  });

  it("stops when no work is left, and omits frozen nominations", async () => {
    await nominate(1, 2);
    await approve(1);
    await freezeAsDesk(deps, anId("n", 2));
    const before = mails().length;
    for (const day of [17, 18, 19, 20, 21]) await sweepAt(`2022-10-${day}T00:00:00.000Z`);
    expect(mails()).toHaveLength(before);
    await nominate(3);
    expect(lastMailText()).toContain("1 hồ sơ chờ ý kiến");
  });
});

describe("the list of pending reviews", () => {
  it("redirects from each answer to the next review, and finally back to the list", async () => {
    await nominate(1, 2, 3);
    const [, , , next] = (await approve(2)).split("/");
    expect(next).toBe(anId("n", 3));
    expect((await approve(3)).split("/")[3]).toBe(anId("n", 1));
    const end = await approve(1);
    expect(end).toMatch(/^\/review\/[\w-]{43}\?after=n-/);
    const page = await openList(end.split("?")[1]);
    expect(page.headings).toEqual(["Đã ghi ý kiến của ông/bà", "Không có việc nào chờ ông/bà", "Đã xong phần ông/bà"]);
  });

  it("shows how many reviews are left, and lets the reviewer skip one", async () => {
    await nominate(1, 2, 3);
    const place = await approve(1);
    expect(place).toMatch(/&left=2$/);
    const [token = ""] = deps.mailedTokens("review", "lan");
    const skip = (number: number) =>
      showPendingReviews(deps, {
        ...linkRequestBuilder("review")(token),
        query: new URLSearchParams({ past: anId("n", number) }),
      });
    expect((await skip(2)).headers?.["location"]).toContain(`/${anId("n", 3)}/`);
    expect((await skip(3)).headers?.["location"]).toContain(`/${anId("n", 2)}/`);
    await freezeAsDesk(deps, anId("n", 2));
    expect((await skip(3)).status).toBe(200);
    expect((await openList()).headings).toEqual(["1 việc chờ ông/bà", "Thẩm định: HTX Số 3", "Đã xong phần ông/bà"]);
    await approve(3);
    expect((await openList()).headings).toEqual(["Không có việc nào chờ ông/bà", "Đã xong phần ông/bà"]);
  });

  it("opens no review of another seat, and is not opened by a single-dossier link", async () => {
    await nominate(1);
    const [token = ""] = deps.mailedTokens("review", "lan");
    await deps.nominate(2, { holder: undefined, current: 1 });
    const [, ...place] = (deps.tokens("desk", 2)[0] ?? "").split("/");
    const other = aReviewRequest([token, ...place].join("/"), { answer: "approve", score: "90" });
    expect((await reviewDossier(deps, other)).status).toBe(410);
    const old = await deps.tokenOf({
      purpose: "review",
      subjectId: anId("n", 1),
      occasion: 1,
      personId: "lan",
      role: "reviewer",
      organisationId: "lm-kon-tum",
      email: "lan@kontum.example",
      expires: "2023-10-10T03:00:00.000Z",
    });
    expect((await showPendingReviews(deps, linkRequestBuilder("review")(old))).status).toBe(410);
  });
});
