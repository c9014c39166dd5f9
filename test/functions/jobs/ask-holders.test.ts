import { afterEach, beforeEach, expect, it } from "vitest";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { askHolders } from "#functions/jobs/reminders/ask-holders.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { signatureDeadline } from "#schemas/rules/deadline.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { runWorkSource } from "#test/support/work-sources.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
  const { id } = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: id, taskToken: "token" });
});
afterEach(() => deps.close());

const chairman = signedInAs("chu-tich").person;
const deputy = { id: "pho", name: "Trần Thị Phó", email: "pho@vca.example" };
const load = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
const addSigner = (term: object) =>
  load({
    people: [deputy],
    roles: [{ role: "chairman", organisationId: nationalAllianceId, personId: deputy.id, from: "2022-11-11", ...term }],
  });

/** Returns the addresses of all signing requests after the first. */
async function askAt(now: string) {
  deps.setNow(now);
  await askHolders(
    deps,
    createSweepSteps(undefined, () => expect.unreachable()),
  );
  return deps.mails.flatMap(({ kind, to }) => (kind === "sign-asked" ? to.email : [])).slice(1);
}

it("asks a stand-in once, in the first working hour of her term", async () => {
  await addSigner({ isStandIn: true, until: "2022-11-30" });
  expect(await askAt("2022-11-10T04:00:00.000Z")).toEqual([]);
  expect(await askAt("2022-11-10T18:00:00.000Z")).toEqual([]);
  expect(await askAt("2022-11-11T02:00:00.000Z")).toEqual([deputy.email]);
  expect(await askAt("2022-11-14T02:00:00.000Z")).toEqual([deputy.email]);
});

it("does not call a signer's first request a reminder", async () => {
  await addSigner({ isStandIn: true, until: "2022-11-30" });
  await askAt("2022-11-11T02:00:00.000Z");
  expect(deps.mails.at(-1)).toMatchObject({ to: { email: deputy.email }, subject: expect.stringMatching(/^Cần ký/u) });
});

it("does not follow a new signer's request with a reminder that fell due before it", async () => {
  await addSigner({ isStandIn: true, until: "2022-12-31" });
  const [decision] = await deps.decisions.listUnfinished();
  const [first = "", second = ""] = signatureDeadline(decision!, deps.clock.now()).reminders;
  const listRecipientsAt = async (now: string) => {
    const sentCount = deps.mails.length;
    deps.setNow(now);
    await runWorkSource(deps, "Remind of signatures");
    return deps.mails.slice(sentCount).map(({ to }) => to.email);
  };

  expect(await askAt(addSeconds(first, 60))).toEqual([deputy.email]);
  expect(await listRecipientsAt(addSeconds(first, 120))).toEqual([chairman.email]);
  expect(await listRecipientsAt(second)).toContain(deputy.email);
});

it("leaves a decision with the signer whom it has reached, until that email bounces", async () => {
  await addSigner({});
  expect(await askAt("2022-11-11T02:00:00.000Z")).toEqual([]);
  await deps.mailRecords.markBounced(deps.mails.find(({ kind }) => kind === "sign-asked")!.id);
  expect(await askAt("2022-11-11T03:00:00.000Z")).toEqual([deputy.email]);
});

it("asks a chairman whose address a registry file has changed, and not again if that bounces", async () => {
  await load({ people: [{ ...chairman, email: "moi@vca.example" }] });
  expect(await askAt("2022-11-10T04:00:00.000Z")).toEqual(["moi@vca.example"]);
  await deps.mailRecords.markBounced(deps.mails.at(-1)!.id);
  expect(await askAt("2022-11-10T05:00:00.000Z")).toEqual(["moi@vca.example"]);
});

it("finds an officer's stand-in on each day of her term", async () => {
  const seat = { role: "officer", organisationId: "htx-po-ko" } as const;
  const term = { ...seat, personId: deputy.id, from: "2022-11-11", until: "2022-11-12", isStandIn: true };
  await load({ people: [deputy], roles: [term] });
  const listDays = ["10", "11", "12", "13"].map((day) => deps.registry.listStandIns(`2022-11-${day}`));
  expect((await Promise.all(listDays)).map(({ length }) => length)).toEqual([0, 1, 1, 0]);
});
