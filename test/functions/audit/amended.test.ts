// @module-tag premerge

import { PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { sha256Hex, keys } from "#functions/adapters/dynamodb/keys.ts";
import { copyAmendedLines } from "#functions/adapters/dynamodb/migrations/copy-amended-lines.ts";
import { buildAwardKey } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { startAmendment, type AmendmentInput } from "#functions/decisions/amend/start-amendment.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { fingerprintDraft } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { pendingMigrations } from "#schemas/runtime/data-format.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
const correcting = anId("d", 51);
const revoking = anId("d", 52);

/** Drafts, approves, issues and publishes an amendment. */
const issueAmendment = async (amendment: Omit<AmendmentInput, "original" | "basis" | "askedBy">) => {
  const { deps, decisionId } = season;
  const { id } = amendment;
  await startAmendment(deps, {
    ...amendment,
    original: decisionId,
    basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
    askedBy: "Thanh tra Liên minh",
  });
  const drafted = (await deps.decisions.find(id))!;
  const signed = (await deps.decisions.find(decisionId))!.approval!;
  const composition = { signer: signed, day: toLocalDate(signed.at), mode: "draft" } as const;
  const paper = await composeDecision(deps, drafted, composition);
  const approval = { ...signed, draft: fingerprintDraft(paper, sha256Hex).digest };
  await approveDecision(deps, drafted, approval);
  await issueDecision(deps, { decisionId: id });
  await publishDecision(deps, { decisionId: id });
};

beforeAll(async () => {
  season = await startDecidedSeason();
  await issueAmendment({
    id: correcting,
    act: "correct",
    nominationIds: [],
    reason: "Đánh máy nhầm tên.",
    changes: [
      { nominationId: anId("n", 2), part: "name", to: "HTX số Hai" },
      { nominationId: anId("n", 1), part: "kind", to: "Thành viên" },
      { nominationId: anId("n", 1), part: "place", to: "xã Đắk Hà" },
    ],
  });
  await issueAmendment({
    id: revoking,
    act: "revoke",
    changes: [],
    reason: "Kê khai gian dối thành tích.",
    nominationIds: [anId("n", 1)],
  });
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const tamperDecision = (id: string, alter: (item: Record<string, unknown>) => Record<string, unknown>) =>
  season.tamper("work", keys.decision(id), alter);
const listField = (item: Record<string, unknown>, name: string) => item[name] as Record<string, unknown>[];

describe("verification of a decision amended twice", () => {
  it.each(["01/2022", "02/2022", "03/2022", anId("n", 1), anId("n", 2)])("passes for %s", async (subject) => {
    expect(await season.findDifferences(subject)).toEqual([]);
  });

  it("detects a nomination that omits its amendment", async () => {
    await season.tamper("work", keys.nomination(anId("n", 1)), ({ amended: _amended, ...item }) => item);
    expect(await season.findDifferences("01/2022")).toEqual([
      `HTX số 1 (${anId("n", 1)}): amendment was changed after it was recorded`,
    ]);
  });

  it.each([
    ["altered", 2, { name: "HTX Kẻ Khác", award: "MERIT_CHAIR" }],
    ["removed", 2, undefined],
    ["invented", 1, { name: "HTX Kẻ Khác", award: "MERIT_CHAIR" }],
  ])("names the dossier whose correction was %s", async (_, number, correction) => {
    const id = anId("n", number);
    await season.tamper("work", keys.nomination(id), ({ correction: _stored, ...item }) => ({
      ...item,
      ...(correction && { correction }),
    }));
    expect(await season.findDifferences(id)).toEqual([expect.stringContaining(`(${id}): corrected name and award`)]);
  });

  it("also checks the amending decisions and their files", async () => {
    const output = await season.verify("01/2022");
    const checked = "checks" in output ? output.checks.map((entry) => entry.checked) : [];
    expect(checked.filter((entry) => entry.startsWith("Amendments: "))).toEqual([
      expect.stringContaining("amended by 02/QĐ-LMHTXVN, 03/QĐ-LMHTXVN"),
    ]);
    for (const number of ["02", "03"]) {
      const own = checked.filter((entry) => entry.startsWith(`${number}/QĐ-LMHTXVN: `));
      expect(own.map((entry) => entry.slice(15, 27))).toEqual(
        expect.arrayContaining(["Archived PDF", "Signature of", "Approval: Ng"]),
      );
    }
  });

  it("detects an omitted revocation from either decision", async () => {
    await tamperDecision(season.decisionId, (item) => ({
      ...item,
      amendedBy: listField(item, "amendedBy").slice(0, 1),
    }));
    expect(await season.findDifferences("01/2022")).toEqual([
      "the signed file of 03/QĐ-LMHTXVN amends this decision, but the record does not list it",
      "03/QĐ-LMHTXVN amends this decision but is not listed as an amendment",
    ]);
    expect(await season.findDifferences("03/2022")).toEqual([
      "01/QĐ-LMHTXVN does not list this decision as an amendment",
    ]);
  });

  it("detects a corrected name that differs from the correcting decision", async () => {
    await tamperDecision(season.decisionId, (item) => ({
      ...item,
      amendedBy: listField(item, "amendedBy").map((mark) => ({
        ...mark,
        changes: listField(mark, "changes").map((entry) => ({ ...entry, to: "HTX Kẻ Khác" })),
      })),
    }));
    for (const subject of ["01/2022", "02/2022"]) {
      expect(await season.findDifferences(subject)).toContainEqual(
        expect.stringMatching(/^what 02\/QĐ-LMHTXVN changes: .*HTX Kẻ Khác.*HTX số Hai/),
      );
    }
  });

  it("detects an amendment that is missing or amends another decision", async () => {
    const mark = { by: anId("d", 99), act: "revoke", number: 9, date: "2022-10-20" };
    const forged = { ...mark, nominationIds: [anId("n", 2)], changes: [] };
    await tamperDecision(season.decisionId, (item) => ({
      ...item,
      amendedBy: [...listField(item, "amendedBy"), forged],
    }));
    expect((await season.findDifferences()).slice(1)).toEqual([
      `the amending decision 09/QĐ-LMHTXVN (${anId("d", 99)}) is missing`,
    ]);
    await season.restore();
    await tamperDecision(revoking, (item) => ({
      ...item,
      amends: { ...(item["amends"] as object), decisionId: correcting },
    }));
    expect(await season.findDifferences()).toEqual([
      `03/QĐ-LMHTXVN (${revoking}) does not record that it amends this decision`,
    ]);
    expect(await season.findDifferences("03/2022")).toContain(
      "number of the amended decision: the record says 1, but it is 2",
    );
  });

  it("detects matching changes to both records through the signed draft digest", async () => {
    const renamed = (item: Record<string, unknown>) => ({
      ...item,
      changes: listField(item, "changes").map((entry) => ({ ...entry, to: "HTX Kẻ Khác" })),
    });
    await tamperDecision(season.decisionId, (item) => ({
      ...item,
      amendedBy: listField(item, "amendedBy").map(renamed),
    }));
    await tamperDecision(correcting, (item) => ({
      ...item,
      amends: renamed(item["amends"] as Record<string, unknown>),
    }));
    const [signed, draft, ...others] = await season.findDifferences("01/2022");
    expect(signed).toMatch(/^what was amended: .*HTX Kẻ Khác.*HTX số Hai/);
    expect(draft).toMatch(/^02\/QĐ-LMHTXVN: SHA-256 of the draft: /);
    expect(others).toEqual([
      expect.stringContaining("amended line"),
      expect.stringContaining("corrected name and award"),
      expect.stringContaining("amended line"),
    ]);
  });

  it("still shows the revocation on the public page after it is deleted from every table", async () => {
    await tamperDecision(season.decisionId, (item) => ({
      ...item,
      amendedBy: listField(item, "amendedBy").slice(0, 1),
    }));
    await season.tamper("work", keys.issuedNumber(3, 2022), () => undefined);
    await season.tamper("work", keys.decision(revoking), () => undefined);
    const params = { number: "1", year: "2022" };
    const { body } = await verifyDecision(season.deps, aPageRequest({ path: "/verify/1/2022", params }));
    expect(String(body)).toContain("đã bị thu hồi theo Quyết định số 03/QĐ-LMHTXVN");
    expect(await season.findDifferences("01/2022")).toEqual([
      "the signed file of 03/QĐ-LMHTXVN amends this decision, but the record does not list it",
    ]);
  });

  it("detects a corrupted original file when verifying the amending decision", async () => {
    const { file } = (await season.deps.decisions.find(season.decisionId))!;
    const bytes = Uint8Array.from(await season.deps.archive.read(file!));
    bytes[2000]! ^= 1;
    const { VersionId: versionId } = await new S3Client({}).send(
      new PutObjectCommand({ Bucket: localConfig.buckets.decisions, Key: file!.key, Body: bytes }),
    );
    await tamperDecision(season.decisionId, (item) => ({ ...item, file: { ...file, versionId } }));
    const found = await season.findDifferences("02/2022");
    expect(found).toEqual([
      expect.stringMatching(/^01\/QĐ-LMHTXVN: SHA-256 of the PDF: /),
      "01/QĐ-LMHTXVN: the signature does not match the signed bytes",
    ]);
  });
});

describe("amended lines that data format 19 did not copy", () => {
  const withoutLine = ({ amendedLine: _line, ...item }: Record<string, unknown>) => item;
  const migrate = () =>
    copyAmendedLines({
      table: dynamoWorkTable(localConfig.tables.work),
      scanner: scanFromStart(),
      warn: expect.unreachable,
    });

  beforeEach(async () => {
    const { year } = (await season.deps.decisions.find(season.decisionId))!;
    for (const row of await season.deps.decisions.listAwardRows(year))
      await season.tamper("work", buildAwardKey(row), withoutLine);
    for (const number of [1, 2]) await season.tamper("work", keys.nomination(anId("n", number)), withoutLine);
  });

  it("are reported on the dossiers and on the rows", async () => {
    const differences = await season.findDifferences("01/2022");
    expect(differences.filter((text) => text.includes(": amended line"))).toHaveLength(2);
    expect(differences.filter((text) => text.startsWith("no signed decision states this row"))).toHaveLength(2);
  });

  it("pass after the upgrade, also if it runs twice", async () => {
    expect(pendingMigrations({ format: 19, completed: [] }).map(({ name }) => name)).toContain("copy-amended-lines");
    await migrate();
    await migrate();
    for (const subject of ["01/2022", "02/2022", "03/2022"]) expect(await season.findDifferences(subject)).toEqual([]);
  });
});
