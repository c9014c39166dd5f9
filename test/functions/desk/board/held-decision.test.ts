// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { remindSigner } from "#functions/decisions/record/remind-signer.ts";
import { showDecision } from "#functions/decisions/record/show-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.ts";
import { showDesk } from "#functions/desk/board/show-desk.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
const id = anId("d", 1);
const allClear = "Không có nơi nào quá hạn hay vướng mắc";
const nominate = (number: number) => deps.nominate(number, { route: [{ name: "decision", secondsToAnswer: 1 }] });

beforeEach(async () => {
  deps = await deskFixture();
  deps.setNow("2022-10-10T03:00:00.000Z");
  await nominate(1);
  await nominate(2);
  await draftDecisionForGroup(deps, { id, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor: { kind: "system" } });
  await requestSignature(deps, { decisionId: id, taskToken: "token" });
});
afterEach(() => deps.close());

async function readBoard() {
  const board = parse(String((await showDesk(deps, aSignedInRequest(signedInAs("desk")))).body));
  return {
    heading: board.querySelector("#stalled")?.text,
    onHold: board.querySelector("#onHold")?.text,
    cause: board.querySelector(".cause"),
  };
}

it("shows that a name on hold blocks a decision, and leads to that decision", async () => {
  await freezeAsDesk(deps, anId("n", 2));
  const { heading, onHold, cause } = await readBoard();
  expect([heading, onHold]).toEqual([undefined, "Tạm dừng 2"]);
  expect(cause?.text).toContain("có 1 hồ sơ đang tạm dừng xét");
  expect(cause?.querySelector("a")?.getAttribute("href")).toBe(`/decisions/${id}`);
});

it("shows no obstacle once the hold is lifted", async () => {
  await freezeAsDesk(deps, anId("n", 2));
  await unfreezeAsDesk(deps, anId("n", 2));
  expect((await readBoard()).heading).toBe(allClear);
});

it("shows no obstacle for a name on hold that no decision lists", async () => {
  await nominate(3);
  await freezeAsDesk(deps, anId("n", 3));
  expect((await readBoard()).heading).toBe(allClear);
});

it.each([
  ["neither offers nor sends the chairman's reminder during the hold", false],
  ["offers and sends the chairman's reminder after the hold", true],
])("%s", async (_name, isLifted) => {
  await freezeAsDesk(deps, anId("n", 2));
  if (isLifted) await unfreezeAsDesk(deps, anId("n", 2));
  const form = new URLSearchParams({ form: String((await deps.decisions.find(id))?.version) });
  const request = aSignedInRequest(signedInAs("desk"), { params: { id }, form });
  const isOffered = String((await showDecision(deps, request)).body).includes(`/decisions/${id}/remind`);
  const sentBefore = deps.mails.length;
  const { headers } = await remindSigner(deps, request);
  expect(headers?.["location"]).toBe(`/decisions/${id}?said=${isLifted ? "reminded" : "onHold"}`);
  expect({ isOffered, isSent: deps.mails.length > sentBefore }).toEqual({ isOffered: isLifted, isSent: isLifted });
});
