import { expect, it } from "vitest";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { aNominationAtDispatch } from "#test/support/a-provincial-season.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

it("shows the desk a cut list of objections without reading them all", async () => {
  const meter = inProcessReadMeter();
  const deps = await storedFixture(undefined, meter.through);
  let before;
  for (let first = 1; first <= 600; first += 75) {
    const after = before ?? aNominationAtDispatch({ eventCount: 0 });
    const objections = Array.from({ length: 75 }, (_, at) => ({
      nominationId: after.id,
      number: first + at,
      name: "Lê Văn An",
      email: "an@mau.example",
      nominee: after.nominee.name,
      text: "Số liệu chưa đúng.",
      at: deps.clock.now(),
    }));
    before = await deps.nominations.save({ before, after, events: [], objections });
  }
  let rows;
  const { items } = await meter.measure(async () => {
    ({ rows } = await withRequestCache(() => loadTasks(deps, signedInAs("desk"))));
  });
  await deps.close();
  expect(items).toBeLessThanOrEqual(500);
  expect(rows).toMatchObject([{ kind: "objection", hasMore: true }]);
});
