// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { linkLoadedMergers } from "#functions/adapters/dynamodb/migrations/registry/link-loaded-mergers.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { amendDecision } from "#functions/decisions/amend/amend-decision.handler.ts";
import { loadCertificates } from "#functions/decisions/certificates/load-certificates.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { showAwards } from "#functions/decisions/unit-awards/show-awards.handler.ts";
import { recogniseFile } from "#functions/decisions/verify/recognise-file.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Decision } from "#schemas/decision.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { describeDocumentData } from "#schemas/rules/decisions/produced-document.rules.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { loadPayList } from "./national-readers.ts";
import { type Changes, createNationalWorld, type NationalWorld } from "./national-world.ts";

let world: NationalWorld;
let restore: () => void;
/** The rows of the decision, which lists collectives first. */
const [bystander, unit, person, outsider] = [1, 2, 3, 4];

beforeAll(async () => {
  world = await createNationalWorld();
  await world.grant(
    { kind: "individual", name: "Lê Văn An", position: "Thủ quỹ", organisationId: "htx-po-ko" },
    { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" },
    { kind: "individual", name: "Võ Thị Cúc", position: "Phóng viên", organisationId: "lm-kon-tum" },
  );
  restore = world.deps.keep();
});
beforeEach(() => {
  restore();
  world.decisions.length = 1;
});
afterAll(() => world.deps.close());

const askAsDesk = (params: Record<string, string>) => aSignedInRequest(signedInAs("desk"), { params });
const openUnit = async (id: string) => parsePage(await showAwards(world.deps, aPageRequest({ params: { unit: id } })));
const loadFacts = async ({ number }: Decision) => (await loadDecisionVerification(world.deps, number!, 2022))!.facts!;

function editUnits(changes: Record<string, object>) {
  const organisations = sampleRegistry.organisations
    .filter(({ id }) => id in changes)
    .map((one) => ({ ...one, ...changes[one.id] }));
  return world.deps.importRegistryFile(RegistryFile.parse({ organisations }));
}

describe("an amendment that others followed", () => {
  it("warns, strikes the revoked line and hides its picture, while it stays in force itself", async () => {
    const correction = await world.amend("correct", [person, unit], { place: "xã Đắk Hà" });
    const revocation = await world.amend("revoke", [person]);

    const check = await world.deps.openCheck(correction);
    expect(check.querySelector(".band")?.text).toContain("một số khen thưởng bị thu hồi");
    expect(check.querySelector(".band a")?.getAttribute("href")).toBe("/verify/3/2022");
    expect(check.querySelectorAll("s").map(({ text }) => text)).toEqual(["Lê Văn An"]);
    expect(check.querySelector("#awardee-count")?.text).toBe("Đối tượng: 01 tập thể và 01 cá nhân");
    expect(check.querySelector(".miniature")).toBeNull();
    expect(await loadFacts(correction)).toMatchObject({
      standing: "in-force",
      amendedBy: [],
      followedBy: [{ act: "revoke" }],
    });

    const desk = parse(String((await showDecision(world.deps, askAsDesk({ id: correction.id }))).body));
    expect(desk.querySelector(".band a")?.getAttribute("href")).toBe(`/decisions/${revocation.id}`);
    expect(desk.querySelector(".band")?.text).not.toContain("Còn hiệu lực");
  });

  it("ignores earlier amendments, and later ones of other awardees", async () => {
    await world.amend("correct", [person], { kind: "Kế toán" });
    const second = await world.amend("correct", [person], { kind: "Kiểm soát viên" });
    await world.amend("revoke", [bystander]);
    expect((await loadFacts(second)).followedBy).toEqual([]);
    expect((await world.deps.openCheck(second)).text).toContain("Còn hiệu lực.");
  });
});

describe("the correction's form", () => {
  it("keeps the printed row numbers after a revocation", async () => {
    await world.amend("revoke", [bystander]);
    const { html } = parsePage(
      await amendDecision(world.deps, askAsDesk({ id: world.decisions[0]!.id, act: "correct" })),
    );
    const options = parse(html)
      .querySelectorAll("select option")
      .filter((option) => option.getAttribute("value"));
    expect(options.map(({ text }) => text.split(",")[0])).toEqual(["2. HTX Pô Kô", "3. Lê Văn An", "4. Võ Thị Cúc"]);
  });

  it.each<[number, Changes]>([
    [unit, { name: "Hợp tác xã KHÁC" }],
    [unit, { name: "Phòng Kế toán, HTX khác" }],
    [person, { place: "HTX khác, xã Đắk Hà" }],
  ])("refuses to move row %i to another unit with %o", async (row, changes) => {
    const { page } = await withoutWrites(world.deps, () => world.postAmendment("correct", [row], changes));
    expect(page.status).toBe(422);
    expect(page.text).toMatch(/là một đơn vị khác.*hãy thu hồi/u);
  });

  it.each<[string, number, Changes]>([
    ["a longer name that begins like another unit's", unit, { name: "HTX khác Biệt" }],
    ["the name of another province's unit", unit, { name: "HTX đan len Quý Anh" }],
    ["a second employer in a post", person, { kind: "Thủ quỹ, Ủy viên Liên minh HTX tỉnh Kon Tum" }],
    ["a landlord in a unit's address", unit, { place: "khuôn viên HTX khác, xã Đắk Hà" }],
    ["the employer of an alliance's outsider", outsider, { place: "HTX khác, xã Đắk Hà" }],
  ])("accepts %s", async (_, row, changes) => {
    expect((await world.postAmendment("correct", [row], changes)).page.status).toBe(303);
  });

  it("refuses the name of a unit that has ended", async () => {
    await editUnits({ "htx-khac": { until: "2022-11-01" } });
    const { page } = await withoutWrites(world.deps, () =>
      world.postAmendment("correct", [unit], { name: "HTX khác" }),
    );
    expect(page.text).toContain("là một đơn vị khác");
  });

  it("accepts the name of the unit's successor", async () => {
    await editUnits({ "htx-po-ko": { until: "2022-11-01" }, "htx-khac": { predecessors: ["htx-po-ko"] } });
    expect((await world.postAmendment("change", [unit], { name: "HTX khác" })).page.status).toBe(303);
  });
});

it.each(["hoa", "lan"])("tells %s in the daily email what a correction changed", async (personId) => {
  const { id } = await world.amend("correct", [person], { kind: "Kế toán" });
  const notice = world.deps.mails.find((mail) => mail.id.includes(id) && mail.to.personId === personId);
  for (const text of [notice?.summary, notice?.text.replaceAll("\n", " ")])
    expect(text).toContain("Chức vụ: sửa “Thủ quỹ” thành “Kế toán”.");
});

it.each<Changes>([{ kind: "Thủ" }, { place: "xã Đắk Hà" }])(
  "finds a certificate outdated by %o, and its reprint current",
  async (changes) => {
    const { deps, decisions } = world;
    const print = () => loadCertificates(deps, { decisionId: decisions[0]!.id, only: undefined, isMock: true });
    const before = await print();
    await world.amend("correct", [person], changes);

    const judged = [before, await print()].map((file) =>
      recogniseFile(deps, "0".repeat(64), describeDocumentData(file)),
    );
    expect((await Promise.all(judged)).map((file) => file?.certificates?.status)).toEqual(["corrected", "current"]);
  },
);

describe("the list to pay and post from", () => {
  it.each([
    ["HTX Nông, lâm nghiệp Pô Kô", "xã Đắk Hà, tỉnh Kon Tum"],
    ["HTX Nông, lâm nghiệp Pô Kô", "12 Trần Phú, Kon Tum"],
    ["HTX Dịch vụ, Làng nghề, xã hội Pô Kô", "Số 5 Lê Lợi"],
    ["HTX Vận tải, đường bộ Pô Kô", "TP. Kon Tum"],
    ["HTX Nông, lâm nghiệp Pô Kô", ""],
  ])("tells the corrected unit %s from the address %s", async (name, address) => {
    await world.amend("correct", [person], { place: [name, address].filter(Boolean).join(", ") });
    expect((await loadPayList(world)).rows[person - 1]?.slice(3, 5)).toEqual([
      name,
      address || "xã Ia Chim, tỉnh Kon Tum",
    ]);
  });

  it("cites each correction of a listed line, and no other", async () => {
    await world.amend("correct", [bystander, person], { place: "xã Đắk Hà" });
    await world.amend("change", [person], { kind: "Kế toán" });
    await world.amend("correct", [unit], { place: "xã Đắk Mar" });
    await world.amend("revoke", [unit]);
    expect((await loadPayList(world, "hoa")).notes.filter((note) => note.startsWith("STT"))).toEqual([
      "STT 3: Đã được đính chính bởi Quyết định số 02/QĐ-LMHTXVN ngày 10/11/2022.",
      "STT 3: Đã được sửa đổi, bổ sung bởi Quyết định số 03/QĐ-LMHTXVN ngày 10/11/2022.",
    ]);
  });
});

describe("a unit's public page", () => {
  it("claims no digital signature, because a decision may be signed in ink", async () => {
    for (const id of ["htx-po-ko", "htx-kon-tum"]) expect((await openUnit(id)).text).not.toContain("ký số");
  });

  it("says that no award stands if the only one was revoked", async () => {
    await world.amend("revoke", [bystander]);
    const { text } = await openUnit("htx-khac");
    expect(text).toContain("không có khen thưởng nào theo các quyết định dưới đây còn hiệu lực");
    expect(text).not.toContain("chưa có quyết định");
  });

  it("gives the name on the decision as the awarded one, and cites the change", async () => {
    await world.amend("change", [bystander], { name: "HTX Tân Tiến" });
    await editUnits({ "htx-khac": { name: "HTX Tân Tiến" } });
    expect((await openUnit("htx-khac")).text).toMatch(
      /Tên khi được tặng: HTX khác\s*Tên nay ghi là “HTX Tân Tiến”, theo Quyết định số 02/u,
    );
  });

  it("says that a unit has ended", async () => {
    await editUnits({ "htx-khac": { until: "2022-11-01" } });
    expect((await openUnit("htx-khac")).text).toContain("đã chấm dứt hoạt động sau ngày 01 tháng 11 năm 2022");
  });

  it.each([
    ["htx-khac", { mergedInto: "htx-po-ko" }, "htx-po-ko"],
    ["htx-khac", {}, "htx-po-ko"],
    ["lm-gia-lai", {}, "lm-dak-lak"],
  ])("links the successor of %s", async (id, link, successorId) => {
    await editUnits({ [id]: { until: "2022-11-01", ...link }, [successorId]: { predecessors: [id] } });
    const { text, links } = await openUnit(id);
    expect(text).toContain("rồi sáp nhập vào");
    expect(links.map(({ href }) => href)).toContain(`/units/${successorId}/awards`);
  });

  it("names no successor of a unit that was split", async () => {
    const heir = { predecessors: ["htx-khac"] };
    const second = {
      ...sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko"),
      id: "htx-moi",
      name: "HTX Mới",
    };
    const organisations = [
      { ...second, ...heir },
      { ...second, ...heir, id: "htx-moi-2", name: "HTX Mới 2" },
    ];
    await editUnits({ "htx-khac": { until: "2022-11-01" } });
    await world.deps.importRegistryFile(RegistryFile.parse({ organisations }));
    expect((await openUnit("htx-khac")).text).toContain("đã chấm dứt hoạt động");
  });

  it("links the successor of a merger that an earlier release loaded, after the upgrade", async () => {
    await editUnits({ "htx-khac": { until: "2022-11-01" } });
    const table = dynamoWorkTable(localConfig.tables.work);
    await table.write([{ at: keys.organisation("htx-po-ko"), set: { predecessors: ["htx-khac"] } }]);
    await linkLoadedMergers({ table, scanner: scanFromStart() });
    expect((await openUnit("htx-khac")).text).toContain("rồi sáp nhập vào");
  });
});
