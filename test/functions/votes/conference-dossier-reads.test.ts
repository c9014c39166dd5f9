// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { listWaitingDossiers } from "#functions/votes/bloc-meeting/dossiers/list-waiting-dossiers.handler.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";
import { voteFixture } from "./vote-fixture.ts";

/** More than the largest cluster sends in a season. */
const dossiers = 110;

it("lists each of a large cluster's dossiers once, on pages within the read budget", async () => {
  const meter = inProcessReadMeter();
  const deps = await voteFixture({}, meter.through);
  onTestFinished(() => deps.close());
  const achievements = "Doanh thu tăng, thêm việc làm cho thành viên. ".repeat(200);
  for (const number of range(1, dossiers))
    await deps.nominate(number, "kon-tum", { clusterId: "tay-nguyen", appraisedScore: 93, achievements });

  const stores = { ...deps, ...realStores(deps.clock) };
  async function listDossierPaths(path: string): Promise<string[]> {
    const query = new URLSearchParams(path.split("?")[1]);
    const request = aSignedInRequest(signedInAs("an-gia-lai"), { path, query });
    const hrefs: string[] = [];
    const reads = await meter.measure(async () => {
      const { links } = parsePage(await withRequestCache(() => listWaitingDossiers(stores, request)));
      hrefs.push(...links.map(({ href }) => href));
    });
    for (const figure of ["requests", "items", "kilobytes"] as const)
      expect.soft(reads[figure], figure).toBeLessThanOrEqual(pageReadBudget[figure]);

    const next = hrefs.find((href) => href.includes("after="));
    const own = hrefs.filter((href) => href.startsWith("/meetings/dossiers/"));
    return next === undefined ? own : [...own, ...(await listDossierPaths(next))];
  }

  const dossierPaths = await listDossierPaths("/meetings/dossiers?season=nam-2022&cluster=tay-nguyen");
  expect([dossierPaths.length, new Set(dossierPaths).size]).toEqual([dossiers, dossiers]);
});
