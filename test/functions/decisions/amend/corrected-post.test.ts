// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { loadCurrentList } from "#functions/decisions/sign/approve-decision.ts";
import { EvidenceCards } from "#functions/decisions/sign/evidence.page.tsx";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { decisionPageFixture } from "../page-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionPageFixture>>;
let restore: () => void;
beforeAll(async () => {
  deps = await decisionPageFixture();
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

/** Issues a decision for two people, and drafts a correction of the second one's post. */
async function draftCorrection(edit: Partial<Awardee> = {}): Promise<Decision> {
  const nominate = (name: string) =>
    deps.nominate({ nominee: { kind: "individual", name, position: "Kế toán", organisationId: "htx-quy-anh" } });
  const [first, second] = [await nominate("Lê Văn An"), await nominate("trần thị mận")];
  const { decision } = await loadCurrentList(deps, await deps.draft([first, second]));
  const awardees = decision.awardees.map((one) => (one.nominationId === second.id ? { ...one, ...edit } : one));
  const original = await deps.publish(await deps.decisions.save({ ...decision, awardees }));

  const id = deps.random.id("d");
  await startAmendment(deps, {
    id,
    original: original.id,
    act: "correct",
    nominationIds: [],
    changes: [{ nominationId: second.id, part: "kind", to: "Kế toán trưởng" }],
    reason: "Ghi sai chức vụ.",
    basis: "khoản 3 Điều 18 Nghị định số 30/2020/NĐ-CP",
    askedBy: "Liên minh Hợp tác xã tỉnh Lâm Đồng",
  });
  return deps.getDecision(id);
}

async function readChange(correction: Decision): Promise<string | undefined> {
  const options = { signer: { name: "Nguyễn Văn Ký" }, day: "2022-11-10", mode: "draft" } as const;
  return (await composeDecision(deps, correction, options)).articles[0]?.paragraphs[1];
}

const changeOf = (name: string, row = " tại số thứ tự 02") =>
  `1. Chức vụ của cá nhân “${name}”${row}: đã ghi là “Kế toán”; nay đính chính là “Kế toán trưởng”.`;

it("quotes the name with the capitals that the decision gave it", async () => {
  expect(await readChange(await draftCorrection())).toBe(changeOf("Trần Thị Mận"));
});

it("quotes the spelling that the desk had mended", async () => {
  const respelled = { at: deps.clock.now(), by: { kind: "system" }, line: { name: "Trần Thị Mẫn" } } as const;
  expect(await readChange(await draftCorrection({ respelled }))).toBe(changeOf("Trần Thị Mẫn"));
});

it("keeps the typed name if it was drafted under data format 17, because its approval hashed that text", async () => {
  const { amends, ...draft } = await draftCorrection();
  const older = { ...draft, amends: { ...amends!, quotesPrintedName: undefined, rows: undefined } };
  expect(await readChange(older)).toBe(changeOf("trần thị mận", ""));
});

it("shows the signer the change and its reason beside the old line", async () => {
  const decision = await draftCorrection();
  const props = { decision, subject: "Đính chính", salary: undefined, session: undefined, listed: [], absent: [] };

  const card = parse(renderPage(EvidenceCards, { ...props, deductions: new Map() })).textContent;

  expect(card).toContain("sửa “Kế toán” thành “Kế toán trưởng”");
  expect(card).toContain("Lý do: Ghi sai chức vụ.");
});
