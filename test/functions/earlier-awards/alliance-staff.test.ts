import { expect, it } from "vitest";
import { earlierAwardWork } from "#functions/who-may-act/earlier-awards/earlier-award-work.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { anId } from "#test/support/a-session.ts";
import { secondReviewer } from "#test/support/one-province.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

const unit = sampleRegistry.organisations.find(({ id }) => id === "lm-kon-tum")!;
const at = "2022-10-10T03:00:00.000Z";

function findWork(changes: Partial<EarlierAward>) {
  const entry: EarlierAward = {
    id: anId("e", 1),
    organisationId: unit.id,
    nomineeKind: "individual",
    nominee: "Lê Văn An",
    award: "COMMENDATION",
    year: 2022,
    number: "03/QĐ-LM",
    date: "2022-10-03",
    issuer: unit.name,
    files: [],
    state: "waiting",
    source: { submissionId: anId("t", 1), answerId: anId("t", 2), isFirst: true },
    entered: { by: signedInAs("lan").person, at },
    version: 1,
    ...changes,
  };
  return earlierAwardWork({ entry, unit, allianceId: unit.id }, at)[0]!;
}

it.each<[string, Partial<EarlierAward>]>([
  ["a colleague's line on a recorded paper", {}],
  ["an outside company's commendation", { nomineeKind: "collective", nominee: "Công ty An Phát" }],
  [
    "the commendation of another province's alliance",
    { nomineeKind: "collective", nominee: "Liên minh HTX tỉnh Gia Lai" },
  ],
])("asks the alliance's other reviewer to confirm %s", (_, changes) => {
  const work = findWork(changes);
  expect(work.responsible).toEqual([{ role: "reviewer", organisationId: unit.id }]);
  expect([secondReviewer, signedInAs("lan")].map((viewer) => work.mayAct?.(viewer))).toEqual([true, false]);
});

it.each<[string, Partial<EarlierAward>]>([
  ["the alliance's own award", { nomineeKind: "collective", nominee: unit.name }],
  ["its own award under another wording", { nomineeKind: "collective", nominee: "Liên minh Hợp tác xã tỉnh Kon Tum" }],
  ["a grantor's award to its office", { nomineeKind: "collective", nominee: "Văn phòng", award: "MERIT_PROVINCE" }],
  ["a collective's declaration", { nomineeKind: "collective", nominee: "Văn phòng", source: undefined }],
  ["a colleague's declaration", { source: undefined }],
])("leaves %s to the desk", (_, changes) => {
  const work = findWork(changes);
  expect(work.responsible).toMatchObject([{ role: "desk" }]);
  expect(work.mayAct?.(secondReviewer)).toBe(false);
});

it("lets no reviewer confirm her own line", () => {
  expect(findWork({ nominee: secondReviewer.person.name }).mayAct?.(secondReviewer)).toBe(false);
});

it("names the task of a recorded paper after the paper, and not after one of its names", () => {
  expect(findWork({}).subject.name).toBe("Các tên trong Quyết định số 03/QĐ-LM");
  expect(findWork({ source: undefined }).subject.name).toBe("Lê Văn An");
});
