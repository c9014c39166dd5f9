// @module-tag premerge

import { it, onTestFinished } from "vitest";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";

it("searches within the read budget, however many nominations are stored", async () => {
  const meter = inProcessReadMeter();
  const deps = await deskFixture(undefined, meter.through);
  onTestFinished(() => deps.close());
  await deps.registry.savePhone("hoa", "0905123456");
  await deps.registry.savePhone("lan", "0905654321");
  await deps.nominate(1);
  await deps.nominate(2, {
    route: [{ name: "council-vote", secondsToAnswer: 1 }],
    holder: deskSeat,
  });
  await deps.nominate(3, { route: [{ name: "cluster-vote", secondsToAnswer: 1 }] });

  const stores = { ...deps, ...realStores(deps.clock) };
  const searches = ["admin", "lan"].flatMap((who) =>
    [
      "htx po ko",
      "poko",
      "poko, kon tum",
      "nguyen thi so (ke toan), kon tum",
      "6100123456",
      "y hoa",
      "0905 123 456",
      "0905 654 321",
      "hoa@poko.example",
      "lan@kontum.example",
      "y lan",
      "nguyen thi so",
      "kon tum",
      "khong co ai ten nay",
      "22-9999",
      "9999",
      "lien minh kon tum",
    ].map((q) => {
      const request = aSignedInRequest(signedInAs(who), { query: new URLSearchParams({ q }) });
      return [`${who}: ${q}`, () => searchDossiers(stores, request)] as const;
    }),
  );
  await expectFewReads(deps, meter, Object.fromEntries(searches));
});
