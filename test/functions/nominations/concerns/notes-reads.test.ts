// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { withCurrentNotes } from "#functions/nominations/concerns/refresh-concerns.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";

it("reads the notes of 25 dossiers in as few requests as those of two", async () => {
  const meter = inProcessReadMeter();
  const deps = await voteFixture({}, meter.through);
  onTestFinished(() => deps.close());
  const nominations = [];
  while (nominations.length < 25) nominations.push(await deps.nominate(nominations.length + 1, "kon-tum"));

  const measure = (count: number) =>
    meter.measure(() => withRequestCache(() => withCurrentNotes(deps, nominations.slice(0, count))));
  const [few, many] = [await measure(2), await measure(25)];
  expect(many.requests).toBe(few.requests);
});
