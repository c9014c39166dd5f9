// The expected values come from functions/registry/seats/README.md, unless a title names another page.

import { describe, expect, it } from "vitest";
import {
  isInitialSetup,
  mayDeskApprove,
  type ProposalParties,
  rolesAskedAfterLapse,
  selectSecondApprovers,
} from "#functions/who-may-act/second-approval.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Person, PersonRole, RoleName, SeatHolder } from "#schemas/registry/registry.ts";
import { aPerson, asStandIn, aTerm } from "#test/support/a-person.ts";

type Pool = Parameters<typeof selectSecondApprovers>[1];

const toParty = ({ id, name, email }: Person) => ({ personId: id, name, email });
const holder = (id: string, role: RoleName, changes?: Partial<Person>): SeatHolder => ({
  person: aPerson(id, changes),
  role: aTerm(id, role),
});
const seatOf = (role: RoleName) => ({ role, organisationId: nationalAllianceId });

const proposer = holder("proposer", "administrator");
const newcomer = aPerson("newcomer");
const by = toParty(proposer.person);

describe("Second approval: an administrator proposes a newcomer for the desk, and the system asks", () => {
  const [an, binh] = [holder("an", "desk"), holder("binh", "desk")];
  const admin = holder("admin", "administrator");
  const chairman = holder("chairman", "chairman");
  const appointedBy = (personId: string, until = "2022-10-10") => ({ ties: [{ personId, until }] });
  const anWith = (changes: Partial<Person>) => ({ holders: [holder("an", "desk", changes)] });
  const alone = { overseers: [proposer] };
  const nobody = { ...alone, holders: [] };
  const correction = { from: "an", to: { ...toParty(an.person), email: "moi@vca.example" }, corrects: an.person };
  const absence = { standsIn: { from: "2022-10-11", until: "2022-10-20" } };

  it.each<[string, Partial<ProposalParties>, Partial<Pool>, string[]]>([
    ["the role's holders and the other administrators", {}, {}, ["an", "binh", "admin"]],
    ["the outgoing holder first", { from: "binh" }, {}, ["binh", "an", "admin"]],
    ["the same people before the newcomer is named", { to: undefined }, {}, ["an", "binh", "admin"]],
    ["somebody with two roles once", {}, { overseers: [holder("an", "administrator")] }, ["an", "binh"]],
    [
      "not the person being appointed, even under a new name",
      { to: { ...toParty(newcomer), personId: "admin" } },
      {},
      ["an", "binh"],
    ],
    ["nobody with her name", {}, anWith({ name: newcomer.name }), ["admin"]],
    ["nobody with her mailbox", {}, anWith({ email: "newcomer+1@vca.example" }), ["admin"]],
    ["the outgoing holder despite her name", { from: "an" }, anWith({ name: newcomer.name }), ["an", "admin"]],
    ["nobody whom the proposer appointed within 30 days", {}, anWith(appointedBy("proposer")), ["admin"]],
    ["not even as the outgoing holder", { from: "an" }, anWith(appointedBy("proposer")), ["admin"]],
    ["that person again after the 30 days", {}, anWith(appointedBy("proposer", "2022-10-09")), ["an", "admin"]],
    [
      "nobody whose other account the proposer appointed",
      {},
      { accounts: [aPerson("second", { name: an.person.name, ...appointedBy("proposer") })] },
      ["binh", "admin"],
    ],
    [
      "nobody who appointed the proposer",
      {},
      { accounts: [aPerson("proposer", appointedBy("admin"))] },
      ["an", "binh"],
    ],
    [
      "everybody despite a stranger's ties",
      {},
      { accounts: [aPerson("stranger", appointedBy("proposer"))] },
      ["an", "binh", "admin"],
    ],
    ["the heads if none of them may", {}, nobody, ["chairman"]],
    [
      "no head whom the proposer appointed",
      {},
      { ...nobody, heads: [holder("chairman", "chairman", appointedBy("proposer"))] },
      [],
    ],
    [
      "a head despite the newcomer's name",
      { to: { ...toParty(newcomer), name: chairman.person.name } },
      nobody,
      ["chairman"],
    ],
    ["no head with her mailbox", { to: { ...toParty(newcomer), email: chairman.person.email } }, nobody, []],
    ["those who are added after a lapse", {}, { afterLapse: [chairman] }, ["an", "binh", "admin", "chairman"]],
    ["the only holder alone about her successor", { from: "an" }, { ...alone, holders: [an] }, ["an"]],
    [
      "the heads too about her address, which may be wrong",
      correction,
      { ...alone, holders: [an] },
      ["an", "chairman"],
    ],
    ["no head about it if she has a colleague", correction, alone, ["an", "binh"]],
    ["the heads too about a stand-in, because the holders may be away", absence, alone, ["an", "binh", "chairman"]],
    ["no head about it if there is another administrator", absence, {}, ["an", "binh", "admin"]],
  ])("%s", (_case, changes, others, ids) => {
    const parties = { seat: seatOf("desk"), by, to: toParty(newcomer), ...changes };
    const pool = {
      holders: [an, binh],
      overseers: [proposer, admin],
      heads: [chairman],
      afterLapse: [],
      accounts: [],
      headIds: ["chairman"],
      ...others,
    };
    const approvers = selectSecondApprovers(parties, pool, "2022-10-10T03:00:00.000Z");
    expect(approvers.map(({ person }) => person.id)).toEqual(ids);
  });
});

describe("Second approval: the desk approves a change to the chairman", () => {
  const chair = holder("chair", "council-chair");
  const chairman = holder("chairman", "chairman");
  const proposingChairman = holder("proposer", "chairman");
  const standIn = { ...chairman, role: asStandIn(chairman.role, "gone") };
  const to = toParty(newcomer);

  it.each<[string, SeatHolder[], Partial<ProposalParties>, boolean]>([
    ["if that role is empty", [proposer, chair], { to }, true],
    ["not if somebody else holds it", [proposer, chair, chairman], { to }, false],
    ["if nobody but the proposer holds either role", [proposingChairman, holder("an", "desk")], { to }, true],
    ["the same for a handover", [proposingChairman, holder("an", "desk")], { to, from: "proposer" }, true],
    ["not if the council has another chair", [proposingChairman, chair], { to }, false],
    ["if only a stand-in is left, for an appointment", [standIn], { to }, true],
    ["not for that stand-in's handover", [standIn], { to, from: "chairman" }, false],
    ["not for any other change while she serves", [standIn], {}, false],
  ])("%s", (_case, holders, parties, mayApprove) => {
    expect(mayDeskApprove({ seat: seatOf("chairman"), by, ...parties }, holders)).toBe(mayApprove);
  });
});

it("A holder who is gone: a renewal also asks the heads, and failing that the council", () => {
  expect(rolesAskedAfterLapse).toEqual({
    allowed: [],
    heads: ["chairman", "council-chair"],
    council: ["chairman", "council-chair", "council-member"],
  });
});

describe("What one person can do alone (functions/registry/README.md): the first administrator fills roles", () => {
  const given = (givenBy?: string[]): PersonRole => ({ ...aTerm("an", "desk"), from: "2022-10-01", givenBy });

  it.each<[string, PersonRole[], string, boolean]>([
    ["while nobody else has a deciding role", [], "2030-01-01", true],
    ["29 days after she gave somebody one", [given(["proposer"])], "2022-10-30", true],
    ["not 30 days after", [given(["proposer"])], "2022-10-31", false],
    ["not once a registry file gave one", [given()], "2022-10-01", false],
    ["not once somebody else gave one", [given(["other"])], "2022-10-01", false],
  ])("%s", (_case, others, today, isAlone) => {
    expect(isInitialSetup([proposer.role, ...others], "proposer", today)).toBe(isAlone);
  });
});
