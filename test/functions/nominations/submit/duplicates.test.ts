// @module-tag premerge

import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { nomineeKey } from "#schemas/rules/award-claims.rules.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const { nominee } = aDraft();
const linkToFirst = { text: "Mở hồ sơ đã có", href: `/nominations/${anId("n", 1)}` };

async function draft(...drafts: readonly Partial<Nomination>[]) {
  for (const [index, overrides] of drafts.entries()) {
    const after = aDraft({ id: anId("n", index + 1), achievements: "Tăng 20 %", ...overrides });
    const files = getAward(after.award).required.map((slot) => anAcceptedFile(after.id, slot));
    await deps.nominations.save({ after, events: [], files });
  }
}

async function submit(number: number) {
  const { id, version } = await deps.nomination(number);
  const form = new URLSearchParams({ seen: String(version) });
  return parsePage(
    await submitNomination(deps, aSignedInRequest(signedInAs("hoa"), { params: { id }, method: "POST", form })),
  );
}

it("warns on a second draft, and refuses it with a link to the first", async () => {
  await draft({}, { nominee: { ...nominee, name: "Hợp tác xã pô kô" } });
  const request = aSignedInRequest(signedInAs("hoa"), { params: { id: anId("n", 2) } });
  expect(parsePage(await showDossier(deps, request)).links).toContainEqual(linkToFirst);
  expect((await submit(1)).status).toBe(303);
  const { status, links } = await submit(2);
  expect([status, links]).toEqual([422, expect.arrayContaining([linkToFirst])]);
});

it("takes one of two that are sent at once, although the index shows neither", async () => {
  await deps.holdIndexes();
  await draft({}, {});
  const pages = await Promise.all([submit(1), submit(2)]);
  expect(pages.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([303, 409]);
  expect(pages.find(({ status }) => status === 409)?.text).toContain(linkToFirst.text);
});

it("takes one of four that have each read the others as drafts", async () => {
  await draft(...Array.from({ length: 4 }, () => ({ award: "MERIT_CHAIR" as const })));
  const { save } = deps.nominations;
  const allChecked = Promise.withResolvers<undefined>();
  const saves: Promise<unknown>[] = [];
  // Each saves only when all have checked, and the one before it has finished.
  vi.spyOn(deps.nominations, "save").mockImplementation((change) => {
    const saved = Promise.allSettled([allChecked.promise, ...saves]).then(() => save(change));
    if (saves.push(saved) === 4) allChecked.resolve(undefined);
    return saved;
  });
  const pages = await Promise.all([1, 2, 3, 4].map(submit));
  expect(pages.filter(({ status }) => status === 303)).toHaveLength(1);
});

const answer = { number: "1/QĐ", date: "2022-10-10", issuer: "Cơ quan mẫu" };
it.each<[Partial<Nomination>, number]>([
  [{ ending: "withdrawn" }, 303],
  [{ ending: "proposed", grantorAnswer: answer }, 303],
  [{ ending: "proposed" }, 422],
  [{ ending: "decided" }, 422],
])("after the first has just ended as %j, answers %i", async (ended, status) => {
  await draft({}, {});
  await submit(1);
  await deps.holdIndexes();
  const before = await deps.nomination(1);
  await deps.nominations.save({
    before,
    after: { ...before, state: "closed", ...ended },
    events: [],
  });
  expect((await submit(2)).status).toBe(status);
});

it("keeps namesakes apart", async () => {
  const person = { ...nominee, kind: "individual", name: "A Lưới", position: "Thủ kho" } as const;
  const namesake = { ...person, position: "Kế toán", namesake: "Kế toán" };
  await draft(...[person, namesake, namesake].map((one) => ({ award: "MERIT_CHAIR" as const, nominee: one })));
  expect([await submit(1), await submit(2), await submit(3)].map(({ status }) => status)).toEqual([303, 303, 422]);
});

it.each([
  ["A Lưới", "MERIT_CHAIR", true],
  ["A Lưới", "MEDAL_COOP", false],
  ["Y Lụa", "MERIT_CHAIR", false],
] as const)("points a namesake's draft to the dossier of %s for %s: %s", async (name, award, isShown) => {
  const person = { ...nominee, kind: "individual", name, position: "Kế toán" } as const;
  const position = "Kế toán trưởng";
  const namesake = { ...person, name: "A Lưới", position, namesake: position };
  await draft({ award, nominee: person }, { award: "MERIT_CHAIR", nominee: namesake });
  const request = aSignedInRequest(signedInAs("hoa"), { params: { id: anId("n", 2) } });
  const { links } = parsePage(await showDossier(deps, request));
  expect(links.some(({ href }) => href === linkToFirst.href)).toBe(isShown);
});

it("knows a unit by its former name, and tells its team from it", () => {
  const keyOf = (name: string) => nomineeKey({ ...nominee, name }, { name: "HTX Mới", calledBefore: ["HTX Cũ"] });
  expect(keyOf("HTX Cũ")).toBe(keyOf("HTX Mới"));
  expect(keyOf("Tổ 1")).not.toBe(keyOf("HTX Mới"));
});
