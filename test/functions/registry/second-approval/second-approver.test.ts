// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

let deps: StoredFixture;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const hoa = signedInAs("hoa").person;
const newcomer = { name: "Lê Mới", email: "moi@vca.example" };

/** Runs `propose` and returns the ids of the people asked to approve its proposal. */
const approversFor = async (propose: () => Promise<unknown>) => {
  const before = forms.approversAsked().length;
  await propose();
  return forms.approversAsked().slice(before);
};

describe("a chairman whom the proposer appointed", () => {
  beforeEach(async () => {
    await forms.handOver("admin", "chairman", "chu-tich", hoa);
    await forms.answer("chu-tich", "agreed");
  });

  it.each([
    ["hand-over", () => forms.handOver("admin", "chairman", "hoa", newcomer)],
    ["correction", () => forms.correct("admin", "hoa", { email: newcomer.email })],
    ["ending", () => forms.end("admin", "chairman", "hoa", "2022-12-31")],
  ])("does not approve her own %s on the same day", async (_kind, propose) => {
    expect(await approversFor(propose)).toEqual(["council-1"]);
  });

  it.each([
    ["2022-11-08", "council-1"],
    ["2022-11-09", "hoa"],
  ])("may approve from the 30th day: on %s, %s is asked", async (day, approver) => {
    deps.setNow(`${day}T03:00:00.000Z`);
    expect(await approversFor(() => forms.handOver("admin", "chairman", "hoa", newcomer))).toEqual([approver]);
  });
});

it("the successor to one of the proposer's own seats cannot be the second approver", async () => {
  await forms.loadSeat("desk", signedInAs("admin").person, { from: "2020-01-01" });
  await forms.handOver("admin", "desk", "admin", hoa);
  await forms.answer("desk", "agreed");
  expect(await forms.holders("desk")).toEqual(["desk", "hoa"]);
  expect(await approversFor(() => forms.appoint("admin", "desk", newcomer))).toEqual(["desk"]);
});

it("a recent appointment by the proposer also disqualifies the person's older voting seat", async () => {
  await forms.appoint("admin", "desk", signedInAs("council-2").person);
  await forms.answer("desk", "agreed");
  const approvers = await approversFor(() => forms.appoint("admin", "council-member", hoa));
  expect(approvers).toContain("council-3");
  expect(approvers).not.toContain("council-2");
});

it("a further seat disqualifies nobody who already holds a deciding one", async () => {
  await forms.appoint("admin", "desk", signedInAs("council-1").person);
  await forms.answer("desk", "agreed");
  expect(await approversFor(() => forms.appoint("admin", "administrator", hoa))).toEqual(["chu-tich", "council-1"]);
});

it("still asks the chairman about a second chairman after both heads were made reviewers", async () => {
  for (const id of ["chu-tich", "council-1"])
    await forms.appoint("admin", "reviewer", signedInAs(id).person, "lm-kon-tum");
  expect(await approversFor(() => forms.appoint("admin", "chairman", newcomer))).toEqual(["chu-tich"]);
});

it("does not ask the desk to replace a head while both heads are affiliated with the proposer", async () => {
  await forms.handOver("admin", "chairman", "chu-tich", hoa);
  await forms.answer("chu-tich", "agreed");
  await forms.handOver("admin", "council-chair", "council-1", newcomer);
  await forms.answer("council-1", "agreed");
  expect(await approversFor(() => forms.handOver("admin", "chairman", "hoa", signedInAs("admin").person))).toEqual([]);
  expect(await forms.holders("chairman")).toEqual(["hoa"]);
});

it("guards the address of a head who is also an administrator by the head's seat", async () => {
  await forms.loadSeat("administrator", hoa, { from: "2020-01-01" });
  await forms.loadSeat("chairman", hoa, { from: "2021-01-01" });
  expect(await approversFor(() => forms.correct("admin", "hoa", { email: newcomer.email }))).toEqual([
    "hoa",
    "chu-tich",
  ]);
});

describe("a chairman whose address the proposer changed", () => {
  const appoint = () => approversFor(() => forms.appoint("admin", "administrator", hoa));

  it.each([
    ["under another name", newcomer, "chu-tich"],
    ["with another person's approval", { email: newcomer.email }, "council-1"],
  ])("%s approves nothing for 30 days", async (_how, change, approver) => {
    await forms.correct("admin", "chu-tich", change);
    await forms.answer(approver, "agreed");
    deps.setNow("2022-11-08T03:00:00.000Z");
    expect(await appoint()).toEqual(["council-1"]);
    deps.setNow("2022-11-09T03:00:00.000Z");
    expect(await appoint()).toContain("chu-tich");
  });

  it("stays an approver after confirming the address himself", async () => {
    await forms.correct("admin", "chu-tich", { email: newcomer.email });
    await forms.answer("chu-tich", "agreed");
    expect(await appoint()).toContain("chu-tich");
  });
});
