import { it, onTestFinished } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";

it("checks the signers' conflicts of interest within the read budget", async () => {
  const meter = inProcessReadMeter();
  const deps = await deskFixture(undefined, meter.through);
  onTestFinished(() => deps.close());
  deps.setNow("2022-10-10T03:00:00.000Z");
  const id = anId("d", 1);
  await deps.nominate(1, { route: [{ name: "decision", secondsToAnswer: 1 }] });
  const actor = { kind: "system" } as const;
  await draftDecisionForGroup(deps, { id, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor });
  await requestSignature(deps, { decisionId: id, taskToken: "token" });
  deps.setNow("2022-10-25T03:00:00.000Z");

  const stores = { ...deps, ...realStores(deps.clock) };
  const request = aSignedInRequest(signedInAs("desk"), { params: { id: anId("n", 1) } });
  await expectFewReads(deps, meter, {
    board: () => showDesk(stores, request),
    trace: () => showDossier(stores, request),
  });
});
