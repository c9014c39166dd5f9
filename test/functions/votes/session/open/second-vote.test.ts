// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { maxNamedDossiers } from "#functions/desk/board/named/named-dossiers.rules.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { maxRows } from "#functions/work/records/query-lists.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";

const leader = "an-lam-dong";
const leaderTask = "Mở thêm phiên bỏ phiếu của cụm";
const deskTask = "Đưa thêm vào cuộc họp Hội đồng";
const formLink = "Mở thêm phiên cho cùng cuộc họp";
const mayMiss = "Có thể lỡ họp Hội đồng";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof voteFixture>>;
afterEach(() => deps.close());

/** Today is 10 October 2022. */
async function startSeason(changes: Partial<Season> = {}) {
  const season = { closes: "2022-10-03", councilMeets: "2022-11-01", daysPublished: 10, ...changes };
  deps = await voteFixture(season, meter.through);
}

function setDay(day: string) {
  deps.setNow(`2022-${day}T03:00:00.000Z`);
}

const openHome = (who: string) => withRequestCache(() => showHome(deps, aSignedInRequest(signedInAs(who))));
const readHome = async (who: string) => parsePage(await openHome(who)).text;
const readBoard = async () => parsePage(await showDesk(deps, aSignedInRequest(signedInAs("desk")))).text;
const readDossier = async (number: number) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id: anId("n", number) } }))).text;
const listSubjects = (who: string) => deps.mails.filter(({ to }) => to.personId === who).map(({ subject }) => subject);

function sendForm(who: string, body: string, form?: URLSearchParams) {
  const query = new URLSearchParams({ season: "nam-2022", body });
  return openSessionRoute(deps, aSignedInRequest(signedInAs(who), { query, ...(form && { method: "POST", form }) }));
}

async function readPreview(who: string, body: string, fields: Record<string, string>) {
  return parsePage(await sendForm(who, body, fillServedForm(await sendForm(who, body), fields))).text;
}

describe("a flag that its cluster's vote leaves out", () => {
  async function arriveLate(changes: Partial<Season> = {}) {
    await startSeason(changes);
    await deps.nominate(1, "kon-tum");
    await deps.open(1, { date: "2022-10-17" });
    setDay("10-11");
    return deps.nominate(2, "gia-lai");
  }

  it.each<[string, Partial<Season>, string, boolean]>([
    ["a flag is left", { flagsPerCluster: 2 }, "10-11", true],
    ["the running vote may give the last flag", { flagsPerCluster: 1 }, "10-11", false],
    ["the cutoff has passed", { flagsPerCluster: 2 }, "10-18", false],
    ["no meeting is planned", { flagsPerCluster: 2, councilMeets: undefined }, "10-11", false],
  ])("asks the leader only while that helps: %s", async (_case, season, today, isAsked) => {
    await arriveLate(season);
    setDay(today);
    expect((await readHome(leader)).includes(leaderTask)).toBe(isAsked);
  });

  it("is emailed to the leader with her last day", async () => {
    await arriveLate({ flagsPerCluster: 2 });
    await sweepLater(deps);
    expect(listSubjects(leader).join()).toMatch(new RegExp(`${leaderTask}.*14/10`, "u"));
  });

  it("keeps the leader's home page within its budget", async () => {
    await arriveLate({ flagsPerCluster: 2 });
    const { requests } = await meter.measure(() => openHome(leader));
    expect(requests).toBeLessThanOrEqual(pageReadBudget.requests);
  });

  it("is no task if the leader kept it back", async () => {
    await startSeason({ flagsPerCluster: 2 });
    await deps.nominate(1, "kon-tum");
    await deps.nominate(2, "gia-lai");
    setDay("10-11");
    await deps.open(1, { nominations: [anId("n", 1)], keptReason: "Chờ xác minh số liệu" });
    expect(await readHome(leader)).not.toContain(leaderTask);
  });
});

describe("a ready dossier that the council's scheduled vote leaves out", () => {
  const meeting = { opensDate: "2022-11-01", opensTime: "08:00", date: "2022-11-01", time: "11:30" };
  const makeReady = (number: number, changes: Partial<Nomination> = {}) =>
    deps.nominate(number, "kon-tum", {
      award: "MERIT_CHAIR",
      route: [{ name: "council-vote", secondsToAnswer: 3_000_000 }],
      holder: deskSeat,
      due: endOfDay("2022-11-08"),
      ...changes,
    });

  async function invite(listedCount = 1) {
    await startSeason();
    for (let number = 1; number <= listedCount; number += 1) await makeReady(number);
    await deps.open(1, meeting, "council");
    setDay("10-20");
  }

  it("may miss the council, and gives the desk a task, an email and links to the form", async () => {
    await invite();
    const { id, due } = await makeReady(2);
    await sweepLater(deps);

    expect(await readHome("desk")).toContain(deskTask);
    expect(listSubjects("desk").join()).toContain(deskTask);
    for (const text of [await readBoard(), await readDossier(2)]) {
      expect(text).toContain(mayMiss);
      expect(text).toContain(formLink);
    }
    expect((await deps.nominations.find(id))?.due).toBe(due);
  });

  it.each<[string, Partial<Nomination>, string]>([
    ["on hold", { objected: "2022-10-19T03:00:00.000Z" }, "10-20"],
    [
      "published until the meeting",
      { published: { from: endOfDay("2022-10-18"), until: endOfDay("2022-11-01") } },
      "10-20",
    ],
    ["after the meeting's day", {}, "11-02"],
  ])("asks for no second vote %s", async (_case, changes, today) => {
    await invite();
    await makeReady(2, changes);
    setDay(today);
    expect(await readHome("desk")).not.toContain(deskTask);
    expect(`${await readBoard()} ${await readDossier(2)}`).not.toContain(formLink);
  });

  it("is no task if too few members may vote on it", async () => {
    await invite();
    await makeReady(2, { wait: { voteObstacle: "recusals" } });
    expect(await readHome("desk")).not.toContain(deskTask);
  });

  describe("because the desk kept it back", () => {
    const keptReason = "Chờ xác minh số liệu";
    async function keepBack() {
      await startSeason();
      await makeReady(1);
      await makeReady(2);
      setDay("10-20");
      await deps.open(1, { ...meeting, nominations: [anId("n", 1)], keptReason }, "council");
    }

    it("is not asked for, and is not called in time", async () => {
      await keepBack();
      const pages = `${await readBoard()} ${await readDossier(2)}`;
      expect(await readHome("desk")).not.toContain(deskTask);
      expect([pages.includes(mayMiss), pages.includes(formLink)]).toEqual([true, false]);
    });

    it("is proposed for the next vote if nobody else waits", async () => {
      await keepBack();
      expect(fillServedForm(await sendForm("desk", "council")).getAll("nominations")).toEqual([anId("n", 2)]);
    });

    it("stays off the form of a second vote, with its reason", async () => {
      await keepBack();
      await makeReady(3);
      const form = fillServedForm(await sendForm("desk", "council"));
      expect([form.getAll("nominations"), form.get("keptReason")?.trim()]).toEqual([[anId("n", 3)], keptReason]);
    });
  });

  it("reaches the desk's home page at once, behind a list that fills its queue", async () => {
    await invite(maxRows.queue + 1);
    const fields = { id: anId("n", 900), award: "MERIT_CHAIR", visit: 0 } as const;
    await deps.nominations.save({ after: aNominationInStage(deps.clock.now(), ["council-vote"], fields), events: [] });
    await openStage(deps, { nominationId: fields.id, current: 0, visit: 1, taskToken: "token" });

    const { requests } = await meter.measure(() => openHome("desk"));
    expect(await readHome("desk")).toContain(deskTask);
    expect(requests).toBeLessThanOrEqual(pageReadBudget.requests);
  });

  it("is counted on a large board until a second vote lists it", async () => {
    await invite(maxNamedDossiers);
    await makeReady(900);
    await makeReady(901, { published: { from: deps.clock.now(), until: endOfDay("2022-11-03") } });
    expect(await readBoard()).toMatch(new RegExp(`${formLink}.*${mayMiss}: 1.*Không kịp họp Hội đồng: 1`, "su"));

    await deps.open(2, { ...meeting, nominations: [anId("n", 900)] }, "council");
    const board = await readBoard();
    expect([board.includes(mayMiss), board.includes("Không kịp họp Hội đồng: 1")]).toEqual([false, true]);
  });

  it.each([
    ["01/11/2022", false],
    ["02/11/2022", true],
  ])("the preview of a vote on %s says that this is not the planned day: %s", async (day, isSaid) => {
    await startSeason();
    await makeReady(1);
    const preview = await readPreview("desk", "council", { opensDate: day, date: day });
    expect(preview.includes(`Phiên này mở ngày ${day}, khác ngày Hội đồng dự kiến họp`)).toBe(isSaid);
  });
});

it("warns on the preview of a cluster's vote that would open after the cutoff", async () => {
  await startSeason();
  await deps.nominate(1, "kon-tum");
  const days = { opensDate: "18/10/2022", opensTime: "08:00", date: "18/10/2022" };
  expect(await readPreview(leader, "cluster", days)).toMatch(/Không kịp họp Hội đồng.*chậm nhất ngày 17\/10\/2022/su);
});

it.each([
  ["2022-10-17", false],
  ["2022-10-18", true],
])("tells a cluster's members their last day for the council, if their vote closes on %s: %s", async (date, isTold) => {
  await startSeason();
  await deps.nominate(1, "kon-tum");
  await deps.open(1, { date });
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "token" });

  const invitation = deps.mails.find(({ kind, to }) => kind === "ballot-asked" && to.personId === leader)!;
  const ballot = parsePage(await deps.ballotRoute(aBallotRequest(deps.ballotToken(leader))));
  const lastDay = /bình\s+xét\s+xong\s+chậm\s+nhất\s+ngày\s+17\/10\/2022/u;
  expect([lastDay.test(invitation.text), lastDay.test(ballot.text)]).toEqual([isTold, isTold]);
  expect(invitation.subject.includes("để kịp họp Hội đồng")).toBe(isTold);
});
