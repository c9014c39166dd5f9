// @module-tag premerge

import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { loadUploadDestination } from "#functions/nominations/documents/upload-destination.ts";
import { loadTurns } from "#functions/nominations/turn/load-turns.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { answerMeeting } from "#functions/votes/bloc-meeting/answer-meeting.handler.ts";
import { recordMeeting } from "#functions/votes/bloc-meeting/record-meeting.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aNominationInStage, anAcceptedFile, stageRecordFor } from "#test/support/a-nomination.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range, unitName } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

const leader = "can-bo-1";
const season = aProvincialSeason({ meritsPerCluster: undefined });
const bothDays =
  "Đợt xét nhận hồ sơ đến hết ngày 31/12/2022. Liên minh HTX tỉnh được nhập hồ sơ giấy nộp đúng hạn đến hết ngày 16/01/2023.";
const notInVote = "Hồ sơ này không có trong phiên bỏ phiếu đóng lúc 17:00";

let deps: BlocFixture;
beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6)), aBloc(2, range(7, 12))], season });
  await deps.nominate(2, 71);
});
afterEach(() => deps.close());

const changeSeason = (changes: object) =>
  deps.importRegistryFile(RegistryFile.parse({ seasons: [{ ...season, ...changes }] }));
const sweep = async () => {
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
};
const listTasks = async (who: string) =>
  (await loadTasks(deps, deps.viewer(who))).rows.flatMap(({ tasks }) => tasks).filter(({ isStage }) => isStage);
const mailsTo = (who: string, text: string) =>
  deps.mails.filter((mail) => mail.to.personId === who && mail.text.includes(text));
const readDossier = async (unit: number) =>
  parsePage(await showDossier(deps, deps.request(`can-bo-${unit}`, "/", undefined, { id: anId("n", unit) }))).text;

/** Stores a flag dossier that its reviewer has yet to appraise. */
function submit(unit: number, changes: Partial<Nomination> = {}) {
  const ownerId = `mau-${unit}`;
  const after = aNominationInStage(deps.clock.now(), ["province-review", "cluster-vote", "dispatch"], {
    id: anId("n", unit),
    seasonId: season.id,
    award: "FLAG_PROVINCE",
    ownerId,
    nominee: { kind: "collective", name: unitName(unit), organisationId: ownerId },
    holder: { role: "reviewer", organisationId: "lm-kon-tum" },
    clusterId: undefined,
    ...changes,
  });
  return deps.nominations.save({ after, events: [], stage: stageRecordFor(after, "review") });
}

async function postOpening(fields: Record<string, string> = {}) {
  const form = { id: deps.sessionId, title: "Bình xét", date: "30/10/2022", time: "17:00", nominations: anId("n", 2) };
  return parsePage(await openSessionRoute(deps, deps.request(leader, deps.openPath, { ...form, ...fields })));
}

async function giveAwayFlag() {
  await deps.openVote(leader, [2]);
  for (const unit of [1, 3, 4, 5, 6]) await deps.cast(unit, [2], () => true);
  await deps.count();
  await deps.announce();
}

it("offers the vote during intake without an email, and lets nothing lapse", async () => {
  for (const day of ["2022-10-11", "2022-11-15", "2022-12-28"]) {
    deps.setNow(`${day}T03:00:00.000Z`);
    await sweep();
  }
  expect(await listTasks(leader)).toMatchObject([{ kind: "blocSession", isOptional: true, intakeEnds: "2023-01-16" }]);
  expect(mailsTo(leader, "Tổ chức bình xét")).toEqual([]);
  const { id, visit } = await deps.findNomination(2);
  expect(await escalateStage(deps, { nominationId: id, visit })).toMatchObject({ outcome: "waiting" });
  expect(await deps.nominations.listEvents(id)).toEqual([]);
});

it("gives the units' last day and the office's on the leader's home page", async () => {
  expect(parsePage(await showHome(deps, deps.request(leader, "/"))).text).toContain(bothDays);
});

it("asks for the vote once intake has ended, with all its working days", async () => {
  deps.setNow("2023-01-17T03:00:00.000Z");
  await sweep();
  const [task] = await listTasks(leader);
  expect([task?.isOptional, task?.deadline?.due]).toEqual([undefined, expect.stringMatching(/^2023-02-[12]/u)]);
  expect(mailsTo(leader, "Tổ chức bình xét")).toHaveLength(1);
});

it("moves the deadline once when the season is extended", async () => {
  await changeSeason({ closes: "2023-03-03" });
  await sweep();
  await sweep();
  const { id, visit, due, wait } = await deps.findNomination(2);
  expect([due, wait?.extensions]).toMatchObject(["2023-04-14T16:59:59.999Z", [{ reason: "intake" }]]);
  expect((await deps.nominations.findStage(id, visit))?.due).toBe(due);
});

it("brings the deadline forward when the season is shortened", async () => {
  await changeSeason({ closes: "2022-10-14", rescheduledAt: "2022-10-12T03:00:00.000Z" });
  deps.setNow("2022-10-12T04:00:00.000Z");
  await sweep();
  await sweep();
  expect(await deps.findNomination(2)).toMatchObject({ due: "2022-11-25T16:59:59.999Z", wait: { extensions: [{}] } });
});

it("names the end of intake and the bloc's submitted rivals in the preview", async () => {
  await submit(3);
  await submit(4, { state: "returned", holder: { role: "officer", organisationId: "mau-4" } });
  await deps.nominate(5);
  await submit(6, { award: "MERIT_PROVINCE" });
  await submit(1, { state: "draft" });
  await submit(7);
  const { text } = await postOpening();
  expect(text).toContain(bothDays);
  expect(text).toContain("lần bình xét này: HTX mẫu 03; HTX mẫu 04; HTX mẫu 05.");
});

it("says that rivals may be missing if more than 200 dossiers are in review", async () => {
  const warning = "không được nêu tên ở đây";
  for (const number of range(101, 299)) await submit(3, { id: anId("n", number) });
  expect((await postOpening()).text).not.toContain(warning);
  await submit(4);
  await submit(5);
  expect((await postOpening()).text).toContain(warning);
});

it("opens an early vote only with the tick, if the form asked for it", async () => {
  expect((await postOpening()).html).toContain('name="consentAsked"');
  expect((await postOpening({ step: "open", consentAsked: "yes" })).status).toBe(422);
  expect(await deps.sessions.find(deps.sessionId)).toBeUndefined();
  expect((await postOpening({ step: "open", consentAsked: "yes", consent: "yes" })).status).toBe(303);
});

it("asks for no tick after intake, unless a rival is missing", async () => {
  await changeSeason({ closes: "2022-09-01" });
  expect((await postOpening()).html).not.toContain("consentAsked");
  await submit(3);
  expect((await postOpening()).html).toContain("consentAsked");
});

it("tells each dossier that is left out, on its page and once by email", async () => {
  await submit(3);
  await submit(7);
  await deps.nominate(4);
  await deps.openVote(leader, [2]);
  await deps.nominate(5);
  await sweep();
  await sweep();
  for (const unit of [2, 3, 4, 5, 7]) {
    const isLeftOut = unit !== 2 && unit !== 7;
    const text = await readDossier(unit);
    expect([unit, text.includes(notInVote), text.includes("Chờ phiên bỏ phiếu đóng")]).toEqual([
      unit,
      isLeftOut,
      unit === 2,
    ]);
    expect(mailsTo(`can-bo-${unit}`, notInVote)).toHaveLength(isLeftOut ? 1 : 0);
  }
});

it("names the rival in the minutes, although the post had no tick", async () => {
  await submit(3);
  await giveAwayFlag();
  const draw = vi.spyOn(deps, "drawMinutes");
  await printMinutes(deps, deps.request(leader, "/", undefined, { id: deps.sessionId }));
  expect(draw.mock.calls[0]?.[0].opening.join(" ")).toMatch(/đến hết ngày 16\/01\/2023\..*: HTX mẫu 03\./u);
});

it("links the reviewer of a dossier without a place to her own season's form", async () => {
  await giveAwayFlag();
  await deps.nominate(3, 98);
  await sweep();
  const { links } = parsePage(await showHome(deps, deps.request("lan", "/")));
  expect(links.map(({ href }) => href)).toContain(`/province/seasons/${season.id}`);
});

it.each([
  ["a place", giveAwayFlag, {}],
  [
    "a bloc",
    () => Promise.resolve(),
    { ownerId: "htx-po-ko", nominee: { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } },
  ],
] as const)(
  "does not offer a reviewer to refuse her own unit's dossier that lacks %s",
  async (_what, arrange, changes) => {
    await arrange();
    await ("ownerId" in changes ? submit(3, { ...changes, current: 1 }) : deps.nominate(3, 98));
    await sweep();
    const isOffered = async () =>
      parsePage(await showHome(deps, deps.request("lan", "/"))).html.includes(`${anId("n", 3)}/refuse`);
    expect(await isOffered()).toBe(true);
    const { person, seats } = deps.viewer("lan");
    const officer = { ...seats[0]!, role: "officer", organisationId: (await deps.findNomination(3)).ownerId } as const;
    const viewer = { person, seats: [...seats, officer] };
    const { html } = parsePage(await showHome(deps, aSignedInRequest(viewer)));
    expect(html).not.toContain(`${anId("n", 3)}/refuse`);
  },
);

it("gives a dossier without a place to the reviewer, until she allows another", async () => {
  await giveAwayFlag();
  await deps.nominate(3, 98);
  const listOwn = async (who: string) => (await listTasks(who)).filter(({ subject }) => subject.id === anId("n", 3));
  await sweep();
  const turns = await loadTurns(deps, [await deps.findNomination(3)]);
  expect(turns.get(anId("n", 3))?.seat?.role).toBe("reviewer");
  await sweep();
  expect(await listOwn("lan")).toMatchObject([{ kind: "noPlace", href: `/desk/nominations/${anId("n", 3)}/refuse` }]);
  expect((await deps.findNomination(3)).wait?.extensions).toHaveLength(1);
  expect([await listOwn(leader), (await loadTasks(deps, deps.viewer("desk"))).rows.map(({ kind }) => kind)]).toEqual([
    [],
    expect.not.arrayContaining(["stalled"]),
  ]);
  expect(await readDossier(3)).toContain("khối không còn suất cho hồ sơ này");
  await changeSeason({ flagsPerCluster: 2 });
  await sweep();
  expect([await listOwn(leader), await listOwn("lan")]).toMatchObject([[{ kind: "blocSession" }], []]);
});

it("warns an early meeting's author and its confirmer, who has an ordinary deadline, and tells the rival", async () => {
  await submit(3);
  const result = { date: "08/10/2022", present: "5", [`rank-${anId("n", 2)}`]: "1", consentAsked: "yes" };
  const path = `/meetings/new?season=${season.id}&cluster=lm-kon-tum-khoi-1`;
  const record = async (fields: object) =>
    parsePage(await recordMeeting(deps, deps.request(leader, path, { ...result, ...fields })));
  expect(await record({})).toMatchObject({ status: 422, text: expect.stringContaining("HTX mẫu 03") as string });
  const id = (await record({ consent: "yes" })).location!.split("/").at(-1)!;
  await (
    await loadUploadDestination(deps, { nominationId: id, slot: "minutes" })
  )?.addFile(anAcceptedFile(id, "minutes"));
  const answer = async (who: string, act?: string) => {
    const seen = String((await deps.sessions.findMeeting(id))?.version);
    return parsePage(
      await answerMeeting(deps, deps.request(who, "/", act ? { act, seen, checked: "yes" } : undefined, { id })),
    );
  };
  await submit(4);
  await answer(leader, "send");
  await sweep();
  expect((await answer("lan")).text).toContain("HTX mẫu 03; HTX mẫu 04");
  const task = (await listTasks("lan")).find(({ kind }) => kind === "blocMeeting");
  expect([task?.isOptional, task?.deadline?.due]).toEqual([undefined, expect.stringMatching(/^2022-1[01]/u)]);
  await answer("lan", "confirm");
  expect(mailsTo("can-bo-3", "không có trong kết quả cuộc họp bình xét ngày 08/10/2022")).toHaveLength(1);
});
