// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { cancelDecision } from "#functions/decisions/cancel/cancel-decision.handler.ts";
import { claimNomination } from "#functions/decisions/draft/claim-nomination.ts";
import { draftDecision } from "#functions/decisions/draft/draft-decision.handler.ts";
import { closeAsRefused } from "#functions/decisions/record/close-as-refused.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "./decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

const desk = signedInAs("desk");
const vote = { sessionId: anId("s", 1), tallyDigest: "c".repeat(64) };
const councilRoute = (["decision", "council-vote"] as const).map((name) => ({ name, secondsToAnswer: 1 }));

const post = (id: string, fields: Record<string, string>) => ({
  ...aSignedInRequest(desk, { method: "POST", params: { id }, form: new URLSearchParams(fields) }),
  seat: desk.seats[0]!,
});
const findNomination = async ({ id }: Nomination) => (await deps.nominations.find(id))!;

/** Stores the draft of a council's choice, which waits for the chairman. */
async function present(count = 1) {
  const winners: Nomination[] = [];
  while (winners.length < count) winners.push(await deps.nominate({ route: councilRoute }));
  const { id } = await deps.decisions.save({ ...(await deps.draft(winners)), ...vote });
  for (const winner of winners) await claimNomination(deps, winner, { id, actor: { kind: "system" } });
  await requestSignature(deps, { decisionId: id, taskToken: "signature" });
  return { id, winners };
}

it("drafts the decision for which a request that died had claimed a council's winners", async () => {
  const { id: before, winners } = await present(2);
  await cancelDecision(deps, post(before, { reason: "Sai tên đơn vị" }));
  const decision = anId("d", 900);
  const request = post("", { season: "dot-xuat", award: "FLAG_VCA", decision, before });
  await cutOff(deps, "nominations.save", (dying) => draftDecision(dying, request));
  expect(await deps.decisions.find(decision)).toBeUndefined();

  await sweepLater(deps);
  const awardees = winners.map(({ id }) => ({ nominationId: id }));
  expect(await deps.decisions.find(decision)).toMatchObject({ state: "waiting", ...vote, awardees });
  expect(deps.started.map(({ id }) => id)).toContain(decision);
});

it("drafts again without the blocked name after a request that died, and says who was left out", async () => {
  const { id, winners } = await present(2);
  await freezeAsDesk(deps, winners[0]!.id);
  await cutOff(deps, "decisions.saveMany", (dying) => cancelDecision(dying, post(id, { without: "blocked" })));

  await sweepLater(deps);
  const redrafted = await deps.getDecision((await findNomination(winners[1]!)).decisionId!);
  expect(redrafted).toMatchObject({ state: "waiting", ...vote, leftOut: [winners[0]!.id] });
});

it("tells the desk of a draft that was sent back by a request that died, and ends its links and workflow", async () => {
  const { id } = await present();
  const request = linkRequestBuilder("sign")(deps.signToken(), { action: "return", reason: "Xin xem lại danh sách" });
  await cutOff(deps, "decisions.saveMany", (dying) => signDecision(dying, request));

  await sweepLater(deps);
  const queued = await dynamoMailRecords(dynamoWorkTable(localConfig.tables.work)).listBySubject(id);
  expect(queued).toMatchObject([{ personId: "desk", state: "pending" }]);
  expect(deps.resumed).toEqual([{ token: "signature", result: { outcome: "cancelled" } }]);
  expect(await deps.links.listUnrevoked(id, "sign")).toEqual([]);
});

it("resumes the workflow after a late refusal that died, and cancels the empty draft", async () => {
  const { id, winners } = await present();
  const refused = await findNomination(winners[0]!);
  await cutOff(deps, "nominations.save", (dying) => closeAsRefused(dying, refused, { kind: "system" }, "Vi phạm"));

  await sweepLater(deps);
  expect(deps.resumed.map(({ result }) => result)).toContainEqual({ outcome: "rejected", reason: "Vi phạm" });
  expect(await deps.getDecision(id)).toMatchObject({ state: "cancelled" });
});
