// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { verifyArchive } from "#functions/audit/verify/verify-archive.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

const issueNew = async () => {
  const { id } = await deps.createApproved();
  await issueDecision(deps, { decisionId: id });
  return deps.getDecision(id);
};

describe("after the tables are put back to an earlier time", () => {
  it.each([
    ["claimed", false],
    ["archived before numbers were claimed", true],
  ])("no number is used again that was %s", async (_, dropsClaims) => {
    await issueNew();
    const restoreTables = deps.keepTables();
    const lost = await issueNew();
    restoreTables();
    if (dropsClaims) deps.lockedTexts.clear();
    expect((await issueNew()).number).toBe(3);
    expect(await loadDecisionVerification(deps, 2, 2022)).toMatchObject({
      proof: "confirmed",
      recordMissing: true,
      file: { sha256: lost.file!.sha256 },
    });
    const [decisions] = await verifyArchive(deps);
    expect(decisions!.differences).toEqual([
      "02/QĐ-LMHTXVN/2022: the decision was issued, but the record of 02/QĐ-LMHTXVN is missing",
    ]);
  });

  it("the file of a decision that the tables lack is recognised", async () => {
    const restoreTables = deps.keepTables();
    const { file } = await issueNew();
    restoreTables();
    const query = new URLSearchParams({ file: file!.sha256 });
    const headers = { "sec-fetch-site": "same-origin" };
    const reply = await verifyDecision(deps, aPageRequest({ path: "/verify", query, headers }));
    expect(reply.headers?.["location"]).toBe(`/verify/1/2022?file=${file!.sha256}`);
  });

  it("a decision that is signed a second time gets its own number, date and file back", async () => {
    const draft = await deps.draft([await deps.nominate()]);
    const signAndIssue = async () => {
      await deps.decisions.save({
        ...draft,
        state: "approved",
        approval: anApproval(deps.clock.now()),
      });
      await issueDecision(deps, { decisionId: draft.id });
      const { number, date, file } = await deps.getDecision(draft.id);
      return { number, date, file };
    };
    const restoreTables = deps.keepTables();
    const first = await signAndIssue();
    restoreTables();
    deps.setNow("2022-11-15T03:00:00.000Z");
    expect((await issueNew()).number).toBe(2);
    expect(await signAndIssue()).toEqual(first);
    expect((await loadDecisionVerification(deps, 1, 2022))?.proof).toBe("confirmed");
    expect((await issueNew()).number).toBe(3);
  });

  it("a decision of an earlier release keeps its lines when it is signed again", async () => {
    const draft = await deps.draft([await deps.nominate()]);
    const approval = anApproval(deps.clock.now());
    const issueAndRebuildDraft = async (added = {}) => {
      await deps.decisions.save({ ...draft, ...added, state: "approved", approval });
      await issueDecision(deps, { decisionId: draft.id });
      const options = { signer: approval, day: "2022-11-10", mode: "draft" } as const;
      return composeDecision(deps, await deps.getDecision(draft.id), options);
    };
    const unit = sampleRegistry.organisations.find(({ id }) => id === "htx-quy-anh");
    await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...unit, place: "xã Tà Nung" }] }));
    const restoreTables = deps.keepTables();
    const first = await issueAndRebuildDraft();
    restoreTables();
    expect(await issueAndRebuildDraft({ localities: { "Lâm Đồng": "tỉnh Lâm Đồng" } })).toEqual(first);
  });

  it("a claimed number without a file is skipped, and is not called unissued", async () => {
    await deps.numbers.claim({ number: 7, year: 2022 }, "d-lost");
    expect((await issueNew()).number).toBe(8);
    const request = aPageRequest({ path: "/verify/7/2022", params: { number: "7", year: "2022" } });
    const { body } = await verifyDecision(deps, request);
    expect(parse(String(body)).textContent).toContain("Số này đã được dùng");
  });

  it("a record that holds another decision's number is not signed", async () => {
    const { number, date } = await issueNew();
    const second = await deps.createApproved();
    await deps.decisions.save({ ...second, state: "numbered", number: number!, date: date! });
    await expect(issueDecision(deps, { decisionId: second.id })).rejects.toThrow("belongs to another");
    expect(deps.kept.size).toBe(1);
  });
});
