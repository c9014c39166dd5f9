// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { SessionResponse, showSession as sessionApi } from "#functions/api/show-session.ts";
import { checkAnnouncedResults } from "#functions/audit/checks/check-announced.rules.ts";
import { buildNominationTimeline } from "#functions/tracking/timeline/timeline.rules.ts";
import { checkReceipt } from "#functions/votes/ballot/receipts/check-receipt.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { buildAnnouncement } from "#functions/votes/results/announcement.rules.ts";
import { finalResults, unredactedResults } from "#functions/votes/results/results.rules.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const sessionId = anId("s", 1);
const pageContext = { language: "vi", path: "/", csrfToken: "nonce", mock: true } as const;
const reason = "Thiếu xác nhận thuế quý ba";
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture({ flagsPerCluster: 3 });
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.nominate(3, "dak-lak");
});
afterEach(() => deps.close());

const returnOf = (number: number) => ({
  [`choice-${anId("n", number)}`]: "return",
  [`reason-${anId("n", number)}`]: reason,
});

const agreeing = [
  ["an-kon-tum", agreeTo(2, 3)],
  ["an-gia-lai", agreeTo(1, 3)],
  ["an-dak-lak", agreeTo(1, 2)],
  ["an-dak-nong", agreeTo(1, 2, 3)],
] as const;

/**
 * Runs a cluster's session through to its announcement. With `legacy`, the session is stored in
 * data format 2.
 */
const vote = async (
  ballots: readonly (readonly [string, Record<string, string>])[],
  options: { readonly legacy?: boolean; readonly quorum?: { parts: number; of: number } } = {},
) => {
  const { legacy = false, quorum } = options;
  await deps.open(1);
  const { rules, ...opened } = await deps.loadSession(1);
  const regulation = {
    id: "qd-1",
    number: "1/QĐ-LMHTXVN",
    issuer: "Liên minh",
    from: "2022-01-01",
    note: "-",
  };
  await deps.sessions.save(
    legacy
      ? {
          ...opened,
          regulations: [{ ...regulation, bodies: ["cluster"], awards: ["FLAG_VCA"], changes: { quorum } }],
        }
      : { ...opened, rules: { FLAG_VCA: { ...rules!.FLAG_VCA!, ...(quorum && { quorum }) } } },
  );
  await deps.steps.invite({ sessionId, round: 1, taskToken: "token" });
  for (const [voter, answers] of ballots) expect((await deps.cast(voter, answers)).status).toBe(303);
  deps.setNow("2022-10-16T10:00:01.000Z");
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
  return deps.loadSession(1);
};

/** Collects the result from every output: pages, API, minutes, emails and events. */
const outputs = async () => {
  const person = (await deps.registry.findPerson("desk"))!;
  const viewer = { person, seats: await deps.registry.listSeatsByPerson("desk", "2022-10-16") };
  const request = { params: { id: sessionId }, query: new URLSearchParams(), pageContext, viewer };
  const result = await sessionApi(deps).serve({
    params: request.params,
    viewer: () => Promise.resolve(viewer),
  });
  if (result.outcome !== "answered") throw new Error(result.outcome);
  const printed: MinutesDocument[] = [];
  const drawMinutes = (paper: MinutesDocument) => {
    printed.push(paper);
    return Promise.resolve(new Uint8Array());
  };
  await printMinutes({ ...deps, drawMinutes }, request);
  return {
    page: String((await showSession(deps, request)).body),
    ballotLink: String((await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-lam-dong")))).body),
    api: SessionResponse.parse(result.answer).result!.nominees,
    minutes: printed[0]!,
    mails: deps.mails.map(({ text }) => text).join("\n"),
    events: await deps.nominations.listEvents(anId("n", 2)),
  };
};

describe("a cluster of five", () => {
  it("chooses three nominees with one member absent, and prints no unconfirmed rule", async () => {
    await vote(agreeing);
    const { api, minutes } = await outputs();
    expect(api.map(({ outcome, agree, needed, basis }) => [outcome, agree, needed, basis])).toEqual(
      Array.from({ length: 3 }, () => ["chosen", 3, 3, 4]),
    );
    expect(minutes.threshold[0]).toMatch(/Việt Nam: xét trên 04 thành viên: cần 03 phiếu đồng ý\.$/u);
    expect(JSON.stringify(minutes)).not.toMatch(/đối chiếu|mặc định|đặt sẵn/u);
  });

  it("explains in one sentence why nothing is decided with two members absent", async () => {
    await vote(agreeing.slice(0, 3));
    expect((await outputs()).page).toContain(
      "Chỉ có 3 trên 5 thành viên bỏ phiếu, trong khi cần ít nhất 4, nên chưa quyết định gì, không công bố số phiếu và các đề nghị được giữ lại cho phiên sau.",
    );
  });

  it("finishes a session opened under the old rule by that rule", async () => {
    const session = await vote(agreeing, { legacy: true });
    expect(finalResults(session).map(({ why, needed }) => [why, needed])).toEqual(
      Array.from({ length: 3 }, () => ["below-threshold", 4]),
    );
  });
});

describe("secret ballots", () => {
  const lowQuorum = { parts: 1, of: 5 };
  const twoBallots = [
    ["an-kon-tum", { ...returnOf(2), ...agreeTo(3) }],
    ["an-dak-nong", { ...returnOf(2), ...agreeTo(1, 3) }],
  ] as const;
  const threeBallots = [...twoBallots, ["an-gia-lai", agreeTo(1, 3)]] as const;

  it.each([
    ["one ballot", twoBallots.slice(0, 1), {}, [1, 2, 3], "waiting"],
    ["three ballots and no quorum", threeBallots, {}, [1, 2, 3], "waiting"],
    [
      "a low quorum, which rises so that recusals leave three ballots",
      threeBallots,
      { quorum: lowQuorum },
      [1, 2, 3],
      "waiting",
    ],
    [
      "a quorum and two ballots after recusal, under the old rule",
      threeBallots,
      { quorum: lowQuorum, legacy: true },
      [2, 3],
      "returned",
    ],
  ] as const)("stay secret with %s", async (_name, ballots, options, secret, outcome) => {
    const session = await vote(ballots, options);
    const { api, minutes, ...rest } = await outputs();
    const stored = session.results[0]!.candidates;
    const text = JSON.stringify([api, minutes, rest, await deps.nominations.find(anId("n", 2))]);
    expect(stored[1]?.reasons).toContain(reason);
    expect(text).not.toContain(reason);
    expect(api[1]?.outcome).toBe(outcome);
    expect(api.flatMap(({ withheld }, index) => (withheld ? [index + 1] : []))).toEqual(secret);
    for (const number of secret) {
      const { entries } = stored[number - 1]!;
      for (const { code } of entries) expect(text).not.toContain(code);
      expect(api[number - 1]).toMatchObject({ agree: 0, disagree: 0, returned: 0, abstain: 0 });
      expect(api[number - 1]?.sentence).not.toMatch(/\d\/\d/u);
      expect(minutes.rounds[0]?.lists[0]?.nominees[number - 1]).not.toHaveProperty("agree");
      expect(minutes.unanimous ?? "").not.toContain(api[number - 1]?.name);
    }
    expect(rest.events.at(-1)?.facts).not.toHaveProperty("returned");
  });

  it("show a receipt's own answers and no others", async () => {
    const session = await vote(threeBallots);
    const receipt = await deps.readReceipt("an-kon-tum");
    const { body } = await checkReceipt(deps, {
      pageContext,
      method: "POST",
      query: new URLSearchParams(),
      form: new URLSearchParams({ session: sessionId, receipt }),
    });
    const shown = session.results[0]!.candidates.flatMap(({ entries }) => entries).filter(({ code }) =>
      String(body).includes(code),
    );
    expect(shown.map(({ choice }) => choice)).toEqual(["agree", "return"]);
    expect(String(body)).toContain("<strong>Trả lại hồ sơ</strong>");
  });

  it("verify against an older chain that recorded their counts, which the timeline hides", async () => {
    const session = await vote(threeBallots, { quorum: lowQuorum, legacy: true });
    const nomination = (await deps.nominations.find(anId("n", 2)))!;
    const [event] = await deps.nominations.listEvents(nomination.id);
    const older = {
      ...event!,
      ...buildAnnouncement(session, unredactedResults(session)[1]!)!.event,
    };
    const aboutResult = (checkedEvent: typeof older) =>
      checkAnnouncedResults(session, [
        { nomination, events: [checkedEvent], stages: [], files: [], dossiers: [] },
      ]).differences.filter((line) => line.includes("in the chain"));
    expect(older.facts.reason).toContain("0/4");
    expect(aboutResult(event!)).toEqual([]);
    expect(aboutResult(older)).toEqual([]);
    expect(aboutResult({ ...older, facts: { ...older.facts, agree: "1" } })).not.toEqual([]);
    const [timelineEntry] = buildNominationTimeline([older], [], { people: [], organisations: [] }, "vi");
    expect(timelineEntry?.lines.join(" ")).not.toContain("0/4");
  });
});
