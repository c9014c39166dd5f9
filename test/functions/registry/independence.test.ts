// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { affiliateAccounts } from "#functions/adapters/dynamodb/migrations/affiliate-accounts.ts";
import { tableScanner } from "#functions/adapters/dynamodb/migrations/scan-table.ts";
import { buildPersonWrites } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { transferAlliances } from "#functions/jobs/mergers/transfer-merged.ts";
import { addToEarlierAward } from "#functions/nominations/documents/earlier-award-scan.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { findConflictingAwardees } from "#functions/who-may-act/signer-conflicts.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "./registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
afterEach(() => deps.close());

const start = async (registry = sampleRegistry) => {
  deps = await storedFixture(registry);
  forms = registryFormDriver(deps);
};

type Fields = Record<string, string>;
const post = async (who: string, params: Fields, fields: Fields) =>
  aSignedInRequest(await forms.viewer(who), {
    method: "POST",
    params,
    form: new URLSearchParams(fields),
  });
const idOf = async (email: string) => (await deps.registry.findPersonByEmail(email))!.id;

const standIn = async (name: string, email: string, by = "lan", seat = "reviewer@lm-kon-tum") => {
  const fields = { seat, name, email, from: "10/10/2022", until: "12/10/2022" };
  await nameStandIn(deps, await post(by, {}, fields));
};

/** Enters an earlier award as `author`, and returns who is asked to confirm it. */
const send = async (number: number, author: string) => {
  const id = anId("e", number);
  const fields = {
    id,
    who: "individual",
    name: "Trần Thị Thúy",
    award: "FIGHTER_BASE",
    year: String(2019 + number),
    number: `${number}/QĐ-HTX`,
    date: `05/01/${2020 + number}`,
    issuer: "Giám đốc HTX",
  };
  const entered = await enterAward(deps, await post(author, { unit: "htx-po-ko" }, fields));
  expect(entered.status).toBe(303);
  await addToEarlierAward(deps, anAcceptedFile(id, "evidence"));
  const before = deps.mails.length;
  await answerEntry(deps, await post(author, { id }, { action: "send" }));
  return deps.mails.slice(before).map(({ to }) => to.personId);
};
const confirm = async (number: number, who: string) =>
  (await answerEntry(deps, await post(who, { id: anId("e", number) }, { action: "confirm" }))).status;

const migrate = () =>
  affiliateAccounts({
    table: dynamoWorkTable(localConfig.tables.work),
    scanner: tableScanner(localConfig.tables.work).resume({
      position: undefined,
      save: () => Promise.resolve(),
    }),
  });
const personOf = async (id: string) => (await deps.registry.findPerson(id))!;
const affiliationsOf = async (id: string) => (await personOf(id)).ties ?? [];
const standInKnown = async (id: string, by?: string, seat?: string) => {
  const { name, email } = await personOf(id);
  await standIn(name, email, by, seat);
};

it("takes a holder and all their stand-ins for one person, and asks the desk instead", async () => {
  await start();
  await standIn("A Thay", "thay@kontum.example");
  await standIn("B Thế", "the@kontum.example");
  const [first, second] = [await idOf("thay@kontum.example"), await idOf("the@kontum.example")];
  expect([await send(1, "lan"), await send(2, first)]).toEqual([["desk"], ["desk"]]);
  await expect(confirm(1, first)).rejects.toThrow(Forbidden);
  await expect(confirm(2, "lan")).rejects.toThrow(Forbidden);
  await expect(confirm(2, second)).rejects.toThrow(Forbidden);
  expect([await confirm(1, "desk"), await confirm(2, "admin")]).toEqual([303, 303]);
});

it("keeps them one person after the term, in a later seat", async () => {
  await start();
  const person = { name: "A Thay", email: "thay@kontum.example" };
  await standIn(person.name, person.email);
  deps.setNow("2023-06-01T03:00:00.000Z");
  await forms.appoint("admin", "reviewer", person, "lm-kon-tum");
  expect(await send(1, "lan")).toEqual(["desk"]);
  await expect(confirm(1, await idOf(person.email))).rejects.toThrow(Forbidden);
});

it("does not ask the desk's stand-in to approve the desk's proposal after 30 days", async () => {
  await start();
  const person = { name: "A Thay", email: "thay@vca.example" };
  await standIn(person.name, person.email, "desk", "desk@lien-minh-htx-viet-nam");
  await forms.answer("admin", "agreed");
  deps.setNow("2023-06-01T03:00:00.000Z");
  await forms.loadSeat("administrator", { ...person, id: await idOf(person.email) }, { from: "2023-01-01" });
  await forms.loadSeat("administrator", (await forms.viewer("desk")).person, {
    from: "2023-01-01",
  });
  const before = forms.approversAsked().length;
  await forms.appoint("desk", "chairman", { name: "Lê Mới", email: "moi@vca.example" });
  expect(forms.approversAsked().slice(before)).toEqual(["chu-tich", "admin"]);
});

it.each([
  { approver: "desk", isAskedAgain: true },
  { approver: "desk-2", isAskedAgain: false },
])(
  "asks again at a new address only if the proposer cannot control it (approved by $approver)",
  async ({ approver, isAskedAgain }) => {
    await start();
    const colleague = { id: "desk-2", name: "Lê Thị Hai", email: "hai@vca.example" };
    await forms.loadSeat("desk", colleague, { from: "2020-01-01" });
    await forms.appoint("admin", "council-member", { name: "Lê Mới", email: "moi@vca.example" });
    expect(forms.approversAsked()).toContain("desk");

    await forms.correct("admin", "desk", { email: "khac@vca.example" });
    await forms.answer(approver, "agreed");

    expect((await personOf("desk")).email).toBe("khac@vca.example");
    expect(deps.mails.some(({ id }) => id.startsWith("link-moved"))).toBe(isAskedAgain);
  },
);

it("affiliates an account for 30 days with the person who changed its address", async () => {
  await start();
  await forms.correct("lan", "hoa", { email: "khac@kontum.example" });
  expect(await send(1, "hoa")).toEqual(["desk"]);
  deps.setNow("2022-11-09T03:00:00.000Z");
  await expect(confirm(1, "lan")).rejects.toThrow(Forbidden);
  expect(await send(2, "hoa")).toEqual(["lan"]);
});

it("affiliates a new reviewer with the administrator who appointed them", async () => {
  await start();
  const person = { name: "A Mới", email: "moi@kontum.example" };
  await forms.appoint("admin", "reviewer", person, "lm-kon-tum");
  expect(await send(1, "admin")).toEqual(["lan"]);
  await expect(confirm(1, await idOf(person.email))).rejects.toThrow(Forbidden);
});

it("lets a lone administrator confirm for the reviewer whom they have just appointed", async () => {
  const roles = sampleRegistry.roles.filter(({ role }) => role !== "desk" && role !== "reviewer");
  await start({ ...sampleRegistry, roles });
  const person = { name: "A Mới", email: "moi@kontum.example" };
  await forms.appoint("admin", "reviewer", person, "lm-kon-tum");
  expect(await send(1, await idOf(person.email))).toEqual(["admin"]);
  expect(await confirm(1, "admin")).toBe(303);
});

it("restores the affiliations of data from before format 6", async () => {
  await start();
  await standIn("A Thay", "thay@kontum.example");
  await forms.correct("lan", "hoa", { email: "khac@kontum.example" });
  await forms.correct("admin", "chu-tich", { email: "khac@vca.example" });
  await forms.answer("council-1", "agreed");
  const ids = [await idOf("thay@kontum.example"), "hoa", "chu-tich"];
  const loadAffiliations = async () => Promise.all(ids.map(async (id) => (await deps.registry.findPerson(id))?.ties));
  const table = dynamoWorkTable(localConfig.tables.work);
  for (const { ties: _ties, ...person } of await deps.registry.findPeople(ids))
    await table.write(buildPersonWrites(person));
  await migrate();
  expect(await loadAffiliations()).toEqual([
    [{ personId: "lan" }],
    [{ personId: "lan", until: "2022-11-08" }],
    [{ personId: "admin", until: "2022-11-08" }],
  ]);
});

it("keeps two people each other's second person after one has stood in for the other", async () => {
  await start({
    ...sampleRegistry,
    roles: sampleRegistry.roles.filter(({ role }) => role !== "desk"),
  });
  await standInKnown("admin");
  expect(await deps.registry.listTermsByPerson("admin")).toHaveLength(2);
  expect([await send(1, "lan"), await send(2, "admin")]).toEqual([["admin"], ["lan"]]);
  await expect(confirm(2, "admin")).rejects.toThrow(Forbidden);
  expect([await confirm(1, "admin"), await confirm(2, "lan")]).toEqual([303, 303]);
});

it("lets the chairman sign what a fellow stand-in appraised, but not what he appraised himself", async () => {
  await start();
  await standInKnown("chu-tich");
  await standInKnown("desk");
  deps.setNow("2022-11-01T03:00:00.000Z");
  const awardees = [];
  for (const [index, personId] of ["desk", "lan", "chu-tich"].entries()) {
    const actor = { kind: "person", personId, role: "reviewer", organisationId: "lm-kon-tum" } as const;
    const { id, nominee } = await deps.nominations.save({
      after: aDraft({ id: anId("n", index + 1) }),
      events: [{ kind: "stage-approved", at: deps.clock.now(), actor, facts: {} }],
    });
    awardees.push({ nominationId: id, nominee });
  }

  const conflicts = await findConflictingAwardees(deps, { awardees }, await personOf("chu-tich"));
  expect(conflicts).toEqual([awardees[2]]);
});

it("affiliates a stand-in who is only an officer or a stand-in, or depends on the namer", async () => {
  await start();
  await standInKnown("khac", "hoa", "officer@htx-po-ko");
  await standIn("A Thay", "thay@kontum.example");
  const id = await idOf("thay@kontum.example");
  await standInKnown(id, "binh", "reviewer@lm-gia-lai");
  await forms.correct("admin", "lan", { email: "khac@kontum.example" });
  await standInKnown("admin");
  await forms.appoint("admin", "reviewer", await personOf("admin"), "lm-dak-lak");
  await standInKnown("lan", "admin", "reviewer@lm-dak-lak");
  // A seat that comes after the naming, even on the same day, changes nothing.
  await forms.appoint("admin", "reviewer", await personOf(id), "lm-dak-lak");
  const expected = [
    [{ personId: "hoa" }],
    [{ personId: "admin", until: "2022-11-08" }, { personId: "lan" }, { personId: "binh" }],
    [{ personId: "admin" }],
    // The administrator holds a deciding seat.
    [],
  ];
  const load = () => Promise.all(["khac", id, "lan", "admin"].map(affiliationsOf));
  expect(await load()).toEqual(expected);
  await migrate();
  expect(await load()).toEqual(expected);
});

it("frees the stand-ins of format 6 who were independent when named", async () => {
  await start();
  await standInKnown("chu-tich");
  await standInKnown("admin");
  await standInKnown("binh");
  await standInKnown("lan", "binh", "reviewer@lm-gia-lai");
  await forms.correct("admin", "lan", { email: "khac@kontum.example" });
  const namers = { "chu-tich": "lan", admin: "lan", binh: "lan", lan: "binh" };
  for (const [id, personId] of Object.entries(namers)) {
    const person = { ...(await personOf(id)), ties: [{ personId }] };
    await dynamoWorkTable(localConfig.tables.work).write(buildPersonWrites(person));
  }
  for (const attempt of ["first", "repeated"]) {
    await migrate();
    expect(await Promise.all(Object.keys(namers).map(affiliationsOf)), attempt).toEqual([
      [],
      [],
      [],
      [{ personId: "admin", until: "2022-11-08" }],
    ]);
  }
});

it("renews no affiliation when a merger moves a seat", async () => {
  await start();
  await forms.appoint("admin", "reviewer", await personOf("binh"), "lm-kon-tum");
  deps.setNow("2023-01-01T03:00:00.000Z");
  const former = (await deps.registry.findOrganisation("lm-kon-tum"))!;
  const heir = { ...former, id: "lm-moi", from: "2023-01-01", predecessors: [former.id] };
  await deps.registry.mergeAlliances(heir, { actor: { kind: "system" }, facts: {} });
  await transferAlliances(deps, heir, [former], [], () => false);
  await migrate();
  expect(await deps.registry.listTermsByPerson("binh")).toHaveLength(3);
  expect(await affiliationsOf("binh")).toEqual([{ personId: "admin", until: "2022-11-08" }]);
});
