// @module-tag full

import { afterAll, beforeAll, expect, it } from "vitest";
import { showDesk } from "../../../../functions/desk/board/show-desk.ts";
import { mapInBatches } from "../../../../functions/platform/pure/map-in-batches.ts";
import { withRequestCache } from "../../../../functions/platform/request-cache.ts";
import { aNominationInStage } from "../../../support/a-nomination.ts";
import { aSignedInRequest } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { deskFixture } from "../../../support/desk-fixture.ts";
import { parsePage } from "../../../support/page-reader.ts";
import { pageReadBudget } from "../../../support/read-budget.ts";
import { inProcessReadMeter } from "../../../support/read-meter.ts";
import { signedInAs } from "../../../support/sample-registry.ts";
import { realStores } from "../../../support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;

/** Each of these is true of one nomination in a hundred. */
const rare = Object.entries({
  "province=lam+dong": { province: "Lâm Đồng", allianceId: "lm-lam-dong" },
  "province=hai+phong": { province: "Hải Phòng" },
  "province=tỉnh+Đắk+Lắk": { province: "Đắk Lắk", allianceId: "lm-dak-lak" },
  "province=TP+HCM": { province: "Hồ Chí Minh" },
  "season=dot-xuat": { seasonId: "dot-xuat" },
  "stage=appraisal": { current: 1 },
  "stage=returned": { state: "returned" },
});

beforeAll(async () => {
  deps = await deskFixture(undefined, meter.through);
  await mapInBatches([...Array(800).keys()], (number) =>
    deps.nominations.save({
      after: aNominationInStage(deps.clock.now(), ["province-review", "appraisal"], {
        // Nine last digits fill the three shards evenly, as real ids do.
        id: anId("n", Number(number.toString(9))),
        holder: { role: "reviewer", organisationId: "lm-kon-tum" },
        due: "2022-12-20T16:59:59.999Z",
        // Changed within its stage, so the board also reads histories.
        since: "2022-10-01T02:00:00.000Z",
        updatedAt: deps.clock.now(),
        ...rare[number % 100]?.[1],
      }),
      events: [],
    }),
  );
});
afterAll(() => deps.close());

it.each(rare)("shows all of 800 that match %s on one page, within its budget", async (query) => {
  const request = aSignedInRequest(signedInAs("desk"), { query: new URLSearchParams(query) });
  const stores = { ...deps, ...realStores(deps.clock) };
  const reads = await meter.measure(async () => {
    const { html, text } = parsePage(await withRequestCache(() => showDesk(stores, request)));
    expect(new Set(html.match(/n-\d{16}/gu)).size).toBe(8);
    expect(text).not.toContain("Xem tiếp");
  });
  expect(reads.requests).toBeLessThanOrEqual(pageReadBudget.requests);
  expect(reads.items).toBeLessThanOrEqual(pageReadBudget.items);
});
