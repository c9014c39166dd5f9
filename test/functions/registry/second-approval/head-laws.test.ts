// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { buildPersonWrites, buildSeatWrites } from "#functions/adapters/dynamodb/registry/registry-writes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

type Holder = "nobody" | "independent" | "affiliated" | "proposer";
type Office = Readonly<Record<"chairman" | "council-chair" | "administrator" | "desk", Holder>>;

const others = ["nobody", "independent", "affiliated"] as const;
const heads = [...others, "proposer"] as const;
/** Every office beside the administrator who proposes. Its desk officer has ended the initial setup. */
const offices = heads.flatMap((chairman) =>
  heads.flatMap((chair) =>
    others.map((administrator): Office => ({ chairman, "council-chair": chair, administrator, desk: "independent" })),
  ),
);

const proposer = signedInAs("admin").person;
const newcomer = { id: "moi", name: "Lê Mới", email: "moi@vca.example" };
const people = {
  chairman: signedInAs("chu-tich").person,
  "council-chair": signedInAs("council-1").person,
  administrator: signedInAs("council-2").person,
  desk: signedInAs("desk").person,
};
const roles = Object.keys(people) as (keyof Office)[];
const holderOf = (office: Office, role: keyof Office): Person | undefined =>
  office[role] === "nobody" ? undefined : office[role] === "proposer" ? proposer : people[role];

let deps: StoredFixture;
afterEach(() => deps.close());

async function openOffice(office: Office): Promise<void> {
  const term = (role: RoleName, person: Person | undefined) =>
    person ? [{ role, organisationId: nationalAllianceId, personId: person.id, from: "2020-01-01" }] : [];
  deps = await storedFixture({
    ...sampleRegistry,
    roles: [
      ...term("administrator", proposer),
      ...roles.flatMap((role) => term(role, holderOf(office, role))),
      { role: "reviewer", organisationId: "lm-gia-lai", personId: proposer.id, from: "2020-01-01" },
    ],
  });
  const ties = [{ personId: proposer.id, until: "2022-10-20" }];
  for (const role of roles.filter((one) => office[one] === "affiliated"))
    await dynamoWorkTable(localConfig.tables.work).write(buildPersonWrites({ ...people[role], ties }));
}

async function listApprovers(role: RoleName, to: Person, from?: string, at?: string): Promise<string[]> {
  const approvers = await findSecondApprovers(deps, {
    seat: { role, organisationId: nationalAllianceId },
    by: { ...proposer, personId: proposer.id },
    to: { ...to, personId: to.id },
    ...(from !== undefined && { from }),
    ...(at !== undefined && { at }),
  });
  return approvers.map(({ person }) => person.id);
}

/** Each way to fill a held seat with its approver, today and once the affiliations have ended. */
function listApprovals(office: Office): Promise<string[]> {
  return withRequestCache(async () => {
    const approvals: string[] = [];
    for (const role of seatRules.heads.filter((one) => office[one] !== "nobody"))
      for (const [to, from] of [[newcomer], [proposer, holderOf(office, role)?.id]] as const)
        for (const at of [deps.clock.now(), "2022-10-25T03:00:00.000Z"])
          approvals.push(
            ...(await listApprovers(role, to, from, at)).map((id) => `${role} to ${to.id} at ${at}: ${id}`),
          );
    return approvals;
  });
}

it.each(offices.filter((office) => seatRules.heads.some((role) => office[role] !== "nobody")))(
  "no act of the proposer alone adds an approver for a held seat: %j",
  async (office) => {
    await openOffice(office);
    const forms = registryFormDriver(deps);
    const before = await listApprovals(office);
    const hasOtherHead = seatRules.heads.some((role) => !["nobody", "proposer"].includes(office[role]));
    if (hasOtherHead) expect(before.filter((approval) => approval.endsWith(": desk"))).toEqual([]);
    else expect(before).not.toEqual([]);

    for (const role of roles.filter((one) => holderOf(office, one) === people[one])) {
      const { id, name, email } = people[role];
      const standIn = { seat: "reviewer@lm-gia-lai", name, email, from: "10/10/2022", until: "12/10/2022" };
      const naming = { method: "POST", form: new URLSearchParams(standIn) } as const;
      await forms.appoint("admin", "reviewer", people[role], "lm-kon-tum");
      await nameStandIn(deps, aSignedInRequest(await forms.viewer("admin"), naming));
      expect(await deps.registry.listTermsByPerson(id)).toHaveLength(3);
      await forms.correct("admin", id, { email: `khac-${email}` });
      await forms.end("admin", role, id, "2022-10-10");
      expect(await listApprovals(office), role).toEqual(before);
    }
  },
);

it.each(
  offices
    .filter((office) => seatRules.heads.some((role) => office[role] === "nobody"))
    .flatMap((office): Office[] => [office, { ...office, desk: "affiliated" }]),
)("an empty seat can be filled if any independent person other than the recipient decides: %j", async (office) => {
  await openOffice(office);
  const independent = roles.filter((role) => office[role] === "independent").map((role) => people[role].id);
  await withRequestCache(async () => {
    for (const role of seatRules.heads.filter((one) => office[one] === "nobody"))
      for (const to of [newcomer, proposer, ...Object.values(people)]) {
        const eligible = independent.filter((id) => id !== to.id);
        const approvers = await listApprovers(role, to);
        expect(approvers.length > 0, `${role} to ${to.id}`).toBe(eligible.length > 0);
        expect(eligible).toEqual(expect.arrayContaining(approvers));
      }
  });
});

it.each(offices.filter((office) => seatRules.heads.some((role) => office[role] === "independent")))(
  "a head's name at another address silences no head, but his mailbox excludes him: %j",
  async (office) => {
    await openOffice(office);

    await withRequestCache(async () => {
      for (const head of seatRules.heads.filter((one) => office[one] === "independent"))
        for (const role of seatRules.heads) {
          const { id, name, email } = people[head];
          expect(await listApprovers(role, { ...newcomer, name })).toEqual(await listApprovers(role, newcomer));
          expect(await listApprovers(role, { ...newcomer, email: email.replace("@", "+2@") })).not.toContain(id);
          expect(await listApprovers(role, { ...newcomer, id })).not.toContain(id);
        }
    });
  },
);

const chairmanAlone: Office = {
  chairman: "independent",
  "council-chair": "nobody",
  administrator: "nobody",
  desk: "independent",
};

it("a name alone still excludes an approver who is no head", async () => {
  await openOffice({ ...chairmanAlone, administrator: "independent" });
  expect(await listApprovers("chairman", { ...newcomer, name: people.administrator.name })).toEqual(["chu-tich"]);
});

it("a head who shares the proposer's name approves nothing", async () => {
  await openOffice(chairmanAlone);
  const namesake = { ...people.chairman, name: proposer.name };
  await dynamoWorkTable(localConfig.tables.work).write(buildPersonWrites(namesake));
  expect(await listApprovers("chairman", { ...newcomer, name: proposer.name })).toEqual([]);
});

async function leaveOnlyStandIn(standIn: Person): Promise<void> {
  await openOffice({ ...chairmanAlone, chairman: "nobody" });
  const term = { role: "chairman", organisationId: nationalAllianceId, personId: standIn.id } as const;
  await dynamoWorkTable(localConfig.tables.work).write([
    ...buildPersonWrites(standIn),
    ...buildSeatWrites({ ...term, from: "2022-10-01", until: "2022-10-30", isStandIn: true }),
  ]);
}

it("the desk approves the chairman's stand-in as chairman if only she is left", async () => {
  await leaveOnlyStandIn(newcomer);
  const forms = registryFormDriver(deps);

  await forms.appoint("admin", "chairman", newcomer);
  await forms.answer("desk", "agreed");

  const seats = await deps.registry.listCurrentAndFutureSeats(newcomer.id, "2022-11-01");
  expect(seats.map(({ role, isStandIn }) => [role, isStandIn])).toEqual([["chairman", undefined]]);
});

it("the desk approves no change to the account of a stand-in who is left alone", async () => {
  const standIn = { ...newcomer, ties: [{ personId: proposer.id, until: "2022-10-20" }] };
  await leaveOnlyStandIn(standIn);
  expect(await listApprovers("chairman", { ...standIn, email: "khac@vca.example" }, standIn.id)).toEqual([]);
});
