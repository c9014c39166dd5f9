// @module-tag long

import * as fc from "fast-check";
import { afterAll, beforeAll, it } from "vitest";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { checkEditedSeason } from "./check-edited-season.ts";
import { type SeasonDeps, seasonSteps } from "./edited-season-fixture.ts";

let deps: SeasonDeps;
beforeAll(async () => {
  deps = await voteFixture();
});
afterAll(() => deps.close());

/** Names that differ only in accents or in how "HTX" is written. */
const unitName = fc.constantFrom("HTX Đông Phú", "HTX Đồng Phú", "Hợp tác xã Dong Phu");
const place = fc.constantFrom("xã Đắk Hà", "xã Ia Chim");

const edit = fc.oneof(
  fc.record({
    kind: fc.constant("add"),
    name: unitName,
    place,
    registrationNumber: fc.constantFrom("", "6100 001", "6100 002"),
  }),
  fc.record({ kind: fc.constant("rename"), name: unitName }),
  fc.record({ kind: fc.constant("move"), place }),
  fc.record({
    kind: fc.constant("rename alliance"),
    name: fc.constantFrom("Liên minh A", "Liên minh B"),
  }),
  fc.record({ kind: fc.constant("merge units") }),
  fc.record({ kind: fc.constant("merge alliances") }),
  fc.record({
    kind: fc.constant("end role"),
    seat: fc.constantFrom(
      { role: "officer", organisation: "htx-po-ko", from: "hoa" },
      { role: "reviewer", organisation: "lm-kon-tum", from: "lan" },
      { role: "council-member", organisation: nationalAllianceId, from: "council-5" },
    ),
  }),
);

it("keeps issued documents, separate records and doable tasks, whenever in a season the registry is edited", async () => {
  const reset = deps.keep();
  const length = seasonSteps.length;
  const editsAfterEachStep = fc.array(fc.array(edit, { maxLength: 3 }), {
    minLength: length,
    maxLength: length,
  });
  await fc.assert(
    fc.property(editsAfterEachStep, async (edits) => {
      reset();
      await checkEditedSeason(deps, edits);
    }),
    { seed: 36, numRuns: 8, endOnFailure: true },
  );
});
