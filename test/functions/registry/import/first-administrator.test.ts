import { readFileSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { findUnapprovedAddresses } from "#functions/audit/checks/approved-addresses.rules.ts";
import { enterCode } from "#functions/auth/sign-in/enter-code.handler.ts";
import { loadRegistry } from "#functions/registry/import/load-registry.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { seatsInLog } from "#schemas/rules/registry/seat-log.rules.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
const registryWithoutPeople = RegistryFile.parse({ organisations: sampleRegistry.organisations });
beforeEach(async () => {
  deps = await storedFixture(registryWithoutPeople);
});
afterEach(() => deps.close());

const appoint = (firstAdministrator: string) => loadRegistry(deps, { ...RegistryFile.parse({}), firstAdministrator });
const administrators = async () =>
  (await deps.registry.listHoldersByRole("administrator", deps.clock.now().slice(0, 10))).map(
    ({ person }) => person.email,
  );
const openSignInLink = (method: "GET" | "POST", mailIndex = 0) => {
  const code = /code=([\w-]{43})\s/.exec(deps.mails[mailIndex]?.text ?? "")?.[1] ?? "";
  const fields = new URLSearchParams({ code });
  return enterCode(deps, aPageRequest({ method, path: "/sign-in/code", query: fields, form: fields }));
};

it("signs the first administrator in through a single-use emailed link, in any browser", async () => {
  await appoint("first@vca.example");
  expect(await administrators()).toEqual(["first@vca.example"]);
  expect(deps.mails.map(({ to }) => to.email)).toEqual(["first@vca.example"]);
  const page = await openSignInLink("GET");
  expect([page.status, page.cookies?.map(({ name }) => name)]).toEqual([200, ["browser"]]);
  const entered = await openSignInLink("POST");
  expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/registry"]);
  expect((await openSignInLink("POST")).status).toBe(422);
});

it("emails the named administrator again, even after the link expires, until the first sign-in", async () => {
  await appoint("first@vca.example");
  deps.setNow("2022-10-20T03:00:00.000Z");
  expect((await openSignInLink("POST")).status).toBe(422);
  deps.mails.length = 0;
  await appoint("first@vca.example");
  expect(deps.mails.map(({ to }) => to.email)).toEqual(["first@vca.example"]);
  expect((await openSignInLink("POST")).status).toBe(303);
  await appoint("first@vca.example");
  expect(deps.mails).toHaveLength(1);
  expect(await administrators()).toEqual(["first@vca.example"]);
});

it("grants nothing when a first administrator is named again, even after the first has left", async () => {
  await appoint("first@vca.example");
  await openSignInLink("POST");
  const log = await deps.seatChanges.listEvents();
  await appoint("first@vca.example");
  await appoint("second@vca.example");
  expect(await deps.seatChanges.listEvents()).toEqual(log);
  const [seat] = await deps.registry.listSeatsByOrganisation("lien-minh-htx-viet-nam");
  await deps.importRegistryFile(
    RegistryFile.parse({ ...registryWithoutPeople, roles: [{ ...seat, until: "2022-10-10" }] }),
  );
  deps.setNow("2022-10-12T03:00:00.000Z");
  await appoint("second@vca.example");
  expect(await administrators()).toEqual([]);
  expect(deps.mails).toHaveLength(1);
});

it("records the first administrator in the seat log, like any seat loaded from a file", async () => {
  await appoint("first@vca.example");
  const log = await deps.seatChanges.listEvents();
  expect(log.at(-1)).toMatchObject({
    kind: "loaded",
    facts: { seats: expect.stringContaining("first@vca.example") as string },
  });
});

it("reports an email that the SES sandbox refused, and sends it with the next load", async () => {
  deps.engine.mails = false;
  expect(await appoint("first@vca.example")).toMatchObject({ firstAdministratorEmail: "not-sent" });
  deps.engine.mails = true;
  expect(await appoint("first@vca.example")).toMatchObject({ firstAdministratorEmail: "sent" });
  expect(deps.mails.map(({ to }) => to.email)).toEqual(["first@vca.example"]);
});

it("says why it ignores another address, and nothing about the administrator's own", async () => {
  await appoint("first@vca.example");
  await openSignInLink("POST");
  expect((await appoint("first@vca.example")).firstAdministratorIgnored).toBeUndefined();
  expect((await appoint("second@vca.example")).firstAdministratorIgnored).toContain("already had an administrator");
});

it("replaces an administrator who is gone with the registry file that the guide shows", async () => {
  await appoint("first@vca.example");
  const guide = readFileSync(new URL("../../../../functions/registry/seats/README.md", import.meta.url), "utf8");
  await loadRegistry(deps, RegistryFile.parse(JSON.parse(/```json\n([^`]+)```/u.exec(guide)![1]!)));
  deps.setNow("2027-01-05T03:00:00.000Z");
  expect(await administrators()).toContain("mai@lmhtx.example");
});

describe("a mistyped address", () => {
  const load = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
  const findMistyped = async () => (await deps.registry.findPersonByEmail("frist@vca.example"))!;
  const mai = { id: "mai", name: "Trần Thị Mai", email: "mai@vca.example" };
  beforeEach(async () => {
    await appoint("frist@vca.example");
    deps.setNow(new Date(Date.parse(deps.clock.now()) + 60_000).toISOString());
  });

  it("is corrected, and only the new address's link signs in", async () => {
    expect(await appoint("first@vca.example")).toMatchObject({ firstAdministratorEmail: "sent" });
    expect(await administrators()).toEqual(["first@vca.example"]);
    expect(deps.mails.map(({ to }) => to.email)).toEqual(["frist@vca.example", "first@vca.example"]);
    expect(await findMistyped()).toBeUndefined();
    expect([(await openSignInLink("POST", 0)).status, (await openSignInLink("POST", 1)).status]).toEqual([422, 303]);
  });

  it("is corrected in the seat log, where the audit accepts it", async () => {
    await appoint("first@vca.example");
    const log = await deps.seatChanges.listEvents();
    expect(seatsInLog(log).map(({ email }) => email)).toEqual(["first@vca.example"]);
    expect(findUnapprovedAddresses(log, deps.clock.now().slice(0, 10))).toEqual([]);
  });

  it("is corrected again after a second typo", async () => {
    await appoint("fisrt@vca.example");
    await appoint("first@vca.example");
    expect(await administrators()).toEqual(["first@vca.example"]);
  });

  it.each<[string, () => Promise<unknown>]>([
    ["she has signed in", () => openSignInLink("POST")],
    ["she has a name", async () => load({ people: [{ ...(await findMistyped()), name: "Lê Thị Hoa" }] })],
    ["somebody has the new address", () => load({ people: [{ ...mai, email: "first@vca.example" }] })],
    [
      "there is a second national seat",
      () =>
        load({
          people: [mai],
          roles: [{ role: "desk", organisationId: "lien-minh-htx-viet-nam", personId: "mai", from: "2022-01-01" }],
        }),
    ],
  ])("stays if %s", async (_condition, arrange) => {
    await arrange();
    expect((await appoint("first@vca.example")).firstAdministratorIgnored).toBeDefined();
    expect([await administrators(), deps.mails.length]).toEqual([["frist@vca.example"], 1]);
  });
});
