// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { linkPattern, extractCsrfToken, waitForReviewUrl, postForm, rawRequest } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const reviewer = demoUsers.reviewerIn["Gia Lai"];
let season: SeasonHost;
let nomination: TestNomination;
let link: string;

beforeAll(async () => {
  season = await startSeasonHost();
  nomination = await createSubmittedNomination(season, { person: "Siu Thị Xem" });
  link = await linkOf(reviewer, nomination);
});
afterAll(() => season[Symbol.asyncDispose]());

const linkOf = (address: string, { name }: TestNomination) => waitForReviewUrl(season.url, address, name);
/** Returns all items of a nomination: its record, events and stages. */
const recordOf = async ({ id }: TestNomination) =>
  (await season.items("work")).filter(({ PK }) => PK === `NOMINATION#${id}`);
const eventKinds = async (one: TestNomination) => (await recordOf(one)).flatMap(({ kind }) => kind ?? []);
const formHeaders = { "content-type": "application/x-www-form-urlencoded" };

describe("opening a review link", () => {
  it("stores nothing on GET, HEAD or following the page's links", async () => {
    const before = await recordOf(nomination);
    const page = await createBrowser(season.url).open(link);
    expect(page.text).toContain("Siu Thị Xem");
    for (const { href } of page.links.filter((one) => one.href.startsWith(season.url))) {
      expect((await rawRequest(href)).status, href).toBeLessThan(400);
    }
    const { status, text } = await rawRequest(link, { method: "HEAD" });
    expect([status, text]).toEqual([200, ""]);
    for (const answer of ["approve", "reject"]) {
      expect((await rawRequest(`${link}?answer=${answer}&nonce=${extractCsrfToken(page)}`)).status).toBe(200);
    }
    expect(await recordOf(nomination)).toEqual(before);
  });

  it("compresses the page for a browser that accepts gzip", async () => {
    const { headers, text } = await rawRequest(link, { headers: { "accept-encoding": "gzip" } });
    expect(headers.get("content-encoding")).toBe("gzip");
    expect(text).toContain("Siu Thị Xem");
  });

  it("gives the same 404 for a wrong purpose, a changed character or a wrong length", async () => {
    const token = linkPattern.exec(link)?.[1] ?? "";
    const changed = (token.startsWith("A") ? "B" : "A") + token.slice(1);
    const tries = [
      `/review/${changed}`,
      `/review/${"x".repeat(43)}`,
      `/ballot/${token}`,
      `/sign/${token}`,
      `/review/${token}x`,
      `/review/${token.slice(1)}`,
    ];
    const answers = await Promise.all(tries.map((path) => rawRequest(season.url + path)));
    expect(answers.map(({ status }) => status)).toEqual(tries.map(() => 404));
    // The pages must not differ, even in length.
    const sizes = answers.map(({ text }) => text.length);
    expect(new Set(sizes).size).toBe(1);
  });
});

describe("a posted answer that the form could not have sent", () => {
  it.each<[string, (nonce: string) => RequestInit]>([
    ["no body", () => ({ method: "POST" })],
    ["a nonce alone", (nonce) => ({ method: "POST", body: new URLSearchParams({ nonce }) })],
    ["JSON", (nonce) => ({ method: "POST", body: JSON.stringify({ nonce, answer: "approve" }) })],
    [
      "the right fields as plain text",
      (nonce) => ({
        method: "POST",
        headers: { "content-type": "text/plain" },
        body: `nonce=${nonce}&answer=approve`,
      }),
    ],
    [
      "the right fields as multipart",
      (nonce) => {
        const body = new FormData();
        for (const [name, value] of Object.entries({ nonce, answer: "approve" })) body.append(name, value);
        return { method: "POST", body };
      },
    ],
    [
      "a megabyte",
      (nonce) => ({
        method: "POST",
        headers: formHeaders,
        body: `nonce=${nonce}&answer=approve&reason=${"x".repeat(1_048_576)}`,
      }),
    ],
    ["eleven megabytes", () => ({ method: "POST", headers: formHeaders, body: "x".repeat(11 * 1_048_576) })],
    ["another method", () => ({ method: "PUT", headers: formHeaders, body: "answer=approve" })],
    ["a broken encoding", () => ({ method: "POST", headers: formHeaders, body: "%ff%=%&answer=%" })],
    ...["Approve", "approv", "approve ", "approved", "1", "reject,approve"].map(
      (answer): [string, (nonce: string) => RequestInit] => [
        JSON.stringify(answer),
        (nonce) => ({ method: "POST", body: new URLSearchParams({ nonce, answer }) }),
      ],
    ),
    [
      "two values",
      (nonce) => ({
        method: "POST",
        headers: formHeaders,
        body: `nonce=${nonce}&answer=approve&answer=reject`,
      }),
    ],
    [
      "a field that is not offered",
      (nonce) => ({
        method: "POST",
        body: new URLSearchParams({ nonce, answer: "approve", x: "" }),
      }),
    ],
    [
      "a rejection without a reason",
      (nonce) => ({ method: "POST", body: new URLSearchParams({ nonce, answer: "reject" }) }),
    ],
    [
      "the nonce of another link",
      () => ({
        method: "POST",
        body: new URLSearchParams({ nonce: "A".repeat(22), answer: "approve" }),
      }),
    ],
  ])("%s: gets a 4xx and stores nothing", async (_what, init) => {
    const before = await recordOf(nomination);
    const refused = await rawRequest(link, init(extractCsrfToken(await rawRequest(link))));
    expect(refused.status).toBeGreaterThanOrEqual(400);
    expect(refused.status).toBeLessThan(500);
    expect(await recordOf(nomination)).toEqual(before);
  });

  it.each([
    { origin: "https://elsewhere.example" },
    { "sec-fetch-site": "cross-site" },
    { origin: "http://localhost:1" },
  ])("from another origin (%o): gets 403 even with a valid CSRF token", async (headers) => {
    const before = await recordOf(nomination);
    const { status } = await postForm(link, { answer: "approve" }, headers);
    expect(status).toBe(403);
    expect(await recordOf(nomination)).toEqual(before);
  });
});

describe("an answer through an emailed link", () => {
  it("stores one of two conflicting concurrent answers and shows it to both senders", async () => {
    const raced = await createSubmittedNomination(season, { person: "Rơ Châm Đua" });
    const reviewUrl = await linkOf(reviewer, raced);
    const nonce = extractCsrfToken(await rawRequest(reviewUrl));
    const send = (fields: Record<string, string>) =>
      rawRequest(reviewUrl, { method: "POST", body: new URLSearchParams({ nonce, ...fields }) });
    const answers = await Promise.all(
      [1, 2, 3, 4].flatMap(() => [
        send({ answer: "approve" }),
        send({ answer: "reject", reason: "Chưa đủ thành tích." }),
      ]),
    );
    await season.settled();
    const kinds = await eventKinds(raced);
    const rejected = kinds.includes("rejected");
    expect(kinds.filter((kind) => kind === "stage-approved" || kind === "rejected")).toHaveLength(1);
    const losers = answers.filter((_, at) => (at % 2 === 0) === rejected);
    expect(losers.map(({ status }) => status)).toEqual([409, 409, 409, 409]);
    const page = await createBrowser(season.url).open(reviewUrl);
    const expectedText = rejected ? "Chưa đủ thành tích." : "đồng ý";
    expect(page.text.toLowerCase()).toContain(expectedText.toLowerCase());
    for (const { text } of losers) expect(text.toLowerCase()).toContain(expectedText.toLowerCase());
  });

  it("counts once when repeated immediately or a week later, and shows the recorded answer", async () => {
    const twice = await createSubmittedNomination(season, { person: "Kpă Hai Lần" });
    const reviewUrl = await linkOf(reviewer, twice);
    const first = await postForm(reviewUrl, { answer: "approve" });
    const again = await postForm(reviewUrl, { answer: "approve" });
    await season.settled();
    const after = await eventKinds(twice);
    await season.advanceTime(7 * 86_400_000);
    const replayed = await postForm(reviewUrl, { answer: "approve" });
    expect([first.status, again.status, replayed.status]).toEqual([303, 200, 200]);
    expect(replayed.text).toContain("đồng ý");
    const other = await postForm(reviewUrl, { answer: "reject", reason: "Đổi ý." });
    expect(other.status).toBe(409);
    const now = await eventKinds(twice);
    expect(now.filter((kind) => kind === "stage-approved")).toHaveLength(1);
    expect(now.filter((kind) => kind === "rejected")).toEqual([]);
    expect(after.filter((kind) => kind === "stage-approved")).toHaveLength(1);
  });
});
