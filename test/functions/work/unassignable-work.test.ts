import { afterEach, beforeEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await deskFixture({
    ...sampleRegistry,
    roles: sampleRegistry.roles.filter(({ role }) => role !== "desk"),
  });
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const task = "Cử thêm người để xác nhận";
const entryId = anId("e", 1);
const newcomer = { name: "A Mới", email: "moi@kontum.example" };
const openHome = async (who: string) => parsePage(await showHome(deps, aSignedInRequest(await forms.viewer(who))));

async function enterAwardAndSweep() {
  const entered = { by: (await forms.viewer("lan")).person, at: deps.clock.now() };
  await deps.earlierAwards.save({
    id: entryId,
    organisationId: "htx-po-ko",
    nomineeKind: "individual",
    nominee: "Y Thúy",
    award: "COMMENDATION",
    year: 2022,
    number: "7/QĐ-LM",
    date: "2022-10-05",
    issuer: "Liên minh",
    files: [],
    state: "waiting",
    entered,
    version: 0,
  });
  await sweepDeadlines(deps);
}

it("warns before a new address leaves a reviewer without a second person", async () => {
  const warns = async (person: string) =>
    parsePage(await correctPerson(deps, aSignedInRequest(signedInAs("admin"), { params: { person } }))).text.includes(
      "không còn người thứ hai",
    );
  expect([await warns("lan"), await warns("hoa")]).toEqual([true, false]);
  await forms.appoint("admin", "reviewer", newcomer, "lm-kon-tum");
  expect(await warns("lan")).toBe(false);
});

it("asks the administrator to appoint someone, who then gets the confirmation", async () => {
  await forms.correct("admin", "lan", { email: "khac@kontum.example" });
  await enterAwardAndSweep();
  expect((await openHome("admin")).headings).toContain(`${task}: Y Thúy`);
  expect((await openHome("admin")).html).toContain("/lm-kon-tum/people?role=reviewer");
  expect(deps.mails.filter(({ text }) => text.includes(task)).map(({ to }) => to.personId)).toEqual(["admin"]);

  await forms.appoint("admin", "reviewer", newcomer, "lm-kon-tum");
  expect((await openHome("admin")).html).not.toContain(task);
  expect((await openHome((await deps.registry.findPersonByEmail(newcomer.email))!.id)).html).toContain(entryId);
});

it("asks for no appointment while the administrator may confirm", async () => {
  await enterAwardAndSweep();
  expect((await openHome("admin")).html).toContain(entryId);
  expect((await openHome("admin")).html).not.toContain(task);
});
