// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { followUpLapse, listLapsedProposals } from "#functions/registry/second-approval/lapse-proposal.ts";
import { vacateSeats } from "#test/support/refusals.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeEach(async () => {
  deps = await storedFixture();
  await registryFormDriver(deps).appoint("admin", "council-member", { name: "Lê Thị Mới", email: "moi@vca.example" });
  deps.setNow("2022-11-01T03:00:00.000Z");
});
afterEach(() => deps.close());

async function listToldOfLapse() {
  const [proposal] = await listLapsedProposals(deps);
  await followUpLapse(deps, proposal!);
  return deps.mails.filter(({ id }) => /^proposal-(lapsed|renewed)/u.test(id)).map(({ to }) => to.personId);
}

it("tells a proposer that nobody answered", async () => {
  expect(await listToldOfLapse()).toEqual(["admin"]);
});

it("does not tell a proposer who has no seat left", async () => {
  await vacateSeats(deps, "administrator");
  expect(await listToldOfLapse()).toEqual([]);
});
