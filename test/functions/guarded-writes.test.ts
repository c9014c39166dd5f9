// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifySeats } from "#functions/audit/verify/verify-seats.ts";
import { applyAllianceMergers } from "#functions/jobs/mergers/apply-mergers.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { changeSignedMinutes } from "#functions/nominations/documents/change-signed-minutes.ts";
import { changeDraft } from "#functions/nominations/dossier/change-draft.ts";
import { saveObjectionAnswer } from "#functions/objections/answer/save-answer.ts";
import { raiseObjection } from "#functions/objections/object/raise-objection.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { handOverSeatInSessions } from "#functions/votes/seats/hand-over-seats.ts";
import { updateSeating } from "#functions/votes/seats/seats.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "./votes/vote-fixture.ts";

type Step = () => Promise<unknown>;

const [nominationId, sessionId] = [anId("n", 1), anId("s", 1)];
const hoa = signedInAs("hoa").person;

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

/** One request reads and later finishes. A rival request, with its own cache, runs in between. */
function race({ read, rival, finish }: Record<"read" | "rival" | "finish", Step>): Promise<unknown> {
  return withRequestCache(async () => {
    await read();
    await withRequestCache(rival);
    return finish();
  });
}

/** Lets a rival request finish just before a store's method is first called. */
function overtakenBy<Args extends unknown[], Result>(rival: Step, method: (...args: Args) => Promise<Result>) {
  let finished: Promise<unknown> | undefined;
  return async (...args: Args) => {
    await (finished ??= withRequestCache(rival));
    return method(...args);
  };
}

const saveRows = (rows: Parameters<typeof deps.registry.saveEdit>[0]) =>
  deps.registry.saveEdit(rows, { kind: "corrected", actor: { kind: "system" }, facts: { name: "Sửa" } });

const post = (by: string, params: Record<string, string>, fields: Record<string, string>) =>
  aSignedInRequest(signedInAs(by), {
    method: "POST",
    params,
    form: new URLSearchParams({ reason: "Phân công mới", ...fields }),
  });

describe("a request that read its data before the version that guards it", () => {
  it("counts the page of the signed minutes that arrived meanwhile", async () => {
    const addPage = () => changeSignedMinutes(deps, sessionId, () => [anAcceptedFile(sessionId, "minutes")]);
    await race({ read: () => deps.sessions.listMeetingFiles(sessionId), rival: addPage, finish: addPage });
    expect(await deps.sessions.findSignedMinutes(sessionId)).toMatchObject({ pages: 2 });
  });

  it("sees the file that a draft got meanwhile", async () => {
    await deps.nominations.save({ after: aDraft({ id: nominationId }), events: [] });
    const listFiles = () => deps.nominations.listFiles(nominationId);
    const fillEmptySlot = () =>
      changeDraft(deps, nominationId, async (after) => {
        const isEmpty = (await listFiles()).length === 0;
        return isEmpty ? { after, events: [], files: [anAcceptedFile(nominationId, "minutes")] } : undefined;
      });

    await race({ read: listFiles, rival: fillEmptySlot, finish: fillEmptySlot });
    expect(await listFiles()).toHaveLength(1);
  });

  it("sees the successor who took a seat in the vote meanwhile", async () => {
    await deps.nominate(1, "kon-tum");
    await deps.open(1);
    await deps.steps.invite({ sessionId, round: 1, taskToken: "vote" });
    const opened = await deps.loadSession(1);
    const seat = { role: "cluster-voter", organisationId: "lm-gia-lai" } as const;
    const next = { id: "moi", name: "Lê Mới", email: "moi@gia-lai.example" };

    const successions = await race({
      read: () => deps.sessions.find(sessionId),
      rival: () => handOverSeatInSessions(deps, { seat, from: "an-gia-lai", next, by: "admin" }),
      finish: () => updateSeating(deps, opened, (seats) => Promise.resolve(seats.successions)),
    });
    expect(successions).toMatchObject([{ personId: "moi" }]);
  });

  it("keeps the phone number that a person got meanwhile", async () => {
    await race({
      read: () => deps.registry.findPerson(hoa.id),
      rival: () => deps.registry.savePhone(hoa.id, "0912345678"),
      finish: () => saveRows({ people: [hoa] }),
    });
    expect(await deps.registry.findPerson(hoa.id)).toMatchObject({ phone: "0912345678" });
  });
});

describe("an objection that arrives just before another request reads the nomination", () => {
  const object = (name: string, using = deps) =>
    raiseObjection(using, { nominationId, name, text: `Ý kiến của ${name}` }, `${name}@dan.example`);
  const overtaken = () => {
    const find = overtakenBy(() => object("chi"), deps.nominations.find);
    return { ...deps, nominations: { ...deps.nominations, find } };
  };
  beforeEach(async () => {
    const published = { from: deps.clock.now(), until: "2022-10-20T10:00:00.000Z" };
    await deps.nominate(1, "kon-tum", { published });
  });

  it("is not overwritten by a second one", async () => {
    await withRequestCache(() => object("dung", overtaken()));
    expect(await deps.nominations.listObjections(nominationId)).toMatchObject([{ name: "chi" }, { name: "dung" }]);
  });

  it("keeps the dossier paused when an earlier one is answered", async () => {
    await object("dung");
    const { person, seats } = signedInAs("desk");
    const answer = { finding: "vague", answer: "Không rõ nội dung." } as const;

    await withRequestCache(() =>
      saveObjectionAnswer(overtaken(), nominationId, { person, seat: seats[0]! }, { first: 1, last: 1 }, answer),
    );
    expect((await deps.nominations.find(nominationId))?.objected).toBeDefined();
  });
});

describe("a correction that overtakes another change of the registry", () => {
  function overtaken(rival: Step) {
    const saveEdit = overtakenBy(rival, deps.registry.saveEdit);
    const handOverSeat = overtakenBy(rival, deps.registry.handOverSeat);
    return { ...deps, registry: { ...deps.registry, saveEdit, handOverSeat } };
  }

  it.each([
    ["an appointment", appointPerson],
    ["a hand-over", handOverRole],
  ])("is not undone by %s of that person", async (_act, form) => {
    const person = { id: "moi", name: "Lê Mới", email: "nham@mau.example" };
    await saveRows({ people: [person] });
    const correct = () => saveRows({ people: [{ ...person, email: "moi@mau.example" }] });
    const fields = { role: "officer", from: hoa.id, name: person.name, email: person.email };

    const reply = await form(overtaken(correct), post("admin", { organisation: "htx-po-ko", role: "officer" }, fields));
    expect(reply.status).toBe(303);
    expect(await deps.registry.findPerson(person.id)).toMatchObject({ email: "moi@mau.example" });
  });

  it("is not undone when another unit merges into the corrected one", async () => {
    const ending = (await deps.registry.findOrganisation("htx-po-ko"))!;
    const heir = { ...ending, id: "htx-moi", name: "HTX Mới", registrationNumber: undefined };
    await saveRows({ organisations: [heir] });
    const correct = () => saveRows({ organisations: [{ ...heir, name: "HTX Đổi Mới" }] });
    const { kind, name, province } = ending;
    const fields = { kind, name, province, place: "", until: "2022-10-31", heir: heir.id };

    await editOrganisation(overtaken(correct), post("lan", { organisation: ending.id }, fields));
    expect(await deps.registry.findOrganisation(heir.id)).toMatchObject({
      name: "HTX Đổi Mới",
      predecessors: [ending.id],
    });
  });

  it("is not undone when the sweep applies a merger to the corrected cluster", async () => {
    const ending = (await deps.registry.findOrganisation("lm-kon-tum"))!;
    const heir = { ...ending, id: "lm-moi", province: "Mới", predecessors: [ending.id], from: "2022-10-10" };
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...ending, until: "2022-10-09" }, heir] }));
    const findCluster = async () => (await deps.registry.findCluster("tay-nguyen", 2022))!;
    const correct = async () => saveRows({ clusters: [{ ...(await findCluster()), name: "Cụm mới" }] });

    const registry = { ...deps.registry, saveEdit: overtakenBy(correct, deps.registry.saveEdit) };
    await withRequestCache(() => applyAllianceMergers({ ...deps, registry }, createSweepSteps()));
    await withRequestCache(() => applyAllianceMergers(deps, createSweepSteps()));
    expect(await findCluster()).toMatchObject({ name: "Cụm mới", members: expect.arrayContaining([heir.id]) });
  });
});

describe("a verification that an honest write overtakes", () => {
  it("reports no difference in the seat log", async () => {
    const listChain = overtakenBy(() => saveRows({ people: [hoa] }), deps.seatChanges.listChain);
    const checks = await withRequestCache(() =>
      verifySeats({ ...deps, seatChanges: { ...deps.seatChanges, listChain } }),
    );
    expect(checks.flatMap(({ differences }) => differences)).toEqual([]);
  });

  it("reads a nomination and its history at one version", async () => {
    const before = await deps.nominations.save({ after: aDraft({ id: nominationId }), events: [] });
    const event = { kind: "stage-opened", at: deps.clock.now(), actor: { kind: "system" }, facts: {} } as const;

    const loaded = await race({
      read: () => deps.nominations.find(nominationId),
      rival: () => deps.nominations.save({ before, after: before, events: [event] }),
      finish: () => loadNominationRecords(deps, [nominationId]),
    });
    expect(loaded).toMatchObject({ records: [{ nomination: { version: before.version + 1 }, events: [event] }] });
  });
});
