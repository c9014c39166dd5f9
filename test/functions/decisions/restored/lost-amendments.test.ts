// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { checkAmendments } from "#functions/audit/checks/check-amendments.rules.ts";
import { verifyRowsOfDecision } from "#functions/audit/verify/verify-award-rows.ts";
import { verifyAgainstSignedFile } from "#functions/audit/verify/verify-signed.ts";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { loadCertificates } from "#functions/decisions/certificates/load-certificates.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { restoreLostAmendments } from "#functions/decisions/restored/lost-amendments.ts";
import { restoreFile } from "#functions/decisions/restored/restore-file.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { AmendingAct } from "#schemas/nominations/nomination.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { anId } from "#test/support/a-session.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let reset: () => void;
let original: Decision;
let ids: string[];
beforeAll(async () => {
  deps = await decisionFixture();
  const senders = { ownerId: "htx-po-ko", allianceId: "lm-kon-tum" };
  original = await deps.draft([await deps.nominate(senders), await deps.nominate(senders)]);
  ids = original.awardees.map(({ nominationId }) => nominationId);
  reset = deps.keep();
});
afterAll(() => deps.close());

/** Signs and publishes a draft, and returns its PDF. */
async function issue(decisionId: string): Promise<string> {
  const approval = anApproval(deps.clock.now());
  await deps.decisions.save({ ...(await deps.getDecision(decisionId)), state: "approved", approval });
  await issueDecision(deps, { decisionId });
  await publishDecision(deps, { decisionId });
  for (const nominationId of ids) await closeNomination(deps, { nominationId, outcome: { outcome: "advanced" } });
  return Buffer.from(await deps.archive.read((await deps.getDecision(decisionId)).file!)).toString("base64");
}

const acts = ["correct", "change", "revoke"] as const;

/** Amends the first awardee's line. */
async function draftAmendment(act: AmendingAct): Promise<string> {
  const id = anId("d", 700 + acts.indexOf(act));
  await startAmendment(deps, {
    id,
    act,
    original: original.id,
    nominationIds: ids.slice(0, 1),
    changes: act === "revoke" ? [] : [{ nominationId: ids[0]!, part: "name", to: `HTX ${act}` }],
    reason: "Kê khai sai. Đã xác minh.",
    basis: "Điều 96 Luật Thi đua, khen thưởng",
    askedBy: "Thanh tra Liên minh",
  });
  return id;
}

async function handBack(pdf: string) {
  expect(await restoreFile(deps, { restoreFile: pdf })).toMatchObject({ outcome: "archived" });
  await restoreLostAmendments(deps);
}

/** Includes the emails that wait for a daily digest. */
function watchMails(): () => Mail[] {
  const spies = [vi.spyOn(deps.mailer, "send").mockClear(), vi.spyOn(deps.mailer, "sendQueued").mockClear()];
  return () => spies.flatMap(({ mock }) => mock.calls.flat());
}

async function loadStanding() {
  const decision = await deps.getDecision(original.id);
  const events = await deps.nominations.listEvents(ids[0]!);
  const checks = [...(await verifyAgainstSignedFile(deps, decision)), ...(await verifyRowsOfDecision(deps, decision))];
  return {
    dossiers: (await deps.nominations.findMany(ids)).map((dossier) => [awardStanding(dossier), dossier.amended]),
    history: new Set(events.filter(({ kind }) => kind === "amended" || kind === "revoked").map(({ facts }) => facts)),
    certificates: await loadCertificates(deps, { decisionId: original.id, only: undefined, isMock: true }),
    register: await deps.registry.listPastAwards("htx-quy-anh"),
    differences: checks.flatMap(({ differences }) => differences),
  };
}

describe.each([
  { count: 1, orders: ["0"] },
  { count: 2, orders: ["01", "10"] },
  { count: 3, orders: ["012", "021", "102", "120", "201", "210"] },
])("$count lost amendments", ({ count, orders }) => {
  const pdfs: string[] = [];
  let expected: Awaited<ReturnType<typeof loadStanding>>;
  let loseDisk: () => void;
  beforeAll(async () => {
    reset();
    await issue(original.id);
    loseDisk = deps.keep();
    for (const act of acts.slice(0, count)) pdfs.push(await issue(await draftAmendment(act)));
    expected = await loadStanding();
  });

  it.each(orders)("restore the dossier, the certificate and the register in the order %s", async (order) => {
    loseDisk();
    expect(await loadStanding()).not.toEqual(expected);

    for (const index of order) await handBack(pdfs[Number(index)]!);
    expect(await loadStanding()).toEqual(expected);
    expect(checkAmendments({ decision: await deps.getDecision(original.id), others: [] }).differences).toEqual([]);
  });
});

describe("restoring", () => {
  beforeEach(() => {
    reset();
  });

  it.each(acts)("applies a lost act (%s) to a draft that regains its number", async (act) => {
    const pdfs = [await issue(original.id), await issue(await draftAmendment(act))];
    const expected = await loadStanding();
    reset();
    const listMails = watchMails();

    for (const pdf of pdfs.toReversed()) await handBack(pdf);
    await issue(original.id);

    expect(await loadStanding()).toEqual(expected);
    const congratulated = listMails().flatMap(({ result }) => result?.nominationIds ?? []);
    expect(new Set(congratulated)).toEqual(new Set(act === "revoke" ? ids.slice(1) : ids));
  });

  it("notes a restored revocation on the awardee's next dossier", async () => {
    await issue(original.id);
    const next = await deps.nominate({ nominee: original.awardees[0]!.nominee });
    const loseDisk = deps.keep();
    const revocation = await issue(await draftAmendment("revoke"));
    loseDisk();

    await handBack(revocation);
    expect((await deps.nominations.find(next.id))?.noted).toContainEqual(
      expect.objectContaining({ kind: "revocation" }),
    );
  });

  it("gives no new number to a draft of which only the revocation came back", async () => {
    await issue(original.id);
    const revocation = await issue(await draftAmendment("revoke"));
    reset();
    await handBack(revocation);
    await expect(issue(original.id)).rejects.toThrow("repeats decision 2");
  });

  it("applies an amendment whose draft is in the backup at once, and not twice when it is signed again", async () => {
    await issue(original.id);
    const correctionId = await draftAmendment("correct");
    const restoreTables = deps.keepTables();
    await issue(correctionId);
    await issue(await draftAmendment("revoke"));
    const expected = await loadStanding();
    restoreTables();
    const listMails = watchMails();

    await restoreLostAmendments(deps);
    expect(await loadStanding()).toEqual(expected);

    await issue(correctionId);
    expect(await loadStanding()).toEqual(expected);
    expect((await deps.getDecision(original.id)).pending).toBeUndefined();
    expect(listMails().filter(({ kind }) => kind === "amended")).toEqual([]);
  });
});
