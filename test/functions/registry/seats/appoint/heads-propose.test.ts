// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { vacateSeats } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../../registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const hoa = signedInAs("hoa").person;

it.each([
  ["chu-tich", "council-1"],
  ["council-1", "chu-tich"],
])("lets %s propose an administrator, whom %s approves once the only one has stayed silent", async (head, other) => {
  const { links } = parsePage(await showHome(deps, aSignedInRequest(signedInAs(head))));
  expect(links.map(({ href }) => href)).toContain(`/registry/organisations/${nationalAllianceId}/people`);
  const { headers } = await forms.appoint(head, "administrator", hoa);
  expect(deps.mails.find(({ to }) => to.personId === head)?.text).toContain(headers?.["location"]);
  expect([forms.approversAsked(), await forms.holders("administrator")]).toEqual([["admin"], ["admin"]]);
  deps.setNow("2022-10-18T03:00:00.000Z");
  await sweepDeadlines(deps);
  expect(forms.approversAsked()).toEqual(["admin", "admin", other]);
  await forms.answer(other, "agreed");
  expect(await forms.holders("administrator")).toEqual(["admin", "hoa"]);
});

it("lets a head propose no other role, and nobody at another organisation", async () => {
  expect((await forms.appoint("chu-tich", "council-member", hoa)).status).toBe(422);
  await expect(forms.appoint("chu-tich", "officer", hoa, "htx-khac")).rejects.toMatchObject({ name: "Forbidden" });
  await expect(forms.appoint("desk", "administrator", hoa)).rejects.toMatchObject({ name: "Forbidden" });
  expect(await deps.seatChanges.listPending()).toEqual([]);
});

it("gives no seat on the word of a chairman who is the only person ever to decide", async () => {
  await deps.close();
  deps = await storedFixture({
    ...sampleRegistry,
    roles: sampleRegistry.roles.filter(({ role }) => role === "chairman"),
  });
  forms = registryFormDriver(deps);
  expect((await forms.appoint("chu-tich", "administrator", hoa)).status).toBe(422);
  expect(await forms.holders("administrator")).toEqual([]);
});

describe("a sole administrator after the initial setup", () => {
  const listTasks = async (who: string) => (await loadTasks(deps, signedInAs(who))).rows.map(({ kind }) => kind);

  it.each(["chairman", "council-chair", "administrator"] as const)(
    "fills the seat of %s with the desk's approval, if there is no head to ask",
    async (role) => {
      await vacateSeats(deps, "chairman", "council-chair");
      await forms.appoint("admin", role, hoa);
      expect([forms.approversAsked(), await listTasks("desk")]).toEqual([["desk"], ["seat"]]);
      expect(await forms.holders(role)).not.toContain("hoa");
      await forms.answer("desk", "agreed");
      expect(await forms.holders(role)).toContain("hoa");
    },
  );

  it("cannot ask the desk in place of a head who may approve", async () => {
    await vacateSeats(deps, "chairman");
    await forms.appoint("admin", "chairman", hoa);
    expect(forms.approversAsked()).toEqual(["council-1"]);
  });

  it("keeps the desk as approver of a second proposal once it has approved the chairman", async () => {
    await vacateSeats(deps, "chairman", "council-chair");
    await forms.appoint("admin", "council-chair", signedInAs("khac").person);
    const earlier = deps.mailedTokens("seat", "desk").at(-1)!;
    await forms.appoint("admin", "chairman", hoa);
    await forms.answer("desk", "agreed");
    await answerProposal(deps, aSeatRequest(earlier, { answer: "agreed" }));
    expect([await forms.holders("chairman"), await forms.holders("council-chair")]).toEqual([["hoa"], ["khac"]]);
  });

  it("makes the council's chair the chairman with the desk's approval", async () => {
    await vacateSeats(deps, "chairman");
    await forms.appoint("admin", "chairman", signedInAs("council-1").person);
    expect(forms.approversAsked()).toEqual(["desk"]);
  });

  it("loses the desk as approver once an independent head may approve", async () => {
    await vacateSeats(deps, "chairman", "council-chair");
    await forms.appoint("admin", "administrator", hoa);
    const chairman = { role: "chairman", organisationId: nationalAllianceId, personId: "khac", from: "2022-10-05" };
    await deps.importRegistryFile(RegistryFile.parse({ roles: [chairman] }));
    expect(await listTasks("desk")).toEqual([]);
    expect((await forms.answer("desk", "agreed")).status).toBe(410);
  });
});
