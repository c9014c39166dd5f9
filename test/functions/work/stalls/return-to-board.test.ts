// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { cancelDecision } from "#functions/decisions/cancel/cancel-decision.handler.ts";
import { confirmCopy } from "#functions/decisions/external/confirm-copy.handler.ts";
import { fileCopy } from "#functions/decisions/external/file-copy.handler.ts";
import { refuseNomination } from "#functions/desk/actions/refuse/refuse-nomination.handler.ts";
import { addToDecision } from "#functions/nominations/documents/decision-copy.ts";
import { withdrawProposal } from "#functions/registry/second-approval/withdraw-proposal.handler.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { officeFixture } from "#test/functions/decisions/external/office-fixture.ts";
import { aScan } from "#test/functions/decisions/external/papers.ts";
import { concernsFixture, id } from "#test/functions/nominations/concerns/concerns-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Record<string, string>;

const reason = "Cần xem lại hồ sơ.";

function postFromBoard(who: string, params: Fields, fields: Fields = {}) {
  const form = new URLSearchParams(fields);
  return aSignedInRequest(signedInAs(who), { method: "POST", path: "/remedy?back=%2Fdesk", params, form });
}

const toBoard = (said: string) => ({ status: 303, headers: { location: `/desk?said=${said}` } });

describe("a refusal that began on the board returns there", () => {
  let deps: Awaited<ReturnType<typeof concernsFixture>>;
  let restore: () => void;
  beforeAll(async () => {
    deps = await concernsFixture();
    restore = deps.keep();
  });
  afterEach(() => {
    restore();
  });
  afterAll(() => deps.close());

  async function propose() {
    await deps.nominateAt("decision");
    return refuseNomination(deps, postFromBoard("desk", { id }, { reason }));
  }

  it("when it is proposed", async () => {
    expect(await propose()).toMatchObject(toBoard("refusalProposed"));
  });

  it("when it is withdrawn", async () => {
    await propose();
    const request = postFromBoard("desk", { proposal: (await deps.find()).refusal!.proposalId });
    expect(await withdrawProposal(deps, request)).toMatchObject(toBoard("proposalWithdrawn"));
  });
});

describe("a decision's remedy that began on the board returns there", () => {
  let deps: Awaited<ReturnType<typeof officeFixture>>;
  beforeAll(async () => {
    deps = await officeFixture();
  });
  afterAll(() => deps.close());

  async function fileScan(number: string) {
    const office = await deps.approve();
    await office.draw(number);
    const file = deps.upload(office.id, await aScan());
    await addToDecision(deps, file);
    const entry = { number, date: toLocalDate(deps.clock.now()), sha256: file.sha256! };
    const reply = await fileCopy(deps, postFromBoard("desk", { id: office.id }, { ...entry, action: "send" }));
    return { office, entry, reply };
  }

  it.each([
    ["draftCancelled", { reason }],
    ["drafted", { without: "blocked" }],
  ])("from a blocked draft, saying %s", async (said, fields) => {
    const frozen = await deps.nominate();
    const draft = await deps.draft([frozen, await deps.nominate()]);
    await freezeAsDesk(deps, frozen.id);
    expect(await cancelDecision(deps, postFromBoard("desk", { id: draft.id }, fields))).toMatchObject(toBoard(said));
  });

  it("when the signed copy is filed", async () => {
    expect((await fileScan("11")).reply).toMatchObject(toBoard("copyFiled"));
  });

  it.each([
    ["sentBack", "12", { answer: "return", reason }],
    ["copyConfirmed", "13", { answer: "approve" }],
  ])("from the copy's confirmation, saying %s", async (said, number, answer) => {
    const { office, entry } = await fileScan(number);
    const findings = (await office.confirmer()).hidden("findings");
    const request = postFromBoard("admin", { id: office.id }, { ...entry, findings, ...answer });
    expect(await confirmCopy(deps, request)).toMatchObject(toBoard(said));
  });
});
