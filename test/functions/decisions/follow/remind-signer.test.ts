import { afterAll, beforeAll, expect, it } from "vitest";
import { remindSigner } from "../../../../functions/decisions/follow/remind-signer.ts";
import { showDecision } from "../../../../functions/decisions/follow/show-decision.ts";
import { aViewer, visitBy } from "../../../support/a-request.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { decisionWorld } from "../decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;
beforeAll(async () => {
  world = await decisionWorld();
});
afterAll(() => world.close());

it("reminds the chairman once a day, and again when the mail came back", async () => {
  const { id } = await world.draft([await world.nominate()]);
  const press = async () => {
    const form = new URLSearchParams({ form: String((await world.found(id)).version) });
    const visit = visitBy(aViewer("desk"), { method: "POST", params: { id }, form });
    return (await remindSigner(world)(visit)).headers?.["location"]?.split("=")[1];
  };
  const mails = () => world.mails.filter(({ kind }) => kind === "sign-asked");
  expect([await press(), await press(), mails().length]).toEqual(["reminded", "before", 1]);
  const query = new URLSearchParams({ said: "before" });
  const page = await showDecision(world)(visitBy(aViewer("desk"), { params: { id }, query }));
  expect(pageOf(page).text).toContain("Hôm nay đã nhắc rồi");
  await world.mailRecords.bounced(mails()[0]!.id);
  expect([await press(), mails().length]).toEqual(["reminded", 2]);
  world.setNow("2022-11-11T03:00:00.000Z");
  expect([await press(), mails().length]).toEqual(["reminded", 3]);
});
