// @module-tag premerge

import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { type AmendmentInput, startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { readSignedFile } from "#functions/decisions/archive/archived-decisions.ts";
import { findSignedMismatches } from "#functions/decisions/archive/signed-record.rules.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import type { Decision } from "#schemas/decision.ts";
import { DecisionDocument } from "#schemas/documents/document.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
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

async function issueForNamesakes(count: number): Promise<Decision> {
  const nominee = {
    kind: "individual",
    name: "Lê Văn An",
    position: "Kế toán",
    organisationId: "htx-quy-anh",
  } as const;
  const nominations = [];
  for (let index = 0; index < count; index += 1) nominations.push(await deps.nominate({ nominee }));
  return deps.publish(await deps.draft(nominations));
}

async function draftAmendment(original: Decision, input: Partial<AmendmentInput>): Promise<Decision> {
  const id = deps.random.id("d");
  const terms = { reason: "Ghi sai.", basis: "Nghị định số 30/2020/NĐ-CP", askedBy: "Liên minh tỉnh" };
  await startAmendment(deps, {
    id,
    original: original.id,
    act: "correct",
    nominationIds: [],
    changes: [],
    ...terms,
    ...input,
  });
  return deps.getDecision(id);
}

const rename = ({ awardees }: Decision, row: number, to: string) =>
  ({ nominationId: awardees[row - 1]!.nominationId, part: "name", to }) as const;

const compose = (amendment: Decision) =>
  composeDecision(deps, amendment, { signer: { name: "Nguyễn Văn Ký" }, day: "2022-11-10", mode: "draft" });

const citeCorrection = (number: number) =>
  `đã được đính chính tại Quyết định số ${formatDecisionNumber(number)} ngày 10 tháng 11 năm 2022`;

const readFirstArticle = async (amendment: Decision) => (await compose(amendment)).articles[0]!.paragraphs;

it("says which of two namesakes a correction means, in whatever order the changes were entered", async () => {
  const original = await issueForNamesakes(3);
  const changes = [rename(original, 3, "Lê Văn Ân"), rename(original, 2, "Lê Văn Anh")];
  expect((await readFirstArticle(await draftAmendment(original, { changes }))).slice(1)).toEqual([
    "1. Tên của cá nhân tại số thứ tự 03: đã ghi là “Lê Văn An”; nay đính chính là “Lê Văn Ân”.",
    "2. Tên của cá nhân tại số thứ tự 02: đã ghi là “Lê Văn An”; nay đính chính là “Lê Văn Anh”.",
  ]);
});

it("gives no number for a decision's only awardee", async () => {
  const original = await issueForNamesakes(1);
  const correction = await draftAmendment(original, { changes: [rename(original, 1, "Lê Văn Ân")] });
  expect((await readFirstArticle(correction))[1]).toMatch(/^1\. Tên của cá nhân: đã ghi là/u);
});

it("cites the first correction in a second one of the same line, and of no other line", async () => {
  const original = await issueForNamesakes(2);
  const first = await deps.publish(await draftAmendment(original, { changes: [rename(original, 2, "Lê Văn Ân")] }));
  const changes = [rename(original, 1, "Lê Văn Anh"), rename(original, 2, "Lê Văn Ấn")];
  const cited = `Quyết định số ${formatDecisionNumber(first.number!)} ngày 10 tháng 11 năm 2022`;
  expect((await readFirstArticle(await draftAmendment(original, { changes }))).slice(1)).toEqual([
    "1. Tên của cá nhân tại số thứ tự 01: đã ghi là “Lê Văn An”; nay đính chính là “Lê Văn Anh”.",
    `2. Tên của cá nhân tại số thứ tự 02 (đã được đính chính tại ${cited}): đã ghi là “Lê Văn Ân”; nay đính chính là “Lê Văn Ấn”.`,
  ]);
});

it("numbers a revoked namesake, and keeps the printed numbers after her revocation", async () => {
  const original = await issueForNamesakes(2);
  const nominationIds = [original.awardees[0]!.nominationId];
  const revocation = await draftAmendment(original, { act: "revoke", nominationIds });
  expect((await readFirstArticle(revocation))[0]).toMatch(/đối với 01 cá nhân tại số thứ tự 01, gồm:$/u);

  await deps.publish(revocation);
  const change = await draftAmendment(original, { act: "change", changes: [rename(original, 2, "Lê Văn Ân")] });
  expect((await readFirstArticle(change))[1]).toMatch(/^1\. Tên của cá nhân tại số thứ tự 02: /u);
});

it("gives each namesake's number in the appendix of a partial revocation, unless that was drafted earlier", async () => {
  const original = await issueForNamesakes(8);
  const nominationIds = original.awardees.map(({ nominationId }) => nominationId).toSpliced(1, 1);
  const revocation = await draftAmendment(original, { act: "revoke", nominationIds: nominationIds.toReversed() });
  const { appendix } = await compose(revocation);
  expect(appendix?.columns?.note).toBe("Trong quyết định khen thưởng");
  expect(appendix?.rows.map(({ note }) => note)).toEqual([1, 3, 4, 5, 6, 7, 8].map((row) => `tại số thứ tự 0${row}`));

  const older = await compose({ ...revocation, amends: { ...revocation.amends!, rows: undefined } });
  expect(JSON.stringify(older.appendix)).not.toContain("note");
});

it("cites a line's corrections in its revocation, unless that was drafted without them", async () => {
  const original = await issueForNamesakes(2);
  await deps.publish(await draftAmendment(original, { changes: [rename(original, 2, "Lê Văn Ân")] }));
  const nominationIds = original.awardees.map(({ nominationId }) => nominationId);
  const revocation = await draftAmendment(original, { act: "revoke", nominationIds });
  const readNotes = async (one: Decision) => (await compose(one)).articles[0]!.awardees!.map(({ note }) => note);
  expect(await readNotes(revocation)).toEqual([undefined, citeCorrection(2)]);

  const lines = revocation.amends!.lines.map(({ note: _note, ...line }) => line);
  expect(await readNotes({ ...revocation, amends: { ...revocation.amends!, lines } })).toEqual([undefined, undefined]);
});

it("cites the last three corrections in a revocation's appendix, which is then issued and verifies", async () => {
  const original = await issueForNamesakes(8);
  for (const name of ["Lê Văn Ân", "Lê Văn Ấn", "Lê Văn Ẩn", "Lê Văn Anh"])
    await deps.publish(await draftAmendment(original, { changes: [rename(original, 1, name)] }));
  const nominationIds = original.awardees.slice(0, 7).map(({ nominationId }) => nominationId);
  const revocation = await draftAmendment(original, { act: "revoke", nominationIds });

  const note = `tại số thứ tự 01, ${[3, 4, 5].map(citeCorrection).join("; ")}`;
  expect(DecisionDocument.parse(await compose(revocation)).appendix?.rows[0]).toMatchObject({
    name: "Lê Văn Anh",
    note,
  });
  const issued = await deps.publish(revocation);
  const { paper } = (await readSignedFile(deps, issued.file!))!;
  expect(findSignedMismatches(issued, { ...paper, record: paper.record! })).toEqual([]);
});

it("keeps the wording of a correction that was drafted before data format 19", async () => {
  const original = await issueForNamesakes(2);
  const { amends, ...draft } = await draftAmendment(original, { changes: [rename(original, 2, "Lê Văn Ân")] });
  const older = { ...draft, amends: { ...amends!, rows: undefined } };
  expect((await readFirstArticle(older))[1]).toMatch(/^1\. Tên của cá nhân: đã ghi là/u);
});
