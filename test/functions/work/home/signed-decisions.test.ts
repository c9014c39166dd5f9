import { expect, it } from "vitest";
import { taskMessages } from "#functions/work/home/home.messages.ts";
import { showHome } from "#functions/work/home/show-home.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

it("tells the chairman once the list of signed decisions is cut", async ({ onTestFinished }) => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  const readHome = async () => parsePage(await showHome(deps, aSignedInRequest(signedInAs("chu-tich")))).text;
  await deps.createApproved(1);
  expect(await readHome()).not.toContain(taskMessages.vi.signedCut);
  for (let count = 0; count < 3; count += 1) await deps.createApproved(1);
  expect(await readHome()).toContain(taskMessages.vi.signedCut);
});
