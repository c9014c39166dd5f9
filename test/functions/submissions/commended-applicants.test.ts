// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readDrawnContent } from "#functions/adapters/signature/read-decision-data.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aNominationAtDispatch, aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const id = anId("n", 1);
const query = `?commend=${aProvincialSeason().id}`;
const an = { kind: "individual", name: "Lê An", position: "Kế toán", organisationId: "htx-po-ko" } as const;
const poKo = { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } as const;

const apply = (overrides: Partial<Nomination> = {}) =>
  deps.saveAtDispatch({ id, award: "COMMENDATION", nominee: an, merit: "Lời của hồ sơ", ...overrides });

async function draw(lines: string, more: Record<string, string> = {}) {
  const fields = { number: "1", date: "10/10/2022", signer: "Trần Bình", signsAs: "own", lines, ...more };
  const page = parsePage(await deps.request("lan", query, { fields }));
  return { ...page, paperId: page.location?.split("/").at(-1) ?? "" };
}

async function readDrawn(paperId: string) {
  const { drawn, certificateSheets } = (await deps.submissions.find(paperId))!;
  return [drawn, certificateSheets!].map(({ key }) => JSON.stringify(readDrawnContent(deps.objects.get(key)!)));
}

const listTakenIds = async (paperId: string) =>
  (await deps.submissions.find(paperId))!.entries.map(({ nominationId }) => nominationId);

describe("a list that names an applicant", () => {
  it.each([
    [an, "Lê An; HTX Pô Kô; Kế toán"],
    [poKo, "HTX Pô Kô"],
  ])("ends the appraised dossier of $name with one award", async (nominee, line) => {
    await apply({ nominee });
    const { paperId } = await draw(`Lê Bảy; HTX Pô Kô; Thủ kho\n${line}`);
    expect(parsePage(await deps.request("lan", paperId)).text).toContain(`đang chờ của: ${nominee.name}`);
    expect((await readDrawn(paperId)).join()).not.toContain("Lời của hồ sơ");
    await deps.uploadScan(paperId, "submission-letter");
    await deps.request("lan", paperId, { fields: { how: "scan" } });
    const dossier = (await deps.nominations.find(id))!;
    expect(dossier.grantorAnswer?.award).toBe("COMMENDATION");
    expect((await deps.nominations.findStage(id, dossier.visit))?.answer?.outcome).toBe("advanced");
    const entries = await deps.earlierAwards.listByOrganisation("htx-po-ko");
    expect(entries.filter((entry) => entry.nominee === nominee.name)).toHaveLength(1);
  });

  const { since } = aNominationAtDispatch({});
  it.each<[string, Partial<Nomination>]>([
    ["under review", { current: 0 }],
    ["under review, for a collective", { current: 0, nominee: poKo }],
    ["on hold", { objected: since }],
    ["returned", { state: "returned" }],
  ])("is refused with a link while the dossier is %s", async (_, overrides) => {
    await apply(overrides);
    const page = await withoutWrites(deps, () => draw("Lê An; HTX Pô Kô; Kế toán\nHTX Pô Kô"));
    expect([page.status, page.links]).toEqual([
      422,
      expect.arrayContaining([expect.objectContaining({ href: `/nominations/${id}` })]),
    ]);
  });

  it("asks who is meant if the position differs, and follows the answer", async () => {
    await apply();
    const { status, text } = await draw("Lê An; HTX Pô Kô; Thủ kho");
    const [, first, another] = /các chữ: \((.+?)\), \((.+?)\)/u.exec(text) ?? [];
    expect(status).toBe(422);
    expect(await listTakenIds((await draw(`Lê An (${first}); HTX Pô Kô; Thủ kho`)).paperId)).toEqual([id]);
    expect(await listTakenIds((await draw(`Lê An (${another}); HTX Pô Kô; Thủ kho`)).paperId)).toEqual([undefined]);
  });

  it("leaves a dossier for another award alone", async () => {
    await apply({ award: "MERIT_PROVINCE" });
    expect(await listTakenIds((await draw("Lê An; HTX Pô Kô; Thủ kho")).paperId)).toEqual([undefined]);
  });
});

describe("a list's shared merit", () => {
  const sharedMerit = "Đã đoạt giải tại Hội chợ";

  it("replaces the standard sentence in the decision and the certificates", async () => {
    const [decision, certificates] = await readDrawn((await draw("HTX Pô Kô", { sharedMerit })).paperId);
    expect(decision).toContain("cho 01 tập thể đã đoạt giải tại Hội chợ");
    expect(certificates).toContain(sharedMerit);
    expect(`${decision}${certificates}`).not.toContain("có thành tích");
  });

  it("gives way to a line's own merit", async () => {
    const { paperId } = await draw("HTX Pô Kô; Tăng lãi\nLê An; HTX Pô Kô; Kế toán", { sharedMerit });
    const [decision, certificates] = await readDrawn(paperId);
    expect(decision).toMatch(/Tăng lãi","name":"HTX Pô Kô".*\{"name":"Lê An".*cá nhân đã đoạt giải tại Hội chợ/u);
    expect(certificates).toMatch(/Tăng lãi","name":"HTX Pô Kô".*Đã đoạt giải tại Hội chợ","name":"[^"]*Lê An"/u);
  });

  it("is in the form when the list is drawn again", async () => {
    const { paperId } = await draw("HTX Pô Kô", { sharedMerit });
    const form = parsePage(await deps.request("lan", `${query}&draft=${paperId}`));
    expect(form.labelled("Thành tích chung")?.getAttribute("value")).toBe(sharedMerit);
  });
});
