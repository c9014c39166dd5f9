// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { remindVotersRoute } from "#functions/votes/session/manage/remind-voters.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
/** More than the emails that a reminder's transaction holds. */
const people = Array.from({ length: 85 }, (_, index) => ({
  id: `voter-${index}`,
  name: `Người ${index}`,
  email: `voter-${index}@vca.example`,
}));
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture();
  const seat = { role: "council-member", organisationId: nationalAllianceId, from: "2020-01-01" };
  const roles = people.map(({ id }) => ({ ...seat, personId: id }));
  await deps.importRegistryFile(RegistryFile.parse({ people, roles }));
  await deps.nominate(1, "kon-tum", { route: [{ name: "council-vote", secondsToAnswer: 86_400 }] });
  await deps.open(1, {}, "council");
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
});
afterEach(() => deps.close());

const remind = (using: typeof deps) =>
  remindVotersRoute(
    using,
    aSignedInRequest(signedInAs("desk"), {
      method: "POST",
      params: { id: sessionId },
      form: new URLSearchParams({ number: "1" }),
    }),
  );
const countReminders = ({ id }: { id: string }) =>
  deps.mails.filter(({ to, kind }) => to.personId === id && kind === "ballot-reminder").length;

it("reminds every voter once after one sweep if the request dies after its save", async () => {
  await cutOff(deps, "sessions.save", remind);
  await sweepLater(deps);
  expect(people.map(countReminders)).toEqual(people.map(() => 1));
});

it("sends no second email to a voter who got the reminder, or the invitation again instead", async () => {
  await deps.mailRecords.markBounced(deps.mails.findLast(({ to }) => to.personId === "voter-3")!.id);
  await remind(deps);
  await sweepLater(deps);
  expect(people.map(countReminders)).toEqual(people.map(({ id }) => (id === "voter-3" ? 0 : 1)));
});
