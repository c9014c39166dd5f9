// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { findConflictingAwardees } from "#functions/who-may-act/signer-conflicts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decisions/decision-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture(meter.through);
});
afterEach(() => deps.close());

const appraiser = signedInAs("desk").person;

function appraise(before: Nomination) {
  const actor = { kind: "person", personId: appraiser.id, ...deskSeat } as const;
  const events = [{ kind: "stage-approved", at: deps.clock.now(), actor, facts: { stage: "appraisal" } }] as const;
  return deps.nominations.save({ before, after: before, events });
}

async function findConflictingIds(nominations: readonly Nomination[]) {
  const awardees = nominations.map(({ id, nominee }) => ({ nominationId: id, nominee }));
  return (await findConflictingAwardees(deps, { awardees }, appraiser)).map(({ nominationId }) => nominationId);
}

it("finds what a signer appraised without a request for each awardee", async () => {
  const appraised = await appraise(await deps.nominate());
  const listed = [appraised];
  while (listed.length < 10) listed.push(await deps.nominate());

  const one = await meter.measure(() => findConflictingIds([appraised]));
  const ten = await meter.measure(async () => {
    expect(await findConflictingIds(listed)).toEqual([appraised.id]);
  });
  expect(ten.requests).toBe(one.requests);
});

it("finds it in the history of an older nomination, which has no summary", async () => {
  const appraised = await appraise({ ...(await deps.nominate()), participants: undefined });
  expect((await deps.nominations.find(appraised.id))?.participants).toBeUndefined();
  expect(await findConflictingIds([appraised, await deps.nominate()])).toEqual([appraised.id]);
});
