// @module-tag premerge

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { findReceipt, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { findEmailedLinks, postForm, rawRequest, waitForReviewUrl, type FormFields } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const title = "Hội đồng bỏ phiếu, cả nước";
const extra = Array.from({ length: 19 }, (_, at) => `uyvien${at + 1}@lmhtxvn.example`);
const voters = [...demoUsers.council, ...extra];
let season: SeasonHost;
let session: string;
let nominees: TestNomination[];
const links = new Map<string, string>();
const receipts = new Map<string, string>();

beforeAll(async () => {
  season = await startSeasonHost();
  const seat = { role: "council-member", organisationId: "lien-minh-htx-viet-nam" };
  const ids = extra.map((_, at) => `p-uy-vien-${at + 1}`);
  await season.invoke("LoadRegistry", {
    people: extra.map((email, at) => ({ id: ids[at], name: `Ủy viên ${at + 1}`, email })),
    roles: ids.map((personId) => ({ ...seat, personId, from: "2021-01-01" })),
  });
  nominees = [];
  for (const person of ["Siu Một", "Siu Hai"]) {
    const one = await createSubmittedNomination(season, { season: "bang-khen-2022", person });
    nominees.push(one);
    for (const [address, fields] of [
      [demoUsers.reviewerIn["Gia Lai"], { answer: "approve" }],
      [demoUsers.desk, { answer: "approve", score: "90" }],
    ] as const) {
      await postForm(await waitForReviewUrl(season.url, address, one.name), fields);
      await season.settled();
    }
  }
  session = await openSession(season.url, {
    opener: demoUsers.desk,
    season: "bang-khen-2022",
    body: "council",
    title,
    note: "",
    candidates: nominees.map(({ name }) => name),
    date: "2022-10-05",
    time: "17:00",
  });
  await season.settled();
  for (const voter of voters) links.set(voter, (await findEmailedLinks(season.url, voter, title))[0] ?? "");
});
afterAll(() => season[Symbol.asyncDispose]());

const choices = (first: string, second: string) => ({
  [`choice-${nominees[0]!.id}`]: first,
  [`choice-${nominees[1]!.id}`]: second,
});
const castAs = (voter: string, fields: FormFields = { step: "cast", ...choices("agree", "disagree") }) =>
  postForm(links.get(voter) ?? "", fields);
const noteReceipt = async (voter: string, { headers }: { readonly headers: Headers }) => {
  const cookie = headers
    .getSetCookie()
    .map((one) => one.split(";")[0])
    .join("; ");
  const { text } = await rawRequest(season.url + (headers.get("location") ?? ""), { headers: { cookie } });
  receipts.set(voter, findReceipt({ html: text }) ?? "");
};
const boxItems = () => season.items("ballots");
const sessionItems = () => season.partition(`SESSION#${session}`);
const ballots = async () => (await boxItems()).filter((item) => "envelope" in item);
const markers = async () => (await boxItems()).filter((item) => "personId" in item);

describe("a vote of thirty, in order", { shuffle: false }, () => {
  it("invites all thirty voters, each with a unique link", () => {
    expect(new Set(links.values()).size).toBe(30);
    for (const link of links.values()) expect(link).toMatch(/\/ballot\/[\w-]{43}$/);
  });

  describe("a ballot", () => {
    it("is rejected if it contains anything the form does not offer", async () => {
      const { id } = nominees[0]!;
      const all = choices("agree", "agree");
      const refused: FormFields[] = [
        {},
        { step: "cast" },
        { step: "Cast", ...all },
        { step: "cast", [`choice-${id}`]: "agree" },
        { step: "cast", ...all, [`choice-${id}`]: "Agree" },
        { step: "cast", ...all, "choice-n-0000000000000000": "agree" },
        { step: "cast", ...choices("return", "agree") },
        [["step", "cast"], ...Object.entries(all), [`choice-${id}`, "disagree"]],
      ];
      for (const fields of refused) {
        const { status } = await castAs(voters[0]!, fields);
        expect(status, JSON.stringify(fields)).toBeGreaterThanOrEqual(400);
        expect(status, JSON.stringify(fields)).toBeLessThan(500);
      }
      expect([await ballots(), await markers()]).toEqual([[], []]);
    });

    it("is stored once when its voter sends it 100 times concurrently", async () => {
      const voter = voters[0]!;
      const sent = await Promise.all(
        Array.from({ length: 100 }, (_, at) =>
          castAs(voter, { step: "cast", ...choices(at % 2 === 0 ? "agree" : "disagree", "abstain") }),
        ),
      );
      const statuses = sent.map(({ status }) => status);
      expect(statuses.filter((status) => status === 303)).toHaveLength(1);
      // Contention may cause a 503, but only one request is accepted.
      expect(statuses.filter((status) => status !== 303 && status !== 409 && status !== 503)).toEqual([]);
      await noteReceipt(voter, sent[statuses.indexOf(303)]!);
      expect([(await ballots()).length, (await markers()).length]).toEqual([1, 1]);
      expect((await castAs(voter)).status).toBe(409);
    });

    it("is stored once per voter when all vote concurrently, ignoring voter fields in the form", async () => {
      const rest = voters.slice(1, 29);
      const sent = await Promise.all(
        rest.map((voter, at) =>
          castAs(voter, {
            step: "cast",
            personId: "p-hoi-dong-01",
            voter: "p-hoi-dong-01",
            ...choices("agree", (["agree", "disagree", "abstain"] as const)[at % 3]!),
          }),
        ),
      );
      expect(sent.map(({ status }) => status)).toEqual(rest.map(() => 303));
      for (const [at, voter] of rest.entries()) await noteReceipt(voter, sent[at]!);
      expect(new Set(receipts.values()).size).toBe(29);
      expect([(await ballots()).length, (await markers()).length]).toEqual([29, 29]);
    });
  });

  const lookUpReceipt = (receipt: string) =>
    rawRequest(`${season.url}/receipts`, {
      method: "POST",
      body: new URLSearchParams({ session, receipt }),
    });

  describe("before the session closes", () => {
    it("a receipt shows only that its ballot was received", async () => {
      const response = await Promise.all(voters.slice(0, 3).map((voter) => lookUpReceipt(receipts.get(voter) ?? "")));
      expect(response.map(({ status }) => status)).toEqual([200, 200, 200]);
      expect(new Set(response.map(({ text }) => text)).size).toBe(1);
      expect(response[0]?.text).not.toMatch(/Siu|Đồng ý/);
      expect((await lookUpReceipt("ABCDEFGH23456789")).status).toBe(404);
    });

    it("the session page shows no interim result", async () => {
      for (const email of [demoUsers.desk, "quantri@lmhtxvn.example"]) {
        const page = await (await signedInBrowser(season.url, email)).open(`/sessions/${session}`);
        expect(page.status).toBe(200);
        expect(page.text).toContain("29");
        expect(page.text).not.toMatch(/đồng ý\s*\d|\d+\s*phiếu đồng ý/i);
      }
    });

    it("the table holds voter markers and encrypted ballots, with nothing linking them", async () => {
      const people = (await markers()).map(({ personId }) => String(personId));
      const encrypted = await ballots();
      const names = new Set(encrypted.flatMap((item) => Object.keys(item)));
      expect([...names].sort()).toEqual(["PK", "SK", "envelope", "id", "round", "sessionId", "stamp"]);
      const fields = new Set((await markers()).flatMap((item) => Object.keys(item)));
      expect([...fields].sort()).toEqual(["PK", "SK", "personId", "round", "sessionId"]);
      const text = JSON.stringify(encrypted);
      for (const person of people) expect(text).not.toContain(person);
      expect(text).not.toMatch(/agree|abstain|20\d\d-\d\d-\d\d/);
      const sizes = new Set(encrypted.map(({ envelope }) => JSON.stringify(envelope).length));
      expect(sizes.size).toBe(1);
      for (const receipt of receipts.values()) expect(text).not.toContain(receipt);
    });

    it("the logs contain no voter, choice or receipt", async () => {
      const logs = await Promise.all(
        ["requests", "functions"].map((name) => readFile(join(season.folder, "logs", `${name}.jsonl`), "utf8")),
      );
      const text = logs.join("\n");
      expect(text).not.toMatch(/choice-|"agree"|disagree|abstain|p-uy-vien|p-hoi-dong/);
      for (const receipt of receipts.values()) expect(text).not.toContain(receipt);
    });
  });

  it("either counts or rejects a ballot cast at closing time, and never loses an accepted one", async () => {
    const voter = voters[29]!;
    const closing = Date.parse("2022-10-05T10:00:00Z");
    await season.clock.advance(closing - season.clock.now() - 40);
    const [late] = await Promise.all([castAs(voter), season.clock.advance(40)]);
    // The workflow's timer started slightly after the session's.
    await season.advanceTime(10_000);
    expect([200, 409]).toContain(late.status);
    const head = (await sessionItems()).find(({ SK }) => SK === "SESSION");
    expect(head?.["state"]).toBe("announced");
    const taken = late.status === 200 ? 30 : 29;
    expect((await ballots()).length).toBe(taken);
    const page = await (await signedInBrowser(season.url, demoUsers.desk)).open(`/sessions/${session}`);
    expect(page.text).toContain(`${taken}`);
    expect((await castAs(voter)).status).toBe(409);
  });

  it("tallies idempotently, and a recount confirms the result", async () => {
    const before = await sessionItems();
    const boxes = await boxItems();
    const again = await season.invoke("TallySession", { sessionId: session, round: 1 });
    expect(again).toMatchObject({ outcome: expect.not.stringMatching("second-round") as string });
    expect(await sessionItems()).toEqual(before);
    expect(await boxItems()).toEqual(boxes);
    expect(await season.invoke("VerifyRecord", { asked: session })).toMatchObject({
      outcome: "fits",
    });
  });

  it("shows each voter's choices for their receipt", async () => {
    for (const [at, voter] of voters.slice(1, 7).entries()) {
      const { status, text } = await lookUpReceipt(receipts.get(voter) ?? "");
      const chosen = [...text.matchAll(/<td [^>]*><strong>([^<]+)<\/strong>/g)].map(([, one]) => one);
      const second = ["Đồng ý", "Không đồng ý", "Không có ý kiến"][at % 3];
      // Nominees are listed by name, so "Siu Hai" comes first.
      expect([status, chosen]).toEqual([200, [second, "Đồng ý"]]);
    }
  });

  it("lists every answer under a unique code and stores no receipt", async () => {
    const text = JSON.stringify(await sessionItems());
    for (const receipt of receipts.values()) {
      expect(receipt).toMatch(/^[0-9A-Z]{4}/);
      expect(text).not.toContain(receipt.replaceAll(/[- ]/g, ""));
    }
    // A session's lists are stored as JSON text, whose quotes are escaped here.
    const codes = [...text.replaceAll('\\"', '"').matchAll(/"code":"([^"]+)"/g)].map(([, code]) => code);
    expect(new Set(codes).size).toBe(codes.length);
    expect(codes.length).toBeGreaterThanOrEqual(29 * 2);
  });

  it("shows the outcome on a ballot link for a month, then reports it as expired", async () => {
    const [voter = ""] = voters;
    const response = await rawRequest(links.get(voter) ?? "");
    expect([response.status, response.text.includes("choice-")]).toEqual([200, false]);
    await season.advanceTime(31 * 86_400_000, { isIdle: true });
    const gone = await rawRequest(links.get(voter) ?? "");
    expect([gone.status, gone.text.includes("Đường dẫn này đã hết hạn")]).toEqual([410, true]);
    expect((await castAs(voter)).status).toBe(410);
  });
});
