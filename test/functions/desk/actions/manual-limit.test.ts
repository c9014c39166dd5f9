import { afterEach, expect, it } from "vitest";
import { remindHolder } from "#functions/desk/actions/remind-holder.handler.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { sendDailyDigestToHolders } from "#functions/work/digest/send-daily-digest.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
afterEach(() => deps.close());

const setDay = (day: number) => {
  deps.setNow(`2022-10-${day}T03:00:00.000Z`);
};
const pressRemind = async (day: number, number = 1) => {
  setDay(day);
  const id = anId("n", number);
  const form = new URLSearchParams({ form: nominationFormId((await deps.nominations.find(id))!) });
  const reply = await remindHolder(
    deps,
    aSignedInRequest(signedInAs("desk"), { method: "POST", params: { id }, form }),
  );
  return new URL(reply.headers?.["location"] ?? "", "http://x").searchParams.get("said");
};
const countMailsTo = (personId: string) => deps.mails.filter(({ to }) => to.personId === personId).length;

it("counts reminders by hand and automatic ones together, and tells the desk when none is left", async () => {
  const fixture = await deskFixture();
  deps = fixture;
  const { id } = await fixture.nominate(1);
  const outcomes = [];
  for (let day = 11; day <= 21; day += 1) {
    setDay(day);
    await sendDailyDigestToHolders(deps, { role: "reviewer", organisationId: "lm-kon-tum" });
    if ([11, 17, 19].includes(day)) outcomes.push(await pressRemind(day));
  }
  expect(outcomes).toEqual(["reminded", "reminded", "enough"]);
  expect(countMailsTo("lan"), "the request and three reminders").toBe(4);
  const query = new URLSearchParams({ said: "enough" });
  const page = await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id }, query }));
  expect(String(page.body)).toContain("nhiều nhất 3 thư nhắc");
  expect(String(page.body)).not.toContain(`${id}/remind`);
});

it("treats the dossiers that wait for one vote as one thing", async () => {
  const fixture = await voteFixture();
  deps = fixture;
  // Nobody is reminded to hold the vote during intake.
  const season = { ...(await deps.registry.findSeason("nam-2022"))!, closes: "2022-10-09" };
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [season] }));
  for (const [index, province] of ["kon-tum", "gia-lai", "dak-lak", "dak-nong"].entries())
    await fixture.nominate(index + 1, province, { clusterId: "tay-nguyen" });
  const outcomes = [];
  for (const number of [1, 2, 3, 4]) outcomes.push(await pressRemind(10 + number, number));
  expect(outcomes).toEqual(["reminded", "reminded", "reminded", "enough"]);
  expect(countMailsTo("an-lam-dong")).toBe(3);
});
