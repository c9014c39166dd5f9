import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

const id = (number: number) => anId("n", number);
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeAll(async () => {
  deps = await voteFixture();
});
afterAll(() => deps.close());

describe("a cluster's vote on flags, end to end, in order", { shuffle: false }, () => {
  it("opens with the waiting nominations and their recusals, idempotently", async () => {
    await deps.nominate(1, "kon-tum");
    await deps.nominate(2, "lam-dong");
    await deps.nominate(3, "dak-lak");
    expect(await deps.open(1, { nominations: [] })).toEqual({
      outcome: "refused",
      errors: [{ field: "nominations", problem: "nobody-listed" }],
    });
    const form = { nominations: [1, 2, 3].map((number) => anId("n", number)) };
    expect(await deps.open(1, form)).toMatchObject({ outcome: "opened" });
    expect(await deps.open(1, form)).toMatchObject({ outcome: "opened" });
    expect(deps.started.filter(({ id: sessionId }) => sessionId === anId("s", 1))).toHaveLength(1);
    const session = await deps.loadSession(1);
    expect(session).toMatchObject({ flagPlaces: 2, closesAt: "2022-10-16T10:00:00.000Z" });
    const recused = session.electorate.map(({ personId, recusedFrom }) => [personId, recusedFrom]);
    expect(recused).toEqual([
      ["an-kon-tum", [id(1)]],
      ["an-gia-lai", []],
      ["an-dak-lak", [id(3)]],
      ["an-dak-nong", []],
      ["an-lam-dong", [id(2)]],
    ]);
  });

  it("does not list a nomination in a second session", async () => {
    expect(await deps.open(2, { nominations: [id(1)] })).toMatchObject({
      outcome: "elsewhere",
      session: { id: anId("s", 1) },
    });
  });

  it("invites each voter once when the step runs twice", async () => {
    const invite = (taskToken: string) => deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken });
    expect(await invite("first")).toEqual({ parked: true });
    const tokens = deps.mails.map(({ text }) => text);
    expect(await invite("second")).toEqual({ parked: true });
    expect(deps.mails.map(({ text }) => text)).toEqual(tokens);
    expect(deps.mails).toHaveLength(5);
    expect(await deps.loadSession(1)).toMatchObject({ taskToken: "second", keys: [{ round: 1 }] });
    const [invitation] = deps.mails.filter(({ to }) => to.personId === "an-kon-tum");
    expect(invitation?.text).toContain("HTX kon-tum, vì cùng đơn vị hoặc cùng tỉnh");
  });

  it("is tallied once every member has voted", async () => {
    for (const [voter, answers] of [
      ["an-kon-tum", agreeTo(2, 3)],
      ["an-dak-lak", { ...agreeTo(1, 2) }],
      ["an-lam-dong", agreeTo(1, 3)],
      ["an-gia-lai", { ...agreeTo(1, 2), [`choice-${id(3)}`]: "abstain" }],
    ] as const) {
      expect((await deps.cast(voter, answers)).status).toBe(303);
    }
    expect(deps.resumed).toEqual([]);
    const last = await deps.cast("an-dak-nong", {
      ...agreeTo(1, 2),
      [`choice-${id(3)}`]: "abstain",
    });
    expect(last.status).toBe(303);
    expect(deps.resumed).toEqual([{ token: "second", result: { outcome: "all-voted" } }]);

    const counted = await deps.steps.tally({ sessionId: anId("s", 1), round: 1 });
    expect(counted).toEqual({ outcome: "final" });
    const { results } = await deps.loadSession(1);
    expect(results[0]?.candidates.map(({ agree, basis, why }) => [agree, basis, why])).toEqual([
      [2, 4, "beyond-quota"],
      [4, 4, "passed"],
      [4, 4, "passed"],
    ]);
  });

  it("keeps one result when a tally crashes or two tallies race", async () => {
    const counted = await deps.loadSession(1);
    const crash = new Error("the machine was taken away");
    const { sessions } = deps;
    const crashingTally = tallySession.bind(undefined, {
      ...deps,
      sessions: {
        ...sessions,
        find: () => Promise.resolve({ ...counted, state: "open", results: [] }),
        save: () => Promise.reject(crash),
      },
    });
    // This tally repeats the close, decryption and count, then fails on saving.
    await expect(crashingTally({ sessionId: anId("s", 1), round: 1 })).rejects.toBe(crash);
    const staleTally = tallySession.bind(undefined, {
      ...deps,
      sessions: {
        ...sessions,
        // The stale session that a concurrent tally would have read.
        find: () => Promise.resolve({ ...counted, state: "open", results: [], version: counted.version - 1 }),
      },
    });
    await expect(staleTally({ sessionId: anId("s", 1), round: 1 })).rejects.toThrow(StaleWrite);
    expect(await deps.loadSession(1)).toEqual(counted);
  });

  it("leaves the stored result byte-identical when tallied again", async () => {
    const first = JSON.stringify(await deps.loadSession(1));
    expect(await deps.steps.tally({ sessionId: anId("s", 1), round: 1 })).toEqual({
      outcome: "final",
    });
    expect(JSON.stringify(await deps.loadSession(1))).toBe(first);
  });

  it("lets a voter find their entries with the receipt", async () => {
    const { results } = await deps.loadSession(1);
    const mail = deps.mails.find(({ kind, to }) => kind === "ballot-receipt" && to.personId === "an-kon-tum");
    const receipt = await deps.readReceipt("an-kon-tum");
    const ownEntries = results[0]!.candidates.map(({ nominationId, entries }) =>
      entries.find(({ code }) => code === deps.ballotEncryptor.deriveEntryCode(receipt, nominationId)),
    );
    expect(ownEntries.map((entry) => entry?.choice)).toEqual(["agree", undefined, "agree"]);
    expect(mail!.text).not.toMatch(/đồng ý/i);
  });

  it("announces to each nomination once and drafts no decision", async () => {
    const before = deps.resumed.length;
    for (let times = 1; times <= 2; times += 1) {
      expect(await deps.steps.announce({ sessionId: anId("s", 1) })).toEqual({ chosen: 2 });
      expect(await deps.steps.draft({ sessionId: anId("s", 1) })).toEqual({ decisionIds: [] });
    }
    expect(deps.resumed.slice(before)).toEqual(
      expect.arrayContaining([
        { token: `token of ${id(1)}`, result: { outcome: "advanced" } },
        { token: `token of ${id(2)}`, result: { outcome: "advanced" } },
        {
          token: `token of ${id(3)}`,
          result: {
            outcome: "not-chosen",
            reason: "Đủ phiếu (2/4) nhưng xếp thứ 3, ngoài số cờ được đề nghị.",
          },
        },
      ]),
    );
    expect(deps.resumed).toHaveLength(before + 3);
    const events = await deps.nominations.listEvents(id(1));
    expect(events.map(({ kind, actor }) => [kind, actor])).toEqual([
      ["voted", { kind: "body", name: "Cụm thi đua Tây Nguyên" }],
    ]);
    expect(deps.mails.filter(({ kind }) => kind === "session-announced")).toHaveLength(1);
  });

  it("emails each voter the result and how to check it, once and without a new ballot link", async () => {
    const resultMails = deps.mails.filter(({ kind }) => kind === "result-told");
    const { electorate } = await deps.loadSession(1);
    expect(resultMails.map(({ to }) => to.personId).toSorted()).toEqual(
      electorate.map(({ personId }) => personId).toSorted(),
    );
    for (const { text } of resultMails) {
      expect(text.replaceAll(/\s+/g, " ")).toContain("Đủ phiếu (2/4) nhưng xếp thứ 3");
      expect(text).toContain(`Xem kết quả:\nhttps://suyton.example/sessions/${anId("s", 1)}\n`);
      expect(text.replace(anId("s", 1), "")).not.toMatch(/[0-9A-Z]{16}/);
    }
    const opened = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-kon-tum")));
    expect(opened.status).toBe(200);
    expect(String(opened.body).replaceAll(/<[^>]+>/g, "")).toContain("HTX dak-lak Không được chọn");
  });
});
