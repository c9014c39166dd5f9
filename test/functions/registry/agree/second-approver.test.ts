import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { signedIn } from "../../../support/invented.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";
import { registryForms } from "../registry-forms.ts";

let world: StoredWorld;
let forms: ReturnType<typeof registryForms>;
beforeEach(async () => {
  world = await storedWorld();
  forms = registryForms(world);
});
afterEach(() => world.close());

const hoa = signedIn("hoa").person;
const newcomer = { name: "Lê Mới", email: "moi@vca.example" };

/** The people who are asked to approve what `propose` proposes. */
const askedBy = async (propose: () => Promise<unknown>) => {
  const before = forms.asked().length;
  await propose();
  return forms.asked().slice(before);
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
    expect(await askedBy(propose)).toEqual(["council-1"]);
  });

  it.each([
    ["2022-11-08", "council-1"],
    ["2022-11-09", "hoa"],
  ])("counts from the 30th day: on %s, %s is asked", async (day, asked) => {
    world.setNow(`${day}T03:00:00.000Z`);
    expect(await askedBy(() => forms.handOver("admin", "chairman", "hoa", newcomer))).toEqual([
      asked,
    ]);
  });
});

it("the successor to one of the proposer's own seats is no second approver", async () => {
  await forms.loadSeat("desk", signedIn("admin").person, { from: "2020-01-01" });
  await forms.handOver("admin", "desk", "admin", hoa);
  await forms.answer("desk", "agreed");
  expect(await forms.holders("desk")).toEqual(["desk", "hoa"]);
  expect(await askedBy(() => forms.appoint("admin", "desk", newcomer))).toEqual(["desk"]);
});

it("a recent appointment by the proposer also disqualifies the person's older seat", async () => {
  await forms.appoint("admin", "desk", signedIn("council-1").person);
  await forms.answer("desk", "agreed");
  expect(await askedBy(() => forms.appoint("admin", "administrator", hoa))).toEqual(["chu-tich"]);
});
