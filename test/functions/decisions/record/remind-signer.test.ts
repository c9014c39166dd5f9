import { afterAll, beforeAll, expect, it } from "vitest";
import { remindSigner } from "#functions/decisions/record/remind-signer.handler.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

it("reminds the chairman once a day up to the limit, and again after the email bounces", async () => {
  const { id } = await deps.draft([await deps.nominate()]);
  const pressRemind = async () => {
    const form = new URLSearchParams({ form: String((await deps.getDecision(id)).version) });
    const request = aSignedInRequest(aViewer("desk"), { method: "POST", params: { id }, form });
    return (await remindSigner(deps, request)).headers?.["location"]?.split("=")[1];
  };
  const mails = () => deps.mails.filter(({ kind }) => kind === "sign-asked");
  expect([await pressRemind(), await pressRemind(), mails().length]).toEqual(["reminded", "before", 1]);
  const query = new URLSearchParams({ said: "before" });
  const page = await showDecision(deps, aSignedInRequest(aViewer("desk"), { params: { id }, query }));
  expect(parsePage(page).text).toContain("Hôm nay đã nhắc rồi");
  await deps.mailRecords.markBounced(mails()[0]!.id);
  expect([await pressRemind(), mails().length]).toEqual(["reminded", 2]);
  deps.setNow("2022-11-11T03:00:00.000Z");
  expect([await pressRemind(), mails().length]).toEqual(["reminded", 3]);
  // The bounced one does not count.
  deps.setNow("2022-11-14T03:00:00.000Z");
  expect([await pressRemind(), mails().length]).toEqual(["reminded", 4]);
  deps.setNow("2022-11-15T03:00:00.000Z");
  expect([await pressRemind(), mails().length]).toEqual(["enough", 4]);
});
