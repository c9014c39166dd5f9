// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { loadUploadDestination } from "#functions/nominations/documents/upload-destination.ts";
import { answerMeeting } from "#functions/votes/bloc-meeting/answer-meeting.handler.ts";
import { recordMeeting } from "#functions/votes/bloc-meeting/record-meeting.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range } from "#test/support/bloc-fixture.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";

let deps: BlocFixture;
let id: string;

beforeEach(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], units: 6 });
  await deps.nominate(2);
  const path = `/meetings/new?season=${blocSeason.id}&cluster=lm-kon-tum-khoi-1`;
  const fields = { date: "08/10/2022", present: "5", [`rank-${anId("n", 2)}`]: "1" };
  id = (await recordMeeting(deps, deps.request("can-bo-1", path, fields))).headers!["location"]!.split("/").at(-1)!;
  const destination = await loadUploadDestination(deps, { nominationId: id, slot: "minutes" });
  await destination!.addFile(anAcceptedFile(id, "minutes"));
});
afterEach(() => deps.close());

async function act(who: string, fields: Record<string, string>, using = deps) {
  const seen = String((await deps.sessions.findMeeting(id))?.version);
  return answerMeeting(using, deps.request(who, `/meetings/${id}`, { seen, ...fields }, { id }));
}

async function dieAndSweep(who: string, fields: Record<string, string>) {
  await cutOff(deps, "sessions.saveMeeting", (dying) => act(who, fields, dying));
  await sweepLater(deps);
}

const listMailed = (idPrefix: string) =>
  deps.mails.filter((mail) => mail.id.startsWith(idPrefix)).map(({ to }) => to.personId);

it("asks the reviewer after a sending that died", async () => {
  await dieAndSweep("can-bo-1", { act: "send" });
  expect((await loadTasks(deps, deps.viewer("lan"))).rows.map(({ kind }) => kind)).toContain("blocMeeting");
  expect(await deps.findNomination(2)).toMatchObject({ blocMeeting: { id }, holder: { role: "reviewer" } });
});

it("gives the record back to its author after a return that died", async () => {
  await act("can-bo-1", { act: "send" });
  await dieAndSweep("lan", { act: "return", reason: "Thiếu chữ ký của thư ký" });
  expect((await deps.findNomination(2)).blocMeeting).toBeUndefined();
  expect(listMailed("meeting-returned")).toEqual(["can-bo-1"]);
});

it("records and announces the result after a confirmation that died", async () => {
  await act("can-bo-1", { act: "send" });
  await dieAndSweep("lan", { act: "confirm", checked: "yes" });
  expect(await deps.sessions.findMeeting(id)).toMatchObject({ state: "confirmed" });
  expect((await deps.findNomination(2)).blocResult).toMatchObject({ rank: 1 });
  expect(listMailed("meeting-confirmed")).toHaveLength(6);
});

it("refuses a meeting on a resubmitted dossier whose vote has not opened again", async () => {
  const before = await deps.findNomination(2);
  const stage = (await deps.nominations.findStage(before.id, before.visit))!;
  const answered = { ...stage, kind: "revision", answer: { outcome: "advanced" } } as const;
  const after = { ...before, resubmittedTo: "cluster-vote" } as const;
  await deps.nominations.save({ before, after, events: [], stage: answered });
  expect((await act("can-bo-1", { act: "send" })).status).toBe(422);
  expect(await deps.sessions.findMeeting(id)).toMatchObject({ state: "draft" });
});
