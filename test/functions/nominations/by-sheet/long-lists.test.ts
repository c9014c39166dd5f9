import { afterAll, beforeAll, expect, it } from "vitest";
import { asOneVisit } from "../../../../functions/platform/once.ts";
import { awardOf } from "../../../../schemas/catalogue/awards.ts";
import { anAcceptedFile } from "../../../support/a-nomination.ts";
import { nearMeter } from "../../../support/read-meter.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { aPerson, peopleListsOf } from "./a-people-sheet.ts";

const meter = nearMeter();
let world: StoredWorld;
beforeAll(async () => {
  world = await storedWorld(undefined, meter.through);
});
afterAll(() => world.close());

/** What the database is asked for while a list of people is sent in for a certificate of merit. */
const sendingIn = async (season: string, people: number) => {
  const lists = peopleListsOf(world);
  const rows = Array.from({ length: people }, (_, at) => aPerson(at));
  const merit = new URLSearchParams({ season, award: "MERIT_CHAIR" });
  const path = (await lists.send("hoa", rows, merit)).location ?? "";
  const id = path.split("/").at(-1) ?? "";
  await lists.look("hoa", path, {});
  await lists.look("hoa", path);
  const papers = awardOf("MERIT_CHAIR").required.map((slot) => anAcceptedFile(id, slot));
  await world.peopleLists.save((await world.peopleLists.find(id))!, papers);
  await lists.look("hoa", path, {});
  const reads = await meter.measure(() => asOneVisit(() => lists.look("hoa", path)));
  expect(await world.peopleLists.find(id)).toMatchObject({ state: "submitted", done: people });
  return reads;
};

it("each person of a long list costs no more than one of a short list", async () => {
  const [few, many] = [await sendingIn("dot-xuat", 12), await sendingIn("nam-2022", 72)];
  for (const what of ["requests", "items"] as const)
    expect(many[what] / 72).toBeLessThan((1.2 * few[what]) / 12);
});
