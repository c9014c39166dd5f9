// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { showDecision } from "#functions/api/show-decision.ts";
import { verifyNumberSeries } from "#functions/audit/verify/verify-numbers.ts";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { listArchivedNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { findDecisions } from "#functions/tracking/search/find-decisions.ts";
import { anId } from "#test/support/a-session.ts";
import { signAsProvince as sign } from "#test/support/a-submission.ts";
import { loseRace } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { officeFixture } from "./office-fixture.ts";

let deps: Awaited<ReturnType<typeof officeFixture>>;
let office: Awaited<ReturnType<typeof deps.approve>>;
let restore: () => void;
beforeAll(async () => {
  deps = await officeFixture();
  office = await deps.approve();
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

async function issueByOffice(number: string, filed = office) {
  await filed.send(await sign(await filed.download(number)), number);
  await filed.publish();
  return deps.getDecision(filed.id);
}

/** Issues another decision as the system does once it seals by itself. */
async function issueBySystem() {
  const { id } = await deps.createApproved();
  await issueDecision({ ...deps, mode: "mock" }, { decisionId: id });
  return deps.getDecision(id);
}

const auditDifferences = async (id: string) =>
  (await verifyNumberSeries(deps, await deps.getDecision(id))).flatMap(({ differences }) => differences);

describe("a number with a letter", () => {
  it("is filed, published, found and verified", async () => {
    expect(await issueByOffice("203A/QĐ-LMHTXVN")).toMatchObject({ state: "published", number: "203a" });
    expect((await deps.verify("203a")).json).toMatchObject({ number: "203a/QĐ-LMHTXVN", proof: "confirmed" });
    expect((await deps.verify("203")).status).toBe(404);
    const answer = await showDecision({ ...deps, mock: false }).serve({
      params: { number: "203a", year: "2022" },
      query: new URLSearchParams(),
      viewer: () => Promise.reject(new Error("The operation is public")),
    });
    expect(JSON.stringify(answer)).toContain("/verify/203a/2022");
    expect(await findDecisions(deps, signedInAs("desk"), "203a/2022")).toMatchObject([{ id: office.id }]);
    expect(await auditDifferences(office.id)).toEqual([]);
  });

  it("is read back from the archive, the claims and the unit's index", async () => {
    await issueByOffice("203a");
    expect(await listArchivedNumbers(deps)).toEqual([{ number: "203a", year: 2022 }]);
    expect(await deps.issued.listUnitDecisions("htx-quy-anh")).toEqual([{ number: "203a", year: 2022 }]);
    expect(await deps.numbers.list(2022)).toEqual(["203a"]);
  });

  it("is amended by a decision with the plain number", async () => {
    const { awardees } = await issueByOffice("203a");
    const id = anId("d", 900);
    await startAmendment(deps, {
      id,
      original: office.id,
      act: "correct",
      nominationIds: [],
      changes: [{ nominationId: awardees[0]!.nominationId, part: "name", to: "HTX Tên Đúng" }],
      reason: "Ghi sai tên.",
      basis: "Nghị định số 30/2020/NĐ-CP",
      askedBy: "Liên minh HTX tỉnh Lâm Đồng",
    });
    await issueByOffice("203", await deps.approve(await deps.getDecision(id)));
    expect((await deps.verify("203a")).json).toMatchObject({ proof: "confirmed", standing: "amended" });
    expect((await deps.verify("203")).json).toMatchObject({
      proof: "confirmed",
      amends: { path: "/verify/203a/2022" },
    });
  });

  it("moves no counter, and is given to no other decision", async () => {
    await issueByOffice("203a");
    expect((await issueBySystem()).number).toBe(1);
    expect((await (await deps.approve()).draw("203a")).text).toContain("Số này đã dùng");
  });
});

describe("a number that the desk has entered, when the system then numbers by itself", () => {
  it("is passed over, is no gap, and can still be filed", async () => {
    const signed = await sign(await office.download("1"));
    const other = await issueBySystem();
    expect([other.number, await auditDifferences(other.id)]).toEqual([2, []]);
    await office.send(signed, "1");
    await office.publish();
    expect((await deps.verify("1")).json).toMatchObject({ proof: "confirmed", signedExternally: "digital" });
  });

  it("is no gap after its decision is cancelled", async () => {
    await office.draw("1");
    const other = await issueBySystem();
    await cancelUnsignedDecision(deps, office.id, { at: deps.clock.now(), why: "by-desk", by: { kind: "system" } });
    expect(await auditDifferences(other.id)).toEqual([]);
  });

  it("is free again once the desk has changed it", async () => {
    await office.draw("1");
    await office.draw("7");
    expect((await issueBySystem()).number).toBe(1);
  });

  it("cannot be entered by a request that began before the system took it", async () => {
    const decision = await deps.getDecision(office.id);
    await issueBySystem();
    const external = { files: [], entry: { number: 1, date: "2022-11-10" } };
    expect(await deps.decisions.saveWithEntry({ ...decision, external })).toBe(false);
  });
});

it("refuses a number that the system takes while the desk's copy is being drawn", async () => {
  const { status, text } = await loseRace(deps, [deps.decisions, "saveWithEntry"], issueBySystem, () =>
    office.draw("1"),
  );
  expect([status, text]).toEqual([422, expect.stringContaining("Số này đã dùng")]);
});
