import { parse as parseHtml } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { checkLegalChanges } from "#functions/audit/checks/check-entries.rules.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { legalTermsOn } from "#functions/decisions/document/legal-terms.rules.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { findDoubts } from "#functions/nominations/achievement-report/doubts.rules.ts";
import { competenceObstacles } from "#functions/nominations/eligibility/competence.rules.ts";
import { editLaw } from "#functions/registry/law/edit-law.handler.ts";
import { editSeasonCompetence } from "#functions/registry/law/edit-season-competence.handler.ts";
import { legalRowForm } from "#functions/registry/law/law-form.rules.ts";
import { planLegalEdit } from "#functions/registry/law/law.rules.ts";
import { showLaw } from "#functions/registry/law/show-law.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { buildLegalRegister, catalogueRegister } from "#schemas/law/legal-register.rules.ts";
import { anApproval, decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
  deps.setNow("2026-12-20T03:00:00.000Z");
});
afterEach(() => deps.close());

const post = async (kind: string, row: string, fields: Record<string, string>, who = "admin") => {
  const request = {
    method: "POST" as const,
    params: { kind, row },
    form: new URLSearchParams(fields),
  };
  return parsePage(await editLaw(deps, aSignedInRequest(signedInAs(who), request)));
};
const loadRegister = async () => buildLegalRegister(await deps.registry.listLegalChanges());
const salary = { dong: "3.000.000", from: "01/07/2027", confirmed: "yes" };
const decree = {
  title: "Nghị định quy định chi tiết Luật Thi đua, khen thưởng",
  number: "368/2026/NĐ-CP",
  issuer: "Chính phủ",
  date: "25/09/2026",
  from: "01/10/2026",
  citedAs: "decree",
  confirmed: "yes",
};

it("has unique ids, and every catalogue row passes its own form unchanged", () => {
  expect(new Set(catalogueRegister.map(({ id }) => id)).size).toBe(catalogueRegister.length);
  for (const stored of catalogueRegister) {
    const { initial, parse } = legalRowForm("vi", stored.kind, stored);
    expect(parse(initial.input, stored.id).row).toEqual(stored);
    expect(planLegalEdit(catalogueRegister, stored, false).outcome).toBe("valid");
  }
});

it("shows which legal texts are in force and what replaced the others", async () => {
  deps.setNow("2022-10-10T03:00:00.000Z");
  const { body } = await showLaw(deps, aSignedInRequest(signedInAs("admin")));
  const rows = parseHtml(String(body)).querySelectorAll("section[aria-labelledby=basis] li");
  const rowOf = (number: string) => rows.find((row) => row.querySelector(".facts")?.textContent.startsWith(number))!;
  expect(rowOf("429/QĐ-LMHTXVN").closest("details")).toBeNull();
  expect(rowOf("429/QĐ-LMHTXVN").querySelector(".tag")).toBeNull();
  expect(rowOf("466/QĐ-LMHTXVN").text).toMatch(/đến hết .* Thay bằng 429\/QĐ-LMHTXVN/u);
  expect(rowOf("06/2022/QH15").text).toContain("Hiệu lực từ 01/01/2024");
  for (const number of ["466/QĐ-LMHTXVN", "06/2022/QH15"])
    expect(rowOf(number).closest("details")?.text).toMatch(/^Đã hết hoặc chưa có hiệu lực/u);
});

it("shows overlapping and impossible values at the field and keeps the input", async () => {
  const overlap = await post("salary", anId("r", 1), salary);
  expect(overlap.status).toBe(422);
  expect(overlap.html).toMatch(/id="from-error".*trùng với: 2\.530\.000 đồng/u);
  expect(overlap.html).toContain('value="3.000.000"');
  const inside = { ...salary, from: "01/01/2025", until: "31/01/2025", supersede: "yes" };
  expect((await post("salary", anId("r", 1), inside)).html).toContain('id="from-error"');
  expect((await post("salary", anId("r", 1), { ...salary, until: "30/06/2027" })).html).toContain('id="until-error"');
  expect((await post("salary", anId("r", 1), { ...salary, dong: "3" })).html).toContain('id="dong-error"');
  const multiple = { awards: "MEDAL_COOP", from: "01/10/2026" };
  for (const individual of ["", "0", "0,65", "-1"])
    expect((await post("multiple", anId("r", 1), { ...multiple, individual })).html).toContain('id="individual-error"');
  expect((await post("basis", anId("r", 1), decree)).html).toContain('id="number-error"');
  expect(await deps.registry.listLegalChanges()).toEqual([]);
});

it("applies a salary and a multiple from their first day, once, and logs them", async () => {
  for (let time = 0; time < 2; time += 1)
    expect((await post("salary", anId("r", 1), { ...salary, supersede: "yes" })).status).toBe(303);
  await post("multiple", anId("r", 2), {
    awards: "MEDAL_COOP",
    individual: "0,6",
    from: "01/10/2026",
    confirmed: "yes",
  });
  const register = await loadRegister();
  expect(
    ["2027-06-30", "2027-07-01", "2027-07-02"].map(
      (day) => legalTermsOn("FLAG_VCA", day, register).prizeDong.collective,
    ),
  ).toEqual([20_240_000, 24_000_000, 24_000_000]);
  expect(
    ["2026-09-30", "2026-10-01", "2026-10-02"].map(
      (day) => legalTermsOn("MEDAL_COOP", day, register).prizeDong.individual,
    ),
  ).toEqual([undefined, 1_520_000, 1_520_000]);

  const [changes, events] = [await deps.registry.listLegalChanges(), await deps.seatChanges.listEvents()];
  expect(changes).toHaveLength(2);
  expect(checkLegalChanges(changes, events)).toMatchObject([{ differences: [] }]);
  expect(checkLegalChanges(changes.slice(0, 1), events)[0]?.differences).toHaveLength(1);

  await post("multiple", anId("r", 2), { action: "remove" });
  expect(legalTermsOn("MEDAL_COOP", "2026-10-01", await loadRegister()).prizeDong).toEqual({});
});

it("does not bring back a removed row, and returns what was typed into it", async () => {
  const id = anId("r", 3);
  const text = { ...decree, number: "999/2027/NĐ-CP", from: "01/10/2027", supersede: "yes" };
  expect((await post("basis", id, text)).status).toBe(303);
  await post("basis", id, { action: "remove" });

  const late = await post("basis", id, { ...text, title: "Nghị định sửa muộn" });

  expect([late.status, late.html]).toEqual([409, expect.stringContaining("Nghị định sửa muộn")]);
  expect((await loadRegister()).map((row) => row.id)).not.toContain(id);
});

it("cites the texts of 2026 once they are confirmed, but not in what was signed before", async () => {
  const basesOf = async (decision: Decision) =>
    (
      await composeDecision(deps, decision, {
        signer: { name: "Ký" },
        day: "2026-12-20",
        mode: "draft",
      })
    ).bases.join("\n");
  const sign = async () => {
    const draft = await deps.draft([await deps.nominate()]);
    await approveDecision(deps, draft, anApproval(deps.clock.now()));
    return deps.getDecision(draft.id);
  };
  const list = async () => parsePage(await showLaw(deps, aSignedInRequest(signedInAs("admin")))).text;
  const before = await sign();
  const printed = await basesOf(before);
  expect(printed).not.toMatch(/368|năm 2026/u);
  expect(await list()).toContain("2 nội dung đang có hiệu lực chưa được đối chiếu");

  expect((await post("basis", "nd-368-2026", decree)).html).toMatch(/id="from-error".*152\/2025/u);
  await post("basis", "nd-368-2026", { ...decree, supersede: "yes" });
  const title = "Luật sửa đổi, bổ sung một số điều của Luật Thi đua, khen thưởng";
  await post("basis", "luat-06-2026", {
    ...decree,
    title,
    number: "06/2026/QH16",
    date: "23/04/2026",
    citedAs: "amending-law",
  });
  expect(await list()).not.toContain("chưa được đối chiếu");

  const register = await loadRegister();
  const cited = (day: string) => legalTermsOn("FLAG_VCA", day, register).bases.slice(2, -1);
  expect(cited("2026-09-30")).toEqual([expect.stringContaining("152/2025")]);
  for (const day of ["2026-10-01", "2026-10-02"])
    expect(cited(day)).toEqual([
      `Căn cứ ${title} ngày 23 tháng 4 năm 2026`,
      expect.stringContaining("Nghị định số 368/2026/NĐ-CP"),
    ]);
  const text = { achievements: "Theo Nghị định 152/2025/NĐ-CP", earlierAwards: "" };
  const changes = await deps.registry.listLegalChanges();
  expect(
    ["2026-09-30", "2026-10-01", "2026-10-02"].map((day) => findDoubts(text, day, undefined, changes).length),
  ).toEqual([0, 1, 1]);
  expect(await basesOf(before)).toBe(printed);
  expect(await basesOf(await deps.draft([await deps.nominate()]))).toContain("368/2026");
  expect(await basesOf(await sign())).toContain("368/2026");
});

it("opens a director's title to cooperatives from a day, or for one season", async () => {
  await post("competence", anId("r", 1), {
    grantor: "alliance",
    awards: "FIGHTER_BASE",
    within: "cooperative",
    from: "01/01/2027",
  });
  const proposal = { award: "FIGHTER_BASE", owner: { kind: "cooperative" }, season: {} } as const;
  const legalChanges = await deps.registry.listLegalChanges();
  expect(
    ["2026-12-31", "2027-01-01", "2027-01-02"].map(
      (day) => competenceObstacles({ ...proposal, legalChanges }, day).length,
    ),
  ).toEqual([1, 0, 0]);

  const stored = (await deps.registry.findSeason("nam-2022"))!;
  await deps.registry.saveEdit(
    { seasons: [{ ...stored, awards: ["FIGHTER_BASE"] }] },
    { kind: "corrected", actor: { kind: "system" }, facts: {} },
  );
  const setException = async (fields: Record<string, string>) => {
    const request = {
      method: "POST" as const,
      params: { season: stored.id },
      form: new URLSearchParams(fields),
    };
    await editSeasonCompetence(deps, aSignedInRequest(signedInAs("admin"), request));
    const season = (await deps.registry.findSeason(stored.id))!;
    return competenceObstacles({ ...proposal, season }, "2026-12-20").length;
  };
  expect([await setException({ openToCooperatives: "FIGHTER_BASE" }), await setException({})]).toEqual([0, 1]);
});
