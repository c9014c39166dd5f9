// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { verifyNominations } from "#functions/audit/verify/verify-nominations.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { loadUploadDestination } from "#functions/nominations/documents/upload-destination.ts";
import { correctScore } from "#functions/nominations/scores/correction/correct-score.handler.ts";
import { loadStageTurn } from "#functions/nominations/turn/load-turns.ts";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import { buildExportedHistory } from "#functions/reports/export/history.rules.ts";
import { answerMeeting } from "#functions/votes/bloc-meeting/answer-meeting.handler.ts";
import { recordMeeting } from "#functions/votes/bloc-meeting/record-meeting.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { loadHeldCounts } from "#functions/work/stalls/load-held-counts.ts";
import { loadWaits } from "#functions/work/stalls/load-waits.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const id = anId("n", 1);
const reason = "Gõ nhầm hai chữ số";

/** Unit 1 has 59 points and unit 2 has 90. `lan` and `hai` review in their province. */
async function start(seats: (readonly [string, string, string])[] = [["reviewer", "lm-kon-tum", "hai"]]) {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], season: { flagsPerCluster: 1 }, seats });
  await deps.nominate(1, 59);
  await deps.nominate(2, 90);
}

/** The same stores, in a registry that these people have left. */
function without(hasLeft: (personId: string) => boolean): BlocFixture {
  const listSeatHolders: typeof deps.registry.listSeatHolders = async (...query) =>
    (await deps.registry.listSeatHolders(...query)).filter(({ person }) => !hasLeft(person.id));
  return { ...deps, registry: { ...deps.registry, listSeatHolders } };
}
const withOnlyLan = () => without((personId) => personId !== "lan");

async function post(who: string, fields: Record<string, string>, stores = deps) {
  const form = { seen: String((await deps.findNomination(1)).eventCount), ...fields };
  return parsePage(await correctScore(stores, deps.request(who, `/nominations/${id}/correct-score`, form, { id })));
}
const correct = (stores = deps, score = "96,5") => post("lan", { act: "correct", score, reason }, stores);
const confirm = (who: string, score = "96,5", stores = deps) => post(who, { act: "confirm", score }, stores);

async function readScores() {
  const { appraisedScore, proposedScore } = await deps.findNomination(1);
  return [appraisedScore, proposedScore?.score];
}
const listTaskKinds = async (who: string) => (await loadTasks(deps, deps.viewer(who))).rows.map(({ kind }) => kind);

async function draftMeeting() {
  const fields = { date: "08/10/2022", present: "5", [`rank-${id}`]: "1", [`rank-${anId("n", 2)}`]: "none" };
  const path = `/meetings/new?season=${blocSeason.id}&cluster=lm-kon-tum-khoi-1`;
  const page = parsePage(await recordMeeting(deps, deps.request("can-bo-1", path, fields)));
  const meetingId = page.location?.split("/").at(-1) ?? "";
  if (meetingId !== "") {
    const destination = await loadUploadDestination(deps, { nominationId: meetingId, slot: "minutes" });
    await destination?.addFile(anAcceptedFile(meetingId, "minutes"));
  }
  return { page, meetingId };
}

async function answerRecord(meetingId: string, act: string, stores = deps) {
  const files = { createUploadForm: () => Promise.resolve({ url: "/store", fields: {}, maxBytes: 1 }) } as never;
  const fields = { act, reason, seen: String((await deps.sessions.findMeeting(meetingId))?.version) };
  const request = deps.request("can-bo-1", `/meetings/${meetingId}`, fields, { id: meetingId });
  return parsePage(await answerMeeting({ ...stores, files }, request));
}

/** Lets `rival` finish just before the first call of `write`. */
function after<Args extends unknown[], Result>(rival: () => Promise<unknown>, write: (...args: Args) => Result) {
  let isFirst = true;
  return async (...args: Args) => {
    if (isFirst) {
      isFirst = false;
      await rival();
    }
    return await write(...args);
  };
}

describe("a correction", () => {
  it("takes effect when a second person types the same score, and then decides a tie", async () => {
    await start();
    await correct();
    expect(await readScores()).toEqual([59, 96.5]);
    expect((await confirm("lan")).status).toBe(403);
    expect((await confirm("hai", "95")).status).toBe(422);
    expect(await readScores()).toEqual([59, 96.5]);

    await confirm("hai");
    expect(await readScores()).toEqual([96.5, undefined]);
    await deps.openVote("can-bo-1", [1, 2]);
    for (const unit of range(1, 6)) await deps.cast(unit, [1, 2], () => true);
    await deps.count();
    const results = (await deps.sessions.find(deps.sessionId))?.results[0]?.candidates;
    expect(results?.find(({ rank }) => rank === 1)?.nominationId).toBe(id);
  });

  it("takes effect at once where there is no second person", async () => {
    await start();
    await correct(withOnlyLan());
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it("can be finished by its author once every second person has left", async () => {
    await start();
    await correct();
    await confirm("lan", "96,5", withOnlyLan());
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it("passes to the desk when the other reviewer has left", async () => {
    await start();
    await correct();
    const stores = without((personId) => personId === "hai");
    expect((await confirm("lan", "96,5", stores)).status).toBe(403);
    await confirm("desk", "96,5", stores);
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it.each([
    ["the province has no other reviewer", []],
    [
      "the other reviewer works at the nominee",
      [
        ["reviewer", "lm-kon-tum", "hai"],
        ["officer", "mau-1", "hai"],
      ],
    ],
  ] as const)("is the desk's task if %s", async (_case, seats) => {
    await start([...seats]);
    await correct();
    await sweepDeadlines(deps);
    expect(await listTaskKinds("desk")).toContain("score");
    expect((await confirm("lan")).status).toBe(403);
    await confirm("desk");
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it("is neither open to a reviewer who works at the nominee, nor her task", async () => {
    await start([
      ["reviewer", "lm-kon-tum", "hai"],
      ["officer", "mau-1", "hai"],
    ]);
    await correct();
    expect(await listTaskKinds("hai")).not.toContain("score");
    await expect(confirm("hai")).rejects.toThrow(Forbidden);
    await expect(post("hai", { act: "withdraw" })).rejects.toThrow(Forbidden);
  });

  it("stays the second person's task after its author has left", async () => {
    await start();
    await correct();
    const roles = deps.viewer("lan").seats.map((seat) => ({ ...seat, until: "2022-10-01" }));
    await deps.importRegistryFile(RegistryFile.parse({ roles }));
    expect(await listTaskKinds("hai")).toContain("score");
    await confirm("hai");
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it("can still be confirmed after its season has closed and its unit has ended", async () => {
    await start();
    await correct();
    const unit = { ...(await deps.registry.findOrganisation("mau-1")), until: "2022-10-31" };
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [unit] }));
    deps.setNow("2023-03-06T03:00:00.000Z");
    await sweepDeadlines(deps);
    expect(await listTaskKinds("hai")).toContain("score");
    await confirm("hai");
    expect(await readScores()).toEqual([96.5, undefined]);
  });

  it("is not replaced by a different one while it waits", async () => {
    await start();
    await correct();
    expect((await post("hai", { act: "correct", score: "80", reason })).status).toBe(409);
    expect(await readScores()).toEqual([59, 96.5]);
  });

  it.each([{ appraisedScore: 99 }, { appraisedScore: 59 }])("verifies, unless it is changed to %j", async (set) => {
    await start();
    await correct();
    await confirm("hai");
    const stores = { ...deps, checkpoints: { listAll: () => Promise.resolve([]) } } as never;
    const listChanged = async () =>
      (await verifyNominations(stores, [id])).checks
        .flatMap(({ differences }) => differences)
        .filter((difference) => difference.includes("was changed"));
    expect(await listChanged()).toEqual([]);

    await dynamoWorkTable(localConfig.tables.work).write([{ at: keys.nomination(id), set }]);
    expect(await listChanged()).toEqual([expect.stringContaining("nomination was changed after it was recorded")]);
  });

  it("is the second person's task and turn until it is answered", async () => {
    await start();
    await correct();
    expect(await listTaskKinds("hai")).toContain("score");
    expect(await listTaskKinds("lan")).toContain("ownScore");
    expect(await listTaskKinds("lan")).not.toContain("score");
    const [wait] = await loadWaits(deps, [await deps.findNomination(1)]);
    expect([wait?.turn?.waitsFor, wait?.people.map((person) => person.id)]).toEqual(["score", ["hai"]]);

    await confirm("hai");
    expect(await listTaskKinds("hai")).not.toContain("score");
  });

  it("enters the exported history once, however often its forms arrive", async () => {
    await start();
    const seen = String((await deps.findNomination(1)).eventCount);
    const repeat = () => post("lan", { act: "correct", score: "96,5", reason, seen });
    const replies = [await repeat(), await repeat(), await confirm("hai"), await confirm("hai"), await repeat()];
    expect(replies.map(({ status }) => status)).toEqual([303, 303, 303, 303, 303]);

    const events = await deps.nominations.listEvents(id);
    const submitted = { ...events[0]!, kind: "submitted", number: 0, facts: {} } as const;
    const history = buildExportedHistory([submitted, ...events], { people: [], organisations: [] }).slice(1);
    expect(history.map(({ title, lines }) => [title, ...lines].join("; "))).toEqual([
      `Đề nghị sửa điểm thẩm định; Từ 59 thành 96,5 điểm; Lý do: ${reason}`,
      `Sửa điểm thẩm định; Từ 59 thành 96,5 điểm; Lý do: ${reason}`,
    ]);
  });

  it("is not revived by its old form after it was withdrawn", async () => {
    await start();
    const fields = { act: "correct", score: "96,5", reason, seen: String((await deps.findNomination(1)).eventCount) };
    await post("lan", fields);
    await post("hai", { act: "withdraw" });
    expect((await post("lan", fields)).status).toBe(409);
    expect((await confirm("hai")).status).toBe(409);
    expect(await readScores()).toEqual([59, undefined]);
  });

  it("ends with its dossier's withdrawal", async () => {
    await start();
    await correct();
    await withdrawDossier(deps, id, deps.viewer("can-bo-1").seats[0]!);
    expect((await confirm("hai")).status).toBe(409);
    expect(await readScores()).toEqual([59, undefined]);
    expect((await deps.openVote("can-bo-1", [2])).status).toBe(303);
  });

  it.each(["8,5", "96,25", "100,5", "59", ""])("refuses the score “%s”", async (score) => {
    await start();
    expect((await correct(deps, score)).status).toBe(422);
    expect(await readScores()).toEqual([59, undefined]);
  });

  it("is not open to the unit or to another province", async () => {
    await start();
    const fields = { act: "correct", score: "95", reason };
    await expect(post("can-bo-1", fields)).rejects.toThrow(Forbidden);
    await expect(post("binh", fields)).rejects.toThrow(NotFound);
  });
});

describe("a waiting correction", () => {
  async function waitPastDeadline() {
    await start();
    await correct();
    deps.setNow("2023-03-06T03:00:00.000Z");
  }
  const readDueDay = async (unit: number) => (await deps.findNomination(unit)).due?.slice(0, 10);

  it.each([[[1, 2]], [[2]]])("keeps a vote on the units %j from opening, until it is withdrawn", async (units) => {
    await start();
    await correct();
    expect((await deps.openVote("can-bo-1", units)).text).toContain("Điểm thẩm định đang được sửa: HTX mẫu 01");
    expect(await deps.sessions.find(deps.sessionId)).toBeUndefined();

    await post("lan", { act: "withdraw" });
    expect((await deps.openVote("can-bo-1", units)).status).toBe(303);
  });

  it.each([
    ["confirmed", () => confirm("hai")],
    ["withdrawn", () => post("hai", { act: "withdraw" })],
    ["ended with its dossier", () => withdrawDossier(deps, id, deps.viewer("can-bo-1").seats[0]!)],
  ])("pauses the leader's task and the rivals' deadline, until it is %s", async (_ending, end) => {
    await start();
    const readRivalsTurn = async () => loadStageTurn(deps, await deps.findNomination(2));
    await correct();
    expect(await listTaskKinds("can-bo-1")).not.toContain("blocSession");
    expect(await readRivalsTurn()).toMatchObject({ waitsFor: "score", deadline: undefined });

    await end();
    expect(await listTaskKinds("can-bo-1")).toContain("blocSession");
    expect((await readRivalsTurn())?.waitsFor).toBe("vote");
  });

  it("leaves its bloc five working days to vote, however long it waited", async () => {
    await waitPastDeadline();
    await confirm("hai");
    expect([await readDueDay(1), await readDueDay(2)]).toEqual(["2023-03-13", "2023-03-13"]);
  });

  it("leaves those days also if it ends with its dossier", async () => {
    await waitPastDeadline();
    await withdrawDossier(deps, id, deps.viewer("can-bo-1").seats[0]!);
    expect(await readDueDay(2)).toBe("2023-03-13");
  });

  it("gets those days once from the sweep, if the confirmation's request dies", async () => {
    await waitPastDeadline();
    const listByStage = () => Promise.reject(new Error("Cut off"));
    const dying = { ...deps, nominations: { ...deps.nominations, listByStage } };
    await expect(confirm("hai", "96,5", dying)).rejects.toThrow("Cut off");

    await sweepDeadlines(deps);
    deps.setNow("2023-03-07T03:00:00.000Z");
    await sweepDeadlines(deps);
    expect([await readDueDay(1), await readDueDay(2)]).toEqual(["2023-03-13", "2023-03-13"]);
    expect((await deps.findNomination(2)).holder?.role).toBe("officer");
  });

  it("leaves the board no deadline of its bloc to count as missed, until it ends", async () => {
    await waitPastDeadline();
    const loadCounts = async () => loadHeldCounts(deps, await deps.nominations.countOpen(), {}, "all");
    expect(await loadCounts()).toMatchObject([{ isLate: false }, { isLate: false }]);

    const request = deps.request("admin", "/desk");
    const pageContext = { ...request.pageContext, ownAlliance: { id: "lm-kon-tum", name: "Kon Tum" } };
    const board = parsePage(await showDesk(deps, { ...request, pageContext }));
    expect(board.text).toContain("Đang vướng 2");
    expect(board.text).not.toContain("Chờ mở phiên bỏ phiếu");

    await confirm("hai");
    expect(await loadCounts()).toMatchObject([{ count: 2, due: "2023-03-13" }]);
  });

  it("pauses the bloc to which its dossier moves, and frees the former one", async () => {
    await waitPastDeadline();
    const clusters = [aBloc(1, range(2, 6)), aBloc(2, [7, 1, 8, 9])];
    await deps.registry.saveEdit({ clusters }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
    await deps.nominate(8);
    await sweepDeadlines(deps);
    expect(await listTaskKinds("can-bo-7")).not.toContain("blocSession");
    expect(await listTaskKinds("can-bo-2")).toContain("blocSession");

    await confirm("hai");
    expect(await listTaskKinds("can-bo-7")).toContain("blocSession");
  });

  it("pauses its bloc also after another dossier's correction has ended", async () => {
    await start();
    await deps.nominate(3);
    const other = anId("n", 2);
    const postForOther = async (fields: Record<string, string>) => {
      const form = { ...fields, seen: String((await deps.findNomination(2)).eventCount) };
      await correctScore(deps, deps.request("lan", `/nominations/${other}/correct-score`, form, { id: other }));
    };
    await correct();
    await postForOther({ act: "correct", score: "80", reason });
    await postForOther({ act: "withdraw" });
    expect(await listTaskKinds("can-bo-1")).not.toContain("blocSession");
  });

  it("does not pause a vote that runs without its dossier", async () => {
    await start();
    await deps.openVote("can-bo-1", [2]);
    await correct();
    expect(await readScores()).toEqual([59, 96.5]);
    expect((await loadStageTurn(deps, await deps.findNomination(2)))?.waitsFor).toBe("ballots");
  });

  it("keeps a meeting from being entered or sent", async () => {
    await start();
    const { meetingId } = await draftMeeting();
    await correct();
    expect((await draftMeeting()).page.status).toBe(409);
    expect((await answerRecord(meetingId, "send")).text).toContain("đang được sửa");
    expect((await deps.sessions.findMeeting(meetingId))?.state).toBe("draft");
  });

  it("lets a meeting's earlier draft be sent once it is confirmed, because a record holds no score", async () => {
    await start();
    const { meetingId } = await draftMeeting();
    await correct();
    await confirm("hai");
    await answerRecord(meetingId, "send");
    expect((await deps.sessions.findMeeting(meetingId))?.state).toBe("waiting");
  });

  it("stops a vote that it overtakes, also one that keeps its dossier back", async () => {
    await start();
    Object.assign(deps, { sessions: { ...deps.sessions, create: after(correct, deps.sessions.create) } });
    await deps.openVote("can-bo-1", [2]);
    expect(await readScores()).toEqual([59, 96.5]);
    expect(await deps.sessions.find(deps.sessionId)).toBeUndefined();
  });

  it("stops a meeting's record that it overtakes", async () => {
    await start();
    const { meetingId } = await draftMeeting();
    const sessions = { ...deps.sessions, saveMeeting: after(correct, deps.sessions.saveMeeting) };
    await answerRecord(meetingId, "send", { ...deps, sessions });
    expect((await deps.sessions.findMeeting(meetingId))?.state).toBe("draft");
  });
});

describe("a score", () => {
  async function expectLocked(stores = deps) {
    expect((await correct(stores)).text).toContain("không sửa được điểm nữa");
    expect(await readScores()).toEqual([59, undefined]);
  }

  it("is locked by a vote, also after that decided nothing", async () => {
    await start();
    await deps.openVote("can-bo-1", [1, 2]);
    await expectLocked();
    await deps.count();
    await deps.announce();
    await expectLocked();
  });

  it("is locked by a vote that overtakes its correction", async () => {
    await start();
    // Noting concerns and inviting voters write to the nomination, which would stop the correction anyway.
    await refreshConcerns(deps, [await deps.findNomination(1)]);
    const fields = { id: deps.sessionId, step: "open", title: "Bình xét", date: "16/10/2022", time: "17:00" };
    const form = { ...fields, nominations: id, keptReason: "Xét ở phiên sau" };
    const open = () => openSessionRoute(deps, deps.request("can-bo-1", deps.openPath, form));
    const save = after(open, deps.nominations.save);
    await expectLocked({ ...withOnlyLan(), nominations: { ...deps.nominations, save } });
  });

  it("is locked by a meeting's record, also after that was taken back", async () => {
    await start();
    const { meetingId } = await draftMeeting();
    await answerRecord(meetingId, "send");
    await expectLocked();
    await answerRecord(meetingId, "return");
    expect((await deps.sessions.findMeeting(meetingId))?.state).toBe("draft");
    await expectLocked();
  });

  it.each([
    [undefined, 303],
    [1, 409],
  ])("after a vote that was cancelled with %s ballots, answers a correction with %i", async (cast, status) => {
    await start();
    await deps.openVote("can-bo-1", [1, 2]);
    const cancelled = { at: deps.clock.now(), by: "lan", name: "Y Lan", reason, ...(cast && { cast }) };
    await deps.sessions.save({ ...(await deps.sessions.find(deps.sessionId))!, state: "cancelled", cancelled });
    expect((await correct()).status).toBe(status);
  });
});
