// @module-tag premerge

import { readdirSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type AmendmentInput, startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anApproval, decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { readTable } from "#test/journeys/export/exported-files.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { anId } from "#test/support/a-session.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { exportStored, exportStoredTo, readLines } from "./export-stored.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

async function publish(id: string): Promise<void> {
  await issueDecision(deps, { decisionId: id });
  await publishDecision(deps, { decisionId: id });
}

/** Awards "HTX số 1" and "HTX số 2", of Lâm Đồng, in November 2022. */
async function grantTwo(): Promise<Decision> {
  const { id, awardees } = await deps.createApproved(2);
  await publish(id);
  for (const { nominationId, nominee } of awardees) {
    const before = (await deps.nominations.find(nominationId))!;
    const texts = { nomineeName: nominee.name, achievements: "", earlierAwards: "" };
    const dossier = { nominationId, number: 1, ...texts, fileIds: [], submittedAt: before.since, hash: "a".repeat(64) };
    await deps.nominations.save({
      before,
      after: { ...before, state: "closed", ending: "decided" },
      dossier,
      events: [],
    });
  }
  return deps.getDecision(id);
}

async function amendFirst(original: Decision, newName?: string): Promise<void> {
  const { nominationId } = original.awardees[0]!;
  const id = anId("d", 700);
  const change: Pick<AmendmentInput, "act" | "changes" | "nominationIds"> =
    newName === undefined
      ? { act: "revoke", changes: [], nominationIds: [nominationId] }
      : { act: "correct", changes: [{ nominationId, part: "name", to: newName }], nominationIds: [] };
  await startAmendment(deps, { id, original: original.id, ...change, reason: "Sai.", basis: "Luật", askedBy: "Ban" });
  await deps.decisions.save({
    ...(await deps.getDecision(id)),
    state: "approved",
    approval: anApproval(deps.clock.now()),
  });
  await publish(id);
}

const changeUnit = (id: string, changes: object) =>
  deps.importRegistryFile(
    RegistryFile.parse({
      organisations: [{ ...sampleRegistry.organisations.find((one) => one.id === id), ...changes }],
    }),
  );

it("says in the table, on the season's page and on the dossier that an award was revoked", async () => {
  await amendFirst(await grantTwo());
  const files = await exportStored(deps);
  const rows = readTable(files, "ho-so");
  const revoked = rows.find((row) => row["Đối tượng"] === "HTX số 1")!;
  expect(revoked["Kết quả"]).toBe("Khen thưởng đã bị thu hồi");
  expect(rows.find((row) => row !== revoked)?.["Kết quả"]).toBe("Đã có quyết định khen thưởng");
  const onSeasonPage = readLines(files, "2022/dot-dot-xuat.html").find(({ text }) => text.includes("HTX số 1"));
  expect(onSeasonPage?.text).toContain(revoked["Kết quả"]);
  const dossier = readLines(files, `${revoked["Thư mục"]}/ho-so.html`);
  expect(dossier.map(({ text }) => text)).toContain(revoked["Kết quả"]);
  expect(dossier.flatMap(({ links }) => links)).toEqual(readTable(files, "quyet-dinh").map((row) => row["Tệp"]));
});

it("gives a corrected name everywhere, and leads from the index to its papers in two clicks", async () => {
  await amendFirst(await grantTwo(), "HTX Tên Đúng");
  const files = await exportStored(deps);
  for (const table of ["ho-so", "khen-thuong"])
    expect(readTable(files, table).map((row) => row["Đối tượng"])).toEqual(["HTX Tên Đúng", "HTX số 2"]);
  expect(readLines(files, "index.html").flatMap(({ links }) => links)).toContain("danh-sach.html");
  const lines = readLines(files, "danh-sach.html").filter(({ text }) => text.startsWith("HTX Tên Đúng"));
  expect(lines.flatMap(({ links }) => links)).toEqual(readTable(files, "quyet-dinh").map((row) => row["Tệp"]));
  expect(lines[0]?.text).toContain("trước khi đính chính: HTX số 1");
});

it("names a renamed unit as its old dossier did", async () => {
  await grantTwo();
  deps.setNow("2023-03-01T03:00:00.000Z");
  await changeUnit("htx-quy-anh", { name: "HTX Tên Mới" });
  const files = await exportStored(deps);
  const page = String(files.get(`${readTable(files, "ho-so")[0]?.["Thư mục"]}/ho-so.html`));
  expect(page).toContain("HTX đan len Quý Anh (nay là HTX Tên Mới)");
});

it("holds a revocation of 2023 in the export of 2023, and no other awardee of 2022", async () => {
  const original = await grantTwo();
  deps.setNow("2023-03-01T03:00:00.000Z");
  await amendFirst(original);
  const files = await exportStored(deps, { year: 2023 });
  const [revocation, ...others] = readTable(files, "quyet-dinh");
  expect([revocation?.["Ngày"], others]).toEqual(["01/03/2023", []]);
  const line = readLines(files, "danh-sach.html").find(({ text }) => text.startsWith("HTX số 1"));
  expect(line?.links).toEqual([revocation?.["Tệp"]]);
  expect([...files].filter(([, bytes]) => String(bytes).includes("HTX số 2"))).toEqual([]);
  expect(readTable(await exportStored(deps, { year: 2023, allianceId: "Kon Tum" }), "quyet-dinh")).toEqual([]);
  await expect(exportStored(deps, { year: 2024 })).rejects.toThrow("No season is of 2024");
});

it("calls an award by the name that it had in its year, as the register does", async () => {
  const pastAwards = [{ organisationId: "htx-po-ko", nominee: "Lê Văn Mẫu", award: "FIGHTER_BASE", year: 2021 }];
  await deps.importRegistryFile(RegistryFile.parse({ pastAwards }));
  expect(String((await exportStored(deps)).get("danh-sach.html"))).toContain("Chiến sỹ thi đua cơ sở (2021)");
});

it("lists an award under its decision's province after its unit has moved", async () => {
  const { awardees } = await grantTwo();
  await changeUnit("htx-quy-anh", { province: "Kon Tum" });
  const names = String((await exportStored(deps, { year: 2022 })).get("danh-sach.html"));
  expect(names).toContain(` · ${awardees[0]!.province}`);
  expect(names).not.toContain("Kon Tum");
});

it("keeps a tax code as text and a date as a date in the workbook", async () => {
  await changeUnit("htx-quy-anh", { registrationNumber: "0101234567" });
  await grantTwo();
  const workbook = (await exportStored(deps, { year: 2022 })).get("bang/khen-thuong.xlsx")!;
  const sheet = strFromU8(unzipSync(workbook)["xl/worksheets/sheet1.xml"]!);
  expect(sheet).toMatch(/t="inlineStr"><is><t[^>]*>0101234567</u);
  // 10 November 2022.
  expect(sheet).toContain("<v>44875</v>");
});

function declare(number: number, state: EarlierAward["state"]) {
  const nominee = { organisationId: "htx-po-ko", nomineeKind: "individual", nominee: `Lê Văn ${number}` } as const;
  const paper = { number: "5/QĐ", date: "2015-05-04", issuer: "Liên minh", files: [] };
  const entered = { by: signedInAs("hoa").person, at: deps.clock.now() };
  const award = { award: "MEDAL_COOP", year: 2015 };
  return deps.earlierAwards.save({ id: anId("e", number), ...nominee, ...award, ...paper, state, entered, version: 0 });
}

it("lists confirmed declared awards and imported ones, but only in an export of all years", async () => {
  await grantTwo();
  await declare(1, "confirmed");
  await declare(2, "waiting");
  const listNames = async (allianceId?: string) =>
    readTable(await exportStored(deps, { allianceId }), "khen-thuong-truoc-day").map((row) => row["Đối tượng"]);
  expect(await listNames()).toEqual(["Lê Văn 1", "HTX Pô Kô", "HTX kon-tum"]);
  expect([await listNames("Kon Tum"), await listNames("Lâm Đồng")]).toEqual([await listNames(), []]);
  const ofYear = await exportStored(deps, { year: 2022 });
  expect(ofYear.has("bang/khen-thuong-truoc-day.csv")).toBe(false);
  expect(String(ofYear.get("index.html"))).toContain("chỉ có trong bản xuất tất cả các năm");
});

/** Đắk Nông, which has no records, joins Lâm Đồng. The new alliance keeps that name. */
async function mergeIntoLamDong(): Promise<void> {
  const old = (await deps.registry.findOrganisation("lm-lam-dong"))!;
  const merged = { ...old, id: "lm-lam-dong-2025", from: "2025-07-01", predecessors: ["lm-lam-dong", "lm-dak-nong"] };
  await deps.registry.mergeAlliances(merged, { actor: { kind: "system" }, facts: {} });
  deps.setNow("2027-01-04T03:00:00.000Z");
}

it.each(["Lâm Đồng", "tỉnh lam dong", "Lâm Đồng".normalize("NFD"), "lm-lam-dong-2025", "lm-lam-dong"])(
  "finds a merged province's records under %s",
  async (allianceId) => {
    await grantTwo();
    await mergeIntoLamDong();
    expect(readTable(await exportStored(deps, { allianceId }), "ho-so")).toHaveLength(2);
  },
);

it.each(["lm-dak-nong", "Đắk Nông"])("names the successor of %s, and writes nothing", async (allianceId) => {
  await mergeIntoLamDong();
  await using folder = await createTempFolder();
  await expect(exportStoredTo(deps, folder.path, { allianceId })).rejects.toThrow("alliance=lm-lam-dong-2025");
  expect(readdirSync(folder.path)).toEqual([]);
});

it("writes any other empty export, and says that it is empty", async () => {
  await using folder = await createTempFolder();
  expect(await exportStoredTo(deps, folder.path, { allianceId: "Gia Lai" })).toMatchObject({ isEmpty: true });
  expect(readdirSync(folder.path)).toContain("bagit.txt");
});
