import { expect, it } from "vitest";
import { uploadPeopleList } from "#functions/nominations/people-list/upload-people-list.handler.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { officerFixture } from "#test/support/officer-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { registryInMemory } from "#test/support/registry-in-memory.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

const aUnit = (id: string, more = {}) =>
  ({ id, kind: "cooperative", name: `HTX ${id}`, province: "Kon Tum", from: "2015-01-01", ...more }) as const;

/** In the order of her seats. */
const units = [
  aUnit("ended", { until: "2022-06-30" }),
  aUnit("first"),
  aUnit("merged", { until: "2022-08-31" }),
  aUnit("merged-again", { until: "2022-09-30", predecessors: ["merged"] }),
  aUnit("second"),
  aUnit("heir", { predecessors: ["merged-again"] }),
];

async function open(query: string, handler: typeof startNomination | typeof uploadPeopleList = startNomination) {
  const seasons = sampleRegistry.seasons.map((season) => ({ ...season, opens: "2022-09-01", closes: "2022-12-15" }));
  const organisations = [...sampleRegistry.organisations, ...units];
  const deps = { ...officerFixture(), registry: registryInMemory({ ...sampleRegistry, seasons, organisations }) };
  const officer = signedInAs("hoa");
  const viewer = { ...officer, seats: units.map(({ id }) => ({ ...officer.seats[0]!, organisationId: id })) };
  return parsePage(await handler(deps, aSignedInRequest(viewer, { query: new URLSearchParams(query) })));
}

const readSelected = ({ forms }: Awaited<ReturnType<typeof open>>) =>
  forms.flatMap((form) => form.querySelector("[name=organisation] option[selected]")?.getAttribute("value") ?? []);

const form = "season=nam-2022&award=MERIT_CHAIR";

it.each([
  ["", "first"],
  ["&organisation=second", "second"],
  ["&organisation=merged-again", "heir"],
  ["&organisation=merged", "heir"],
  ["&organisation=ended", "first"],
  ["&organisation=htx-po-ko", "first"],
])("starts the form at “%s” with the unit %s", async (query, expected) => {
  expect(readSelected(await open(form + query))).toEqual([expected]);
});

it("keeps the unit through the list of awards, and on to a people list", async () => {
  const follow = ({ links }: Awaited<ReturnType<typeof open>>, part: string) =>
    links.find(({ href }) => href.includes(part))!.href.split("?")[1]!;
  const page = await open(follow(await open("organisation=second"), "award=MERIT_CHAIR"));
  expect(readSelected(page)).toEqual(["second"]);
  expect(readSelected(await open(follow(page, "/lists"), uploadPeopleList))).toEqual(["second"]);
});

it("starts a people list with a unit that has not ended", async () => {
  expect(readSelected(await open(form, uploadPeopleList))).toEqual(["first"]);
});
