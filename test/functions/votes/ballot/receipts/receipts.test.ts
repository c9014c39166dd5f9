// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { checkReceipt } from "#functions/votes/ballot/receipts/check-receipt.handler.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

const id = (number: number) => anId("n", number);
const sessionId = anId("s", 1);
const pageContext = { language: "vi" as const, path: "/receipts", csrfToken: "nonce", mock: true };
let deps: Awaited<ReturnType<typeof voteFixture>>;
const receipts = new Map<string, string>();
/** Records every lookup that the page makes in the ballot table. */
const lookups: string[] = [];

const check = async (
  fields: Record<string, string> | undefined,
  query = "",
  alter: (session: Session) => Session = (session) => session,
) => {
  lookups.length = 0;
  const { sessions, ballotBoxes } = deps;
  const { status, body } = await checkReceipt(
    stubDeps({
      ...deps,
      sessions: {
        find: async (item) => {
          const session = await sessions.find(item);
          return session && alter(session);
        },
      },
      ballotBoxes: {
        hasBallot: (...args) => {
          lookups.push(`round ${args[1]}`);
          return ballotBoxes.hasBallot(...args);
        },
      },
    }),
    {
      pageContext,
      method: fields ? "POST" : "GET",
      query: new URLSearchParams(query),
      form: new URLSearchParams(fields ?? {}),
    },
  );
  return { status, page: String(body) };
};
const receiptFields = (personId: string) => ({
  session: sessionId,
  receipt: receipts.get(personId) ?? "",
});

/** Returns a table's body rows with the markup replaced by `|`. */
const rowsOf = (page: string) =>
  [...page.matchAll(/<tr>(.*?)<\/tr>/gs)]
    .slice(1)
    .map(([, row = ""]) => row.replace(/<[^>]+>/g, "|").replace(/\|+/g, "|"));

beforeAll(async () => {
  deps = await voteFixture();
  for (const [number, province] of [
    [1, "kon-tum"],
    [2, "gia-lai"],
    [3, "dak-lak"],
  ] as const) {
    await deps.nominate(number, province);
  }
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  for (const [voter, answers] of [
    ["an-kon-tum", { ...agreeTo(2), [`choice-${id(3)}`]: "disagree" }],
    ["an-gia-lai", { ...agreeTo(1), [`choice-${id(3)}`]: "abstain" }],
    ["an-dak-lak", agreeTo(1, 2)],
    ["an-dak-nong", { ...agreeTo(1, 2), [`choice-${id(3)}`]: "return", [`reason-${id(3)}`]: "Thiếu" }],
  ] as const) {
    expect((await deps.cast(voter, answers)).status).toBe(303);
    receipts.set(voter, await deps.readReceipt(voter));
  }
});
afterAll(() => deps.close());

describe("the page that checks a receipt", () => {
  it("asks for session and receipt, or only the receipt when the link names the session", async () => {
    const plain = (await check(undefined)).page;
    expect(plain).toContain('name="session" type="text"');
    expect(plain).toContain('name="receipt" type="text"');
    const linked = (await check(undefined, `session=${sessionId}`)).page;
    expect(linked).toContain(`type="hidden" name="session" value="${sessionId}"`);
    expect(linked).toContain("Bình xét Cờ thi đua 2022");
  });

  it("accepts a receipt only by POST, so that it never appears in a URL", async () => {
    const { page } = await check(undefined, `session=${sessionId}&receipt=ABCDEFGH23456789`);
    expect(page).not.toContain("ABCDEFGH23456789");
    expect(page).toContain('<form method="post" action="/receipts"');
    expect(lookups).toEqual([]);
  });

  it("reports invalid fields, keeps the input and makes no ballot lookup", async () => {
    const formInput = { session: "phiên cụm", receipt: '"><script>alert(1)</script>' };
    const { status, page } = await check(formInput);
    expect(status).toBe(422);
    expect(page).toContain('<a href="#session">Mã phiên chưa đọc được');
    expect(page).toContain('<a href="#receipt">Mã biên nhận phải có đủ 16');
    expect(page).toContain('value="phiên cụm"');
    expect(page).not.toContain("<script>");
    expect(lookups).toEqual([]);
  });

  it("makes the same lookups whether or not the receipt and session exist", async () => {
    const known = await check(receiptFields("an-kon-tum"));
    const knownLookups = [...lookups];
    const unknown = await check({ session: sessionId, receipt: "ABCD EFGH 2345 6789" });
    expect([known.status, unknown.status]).toEqual([200, 404]);
    expect(lookups).toEqual(knownLookups);
    expect((await check({ session: anId("s", 9), receipt: "ABCDEFGH23456789" })).status).toBe(404);
    expect(lookups).toEqual(knownLookups);
    expect(unknown.page).toContain("Không có lá phiếu nào mang mã này");
    expect(unknown.page).toContain('value="ABCD EFGH 2345 6789"');
  });
});

describe("before the announcement, a receipt", () => {
  it("confirms only that its ballot is in the box, in any input format", async () => {
    const receipt = receiptFields("an-dak-nong").receipt;
    const formInput = receipt.toLowerCase().replace(/(.{4})/g, "$1- ");
    const { status, page } = await check({ session: `/sessions/${sessionId}`, receipt: formInput });
    expect(status).toBe(200);
    expect(page).toContain("Lá phiếu của ông/bà đang ở trong hòm");
    expect(page).toContain("Chủ Nhật, 16/10/2022");
    expect(page).not.toMatch(/HTX kon-tum|Đồng ý|Thiếu/);
    const other = await check({ ...receiptFields("an-dak-lak") });
    expect(other.page).toBe(page);
  });

  it("is not found in another session", async () => {
    expect((await check({ ...receiptFields("an-dak-nong"), session: anId("s", 2) })).status).toBe(404);
  });

  it("reports that its session was cancelled", async () => {
    const { page } = await check(receiptFields("an-kon-tum"), "", (session) => ({
      ...session,
      state: "cancelled",
    }));
    expect(page).toContain("Phiên này đã hủy");
    expect(page).not.toContain("HTX kon-tum");
  });
});

describe("after the announcement, a receipt", () => {
  beforeAll(async () => {
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.announce({ sessionId });
  });

  it("shows how each answer was counted and where the voter was recused", async () => {
    const { status, page } = await check(receiptFields("an-kon-tum"));
    expect(status).toBe(200);
    expect(page).toContain("Lá phiếu của ông/bà đã được đếm");
    const code = (number: number) =>
      deps.ballotEncryptor.deriveEntryCode(receiptFields("an-kon-tum").receipt, id(number));
    expect(rowsOf(page)).toEqual([
      `|HTX dak-lak|Không đồng ý|${code(3)}|`,
      `|HTX gia-lai|Đồng ý|${code(2)}|`,
      "|HTX kon-tum|Không bỏ phiếu (cùng đơn vị hoặc cùng tỉnh)|–|",
    ]);
    expect(page.match(/\(lá phiếu này\)/g)).toHaveLength(2);
  });

  it("shows neither a choice nor a code if its round's receipts may have been emailed", async () => {
    const marked = (session: Session) => ({ ...session, lastRoundWithEmailedReceipts: 1 });
    const { page } = await check(receiptFields("an-kon-tum"), "", marked);
    expect(page).toContain("Lá phiếu của ông/bà đã được đếm");
    expect(page).not.toMatch(/đồng ý|<code>/iu);
  });

  it("is never echoed in the response", async () => {
    for (const personId of receipts.keys()) {
      const { page } = await check(receiptFields(personId));
      for (const receipt of receipts.values()) expect(page).not.toContain(receipt);
    }
  });

  it("shows a warning when its ballot is missing from the result", async () => {
    const ownCodes = new Set(
      [1, 2, 3].map((number) => deps.ballotEncryptor.deriveEntryCode(receiptFields("an-dak-nong").receipt, id(number))),
    );
    const { page } = await check(receiptFields("an-dak-nong"), "", (session) => ({
      ...session,
      results: session.results.map((result) => ({
        ...result,
        candidates: result.candidates.map((item) => ({
          ...item,
          entries: item.entries.filter(({ code }) => !ownCodes.has(code)),
        })),
      })),
    }));
    expect(page).toContain("không có trong kết quả đã công bố");
    expect(page).not.toContain("đã được đếm");
  });

  it("is not needed to read the published ballots, which the voter's link shows", async () => {
    const { body } = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-lam-dong")));
    const page = String(body);
    expect(page.replaceAll(/<[^>]+>/g, "")).toContain("HTX dak-lak Không được chọn");
    const codes = [...page.matchAll(/<code>([A-Z2-7]{10})<\/code>/g)].map(([, code]) => code);
    expect(new Set(codes).size).toBe(9);
    expect(page).toContain(`href="/receipts?session=${sessionId}"`);
  });
});
