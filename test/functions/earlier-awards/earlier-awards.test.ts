// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { checkEarlierAwards } from "#functions/audit/checks/check-entries.rules.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { listEarlierAwardsToConfirm } from "#functions/earlier-awards/earlier-awards-to-confirm.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { listEntries } from "#functions/earlier-awards/list-entries.handler.ts";
import { loadEntry } from "#functions/earlier-awards/load-entries.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { addToEarlierAward } from "#functions/nominations/documents/earlier-award-scan.ts";
import { checkEligibility } from "#functions/nominations/eligibility/eligibility.rules.ts";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

type Fields = Record<string, string>;
const person = "Trần Thị Thúy";
const request = (who: string, params: Fields, fields: Fields) =>
  aSignedInRequest(signedInAs(who), { method: "POST", params, form: new URLSearchParams(fields) });
const enter = async (number: number, fields: Fields = {}, who = "hoa", unit = "htx-po-ko") => {
  const defaults = {
    who: "individual",
    name: person,
    award: "FIGHTER_BASE",
    year: "2021",
    number: `${number}/QĐ-HTX`,
    date: "05/01/2022",
    issuer: "Giám đốc HTX",
  };
  return parsePage(await enterAward(deps, request(who, { unit }, { id: anId("e", number), ...defaults, ...fields })));
};
const act = async (number: number, who: string, action: string, reason = "") =>
  parsePage(await answerEntry(deps, request(who, { id: anId("e", number) }, { action, reason })));
const send = async (number: number, fields: Fields = {}, who = "hoa", unit = "htx-po-ko") => {
  expect((await enter(number, fields, who, unit)).status).toBe(303);
  await addToEarlierAward(deps, anAcceptedFile(anId("e", number), "evidence"));
  await act(number, who, "send");
};
const stateOf = async (number: number) => (await deps.earlierAwards.find(anId("e", number)))?.state;
const obstacles = async (award: AwardCode, organisationId = "htx-po-ko") => {
  const nominee = { kind: "individual", name: "trần thị thuý", organisationId } as const;
  const season = { opens: "2022-01-01", closes: "2022-12-31", awards: [award], year: 2022 };
  const pastAwards = await loadPastAwards(deps, nominee);
  const input = { season, campaign: { from: "2022-01-01" }, award, nominee, pastAwards };
  return checkEligibility(input, "2022-10-10").map(({ kind }) => kind);
};
const waitingFor = async (who: string) => (await listEarlierAwardsToConfirm(deps, signedInAs(who))).items.length;
const saveUnit = async (fields: Fields) => {
  const organisations = [{ ...(await deps.registry.findOrganisation("htx-po-ko"))!, ...fields }];
  await deps.registry.saveEdit({ organisations }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
};

it("counts three years for the sector's title only when all are confirmed", async () => {
  await send(1, { year: "2019" });
  await send(2, { year: "2020", award: "other", otherAward: "chiến sĩ thi đua cơ sở" });
  await send(3);
  expect(await Promise.all(["lan", "desk", "binh", "hoa"].map(waitingFor))).toEqual([3, 3, 0, 0]);
  await act(1, "lan", "confirm");
  await act(2, "desk", "confirm");
  expect(await obstacles("FIGHTER_SECTOR")).toEqual(["years-missing"]);
  await act(3, "lan", "confirm");
  expect(await obstacles("FIGHTER_SECTOR")).toEqual([]);
  expect(await waitingFor("lan")).toBe(0);
  expect(deps.mails.map(({ to }) => to.personId)).toEqual(["lan", "lan", "lan", "hoa", "hoa", "hoa"]);
});

it("confirms an entry only when the box is ticked", async () => {
  await send(1);
  const page = parsePage(await answerEntry(deps, request("lan", { id: anId("e", 1) }, {})));
  expect([page.status, await stateOf(1)]).toEqual([422, "waiting"]);
  const box = page.labelled("Tôi đã đối chiếu")!;
  expect(box.attributes).toMatchObject({ type: "checkbox", name: "action", value: "confirm" });
  expect(box.hasAttribute("checked")).toBe(false);
});

it("blocks a second medal until an overseer withdraws the entry with a reason, and logs each step", async () => {
  await send(1, { award: "MEDAL_COOP" });
  expect(await obstacles("MEDAL_COOP")).toEqual([]);
  await act(1, "lan", "confirm");
  expect(await obstacles("MEDAL_COOP")).toEqual(["granted-before"]);
  const [entry] = await deps.earlierAwards.listByState("confirmed");
  const audit = async (entries = [entry!]) =>
    checkEarlierAwards(entries, await deps.seatChanges.listChain(), sha256Hex).flatMap(
      ({ differences }) => differences,
    );
  expect(await audit()).toEqual([]);
  expect(await audit([{ ...entry!, year: 2020 }])).toHaveLength(1);
  expect(await audit([])).toHaveLength(1);

  expect((await act(1, "hoa", "withdraw", "Nhầm")).status).toBe(409);
  expect((await act(1, "lan", "withdraw")).html).toContain('id="reason-error"');
  await act(1, "lan", "withdraw", "Nhầm người");
  expect(await obstacles("MEDAL_COOP")).toEqual([]);
  expect(await audit([])).toEqual([]);
  expect((await deps.seatChanges.listChain()).slice(-3).map(({ kind }) => kind)).toEqual([
    "award-entered",
    "award-confirmed",
    "award-withdrawn",
  ]);
});

it("is confirmed neither by its author, its awardee, its unit nor another province", async () => {
  await send(1, {}, "lan");
  await send(2, { name: "Y Lan" }, "admin", "lm-kon-tum");
  await send(3, { year: "2020" }, "desk", "lm-kon-tum");
  for (const number of [1, 2, 3]) await expect(act(number, "lan", "confirm")).rejects.toThrow("may not confirm");
  await expect(act(3, "desk", "refuse", "Sai")).rejects.toThrow("may not confirm");
  await expect(act(1, "hoa", "confirm")).rejects.toThrow("may not confirm");
  for (const who of ["binh", "khac"]) await expect(act(1, who, "confirm")).rejects.toThrow("not found");
  await expect(enter(4, {}, "khac")).rejects.toThrow("not found");
  expect(deps.mails.map(({ to }) => to.personId)).toEqual(["desk", "desk", "admin"]);
});

it("needs a scan, takes the first answer, and can be entered again after a refusal", async () => {
  await enter(1);
  expect((await act(1, "hoa", "send")).location).toContain("no-scan");
  await addToEarlierAward(deps, {
    ...anAcceptedFile(anId("e", 1), "evidence"),
    id: anId("f", 77),
    type: "docx",
  });
  await addToEarlierAward(deps, { ...anAcceptedFile(anId("e", 1), "evidence"), id: anId("f", 78), type: "doc" });
  expect((await act(1, "hoa", "send")).location).toContain("no-scan");
  await send(1);
  expect(await addToEarlierAward(deps, anAcceptedFile(anId("e", 1), "minutes"))).toEqual({
    outcome: "ignored",
  });
  expect((await act(1, "lan", "refuse")).status).toBe(422);
  await act(1, "lan", "refuse", "Ảnh mờ");
  expect((await act(1, "lan", "refuse", "Ảnh mờ")).status).toBe(303);
  expect((await act(1, "desk", "refuse", "Sai năm")).status).toBe(409);
  expect([(await act(1, "desk", "confirm")).status, await stateOf(1)]).toEqual([409, "refused"]);
  expect(deps.mails.at(-1)?.text).toContain("Lý do: Ảnh mờ");
  expect((await enter(2, { number: "1/QĐ-HTX" })).status).toBe(303);
});

it.each<[Fields, string | undefined]>([
  [{ date: "09/10/2022" }, undefined],
  [{ date: "10/10/2022" }, undefined],
  [{ date: "11/10/2022" }, "date"],
  [{ date: "30/02/2022" }, "date"],
  [{ year: "2023" }, "year"],
  [{ year: "2002" }, "year"],
  [{ award: "FLAG_VCA" }, "award"],
  [{ name: " " }, "name"],
  [{ number: "QĐ" }, "number"],
])("validates %j", async (fields, wrong) => {
  const { status, html } = await enter(1, fields);
  expect([status, /id="(\w+)-error"/u.exec(html)?.[1]]).toEqual([wrong ? 422 : 303, wrong]);
  expect(html.includes('value="Giám đốc HTX"')).toBe(wrong !== undefined);
});

it("refuses duplicates, but not a second certificate by another decision", async () => {
  await enter(1);
  expect((await enter(2, { name: "TRẦN THỊ THUÝ" })).status).toBe(422);
  expect((await enter(2, { year: "2020", number: "01/QĐ-HTX" })).status).toBe(422);
  expect((await enter(2, { award: "MERIT_CHAIR" })).status).toBe(303);
  expect((await enter(3, { award: "MERIT_CHAIR" })).status).toBe(303);
  await send(4, { award: "MEDAL_COOP" });
  await deps.registry.recordAwards([{ organisationId: "htx-po-ko", award: "MEDAL_COOP", nominee: person, year: 2022 }]);
  expect([(await act(4, "lan", "confirm")).status, await stateOf(4)]).toEqual([409, "waiting"]);
});

it("keeps a person's award out of the unit's history, and follows a merger", async () => {
  await send(1, { award: "other", otherAward: "Giấy khen của UBND xã" });
  await send(2, { award: "MEDAL_COOP" });
  await act(1, "lan", "confirm");
  expect(
    await loadPastAwards(deps, {
      kind: "collective",
      name: "HTX Pô Kô",
      organisationId: "htx-po-ko",
    }),
  ).toMatchObject([{ award: "MERIT_BCH" }]);

  const successor = (await deps.registry.findOrganisation("htx-khac"))!;
  await deps.registry.saveEdit(
    { organisations: [{ ...successor, predecessors: ["htx-po-ko"] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  expect((await loadEntry(deps, signedInAs("khac"), anId("e", 2))).unit.id).toBe("htx-khac");
  const moved = (await deps.registry.findOrganisation("htx-po-ko"))!;
  const alliance = (await deps.registry.findOrganisation(signedInAs("binh").seats[0]!.organisationId))!;
  await deps.registry.saveEdit(
    { organisations: [{ ...alliance, predecessors: ["lm-kon-tum"] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  await deps.registry.saveMergerEffects([{ ...moved, province: "Gia Lai" }]);
  expect([await waitingFor("lan"), await waitingFor("binh")]).toEqual([0, 1]);
  await act(2, "binh", "confirm");
  expect(await obstacles("MEDAL_COOP", "htx-khac")).toEqual(["granted-before"]);
});

it("reminds the province three times, then asks the desk and tells the author", async () => {
  await send(1);
  for (let day = 11; day <= 31; day += 1) {
    deps.setNow(`2022-10-${day}T03:00:00.000Z`);
    await sweepDeadlines(deps);
  }
  const recipientsOf = (words: string) =>
    deps.mails.filter(({ subject }) => subject.includes(words)).map(({ to }) => to.personId);
  expect(recipientsOf("Nhắc: cần xác nhận")).toEqual(["lan", "lan", "lan"]);
  expect(recipientsOf("Cần xác nhận thay")).toEqual(["desk"]);
  expect(recipientsOf("Khai báo chậm")).toEqual(["hoa"]);
  const toAuthor = deps.mails.find(({ subject }) => subject.startsWith("Khai báo chậm"));
  expect(toAuthor?.summary).toContain("khen thưởng trước đây chưa được trả lời đúng hạn");
  expect(await stateOf(1)).toBe("waiting");
});

it.each([
  ["hoa", "2022-10-31", "nơi giữ trước không trả lời"],
  ["lan", "2022-10-11", "nơi phụ trách không có ai khác được làm việc này"],
  ["lan", "2022-10-31", "nơi phụ trách không có ai khác được làm việc này"],
])("tells the desk why it has the entry of %s on %s", async (author, day, reason) => {
  await send(1, {}, author);
  deps.setNow(`${day}T03:00:00.000Z`);
  await sweepDeadlines(deps);
  const { text } = parsePage(await showHome(deps, aSignedInRequest(signedInAs("desk"))));
  expect(text.match(/Chuyển đến ông\/bà vì [^.]+/gu)).toEqual([`Chuyển đến ông/bà vì ${reason}`]);
});

it("gives the desk at once two entries that the only reviewer sends at the same moment", async () => {
  await Promise.all([send(1, {}, "lan"), send(2, { namesake: "Thủ kho" }, "lan")]);

  const { rows } = await loadTasks(deps, signedInAs("desk"));
  const tasks = rows.filter(({ kind }) => kind === "earlierAward").flatMap((row) => row.tasks);
  expect(tasks.map(({ subject }) => subject.id).toSorted()).toEqual([anId("e", 1), anId("e", 2)]);
});

it("keeps the entries of two people of one name apart", async () => {
  expect((await enter(1)).status).toBe(303);
  expect((await enter(2)).status).toBe(422);
  expect((await enter(2, { namesake: "Thủ kho" })).status).toBe(303);
  expect((await enter(3, { namesake: "thủ kho" })).status).toBe(422);
});

it("is not sent while a page is being checked, unless that page is removed", async () => {
  const id = anId("e", 1);
  await enter(1);
  await addToEarlierAward(deps, anAcceptedFile(id, "evidence"));
  const remove = deps.uploadInbox.add(`incoming/${id}/evidence/${anId("f", 2)}`, "trang-2.jpg");
  const { status, text } = await act(1, "hoa", "send");
  expect([status, text]).toEqual([409, expect.stringContaining("trang-2.jpg")]);
  await answerEntry(deps, request("hoa", { id }, { remove }));
  await act(1, "hoa", "send");
  expect(await stateOf(1)).toBe("waiting");
});

it("lets a late page be dismissed once it is sent, but not a page of its scan", async () => {
  const id = anId("e", 1);
  await send(1);
  const { files } = (await deps.earlierAwards.find(id))!;
  const late = deps.uploadInbox.add(`incoming/${id}/evidence/${anId("f", 2)}`, "trang-2.jpg");
  for (const remove of [late, files[0]!.id])
    expect((await answerEntry(deps, request("hoa", { id }, { remove, late: "yes" }))).status).toBe(303);
  expect(await deps.uploadInbox.findDropped(late)).toMatchObject({ reason: "removed" });
  expect((await deps.earlierAwards.find(id))?.files).toEqual(files);
});

it("keeps the pages of a scan in the order in which they were picked", async () => {
  const id = anId("e", 1);
  await enter(1);
  for (const index of [3, 1, 2]) {
    const batch = { formId: anId("f", 9), index };
    await addToEarlierAward(deps, { ...anAcceptedFile(id, "evidence"), id: anId("f", index), batch });
  }
  expect((await deps.earlierAwards.find(id))?.files.map(({ batch }) => batch?.index)).toEqual([1, 2, 3]);
});

it("pages a province's long queue, which hides no entry of another province", async () => {
  await send(1);
  const entry = await deps.earlierAwards.find(anId("e", 1));
  for (let number = 2; number <= 151; number += 1)
    await deps.earlierAwards.save({ ...entry, id: anId("e", number), version: 0 });

  const viewer = signedInAs("lan");
  const first = await listEarlierAwardsToConfirm(deps, viewer);
  const second = await listEarlierAwardsToConfirm(deps, viewer, first.next);
  expect([first.items.length, second.items.length, second.next]).toEqual([150, 1, undefined]);
  const ofAuthor = parsePage(
    await listEntries(deps, aSignedInRequest({ ...viewer, person: signedInAs("hoa").person })),
  );
  expect(ofAuthor.text).toContain("Trang này không có khai báo nào");

  await saveUnit({ id: "htx-gia-lai", province: "Gia Lai" });
  await deps.earlierAwards.save({ ...entry, id: anId("e", 152), organisationId: "htx-gia-lai", version: 0 });
  expect(await waitingFor("binh")).toBe(1);
});

it("gives a waiting entry to the reviewer of its unit's corrected province", async () => {
  await send(1);
  await saveUnit({ province: "Gia Lai" });
  await sweepDeadlines(deps);

  const { rows } = await loadTasks(deps, signedInAs("binh"));
  expect(rows.map(({ href }) => href)).toContain(`/earlier-awards/${anId("e", 1)}`);
  expect(await Promise.all(["binh", "lan"].map(waitingFor))).toEqual([1, 0]);
});
