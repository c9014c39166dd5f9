import { afterEach, beforeEach, expect, it } from "vitest";
import { sendDailyDigestNow, sendDailyDigestToHolders } from "#functions/work/digest/send-daily-digest.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { runWorkSource } from "#test/support/work-sources.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
});
afterEach(() => deps.close());

const digestSubject = async (personId: string) => {
  await sendDailyDigestNow(deps, signedInAs(personId).person);
  return deps.mails.at(-1)?.subject;
};

it.each([
  ["province-review", "lan"],
  ["cluster-vote", "an-lam-dong"],
] as const)("the digest states the deadline of a %s, and calls it missed", async (stage, holder) => {
  await deps.importRegistryFile(
    RegistryFile.parse({ seasons: [{ ...sampleRegistry.seasons[0], closes: "2022-09-20" }] }),
  );
  await deps.waitAt(1, stage);
  expect(await digestSubject(holder)).toMatch(/[,–] hạn 20[/]10[/]2022/u);
  deps.setNow("2022-10-21T03:00:00.000Z");
  expect(await digestSubject(holder)).toContain("quá hạn 20/10/2022");
});

it("a reminder about one dossier does not repeat the deadline of another", async () => {
  await deps.waitAt(1, "province-review");
  await deps.waitAt(2, "province-review", { due: "2022-11-02T16:59:59.999Z" });
  for (const day of ["10-25", "11-01"]) {
    deps.setNow(`2022-${day}T03:00:00.000Z`);
    await sendDailyDigestToHolders(deps, { role: "reviewer", organisationId: "lm-kon-tum" });
  }
  expect(deps.mails.at(-1)?.subject).toContain("hạn 02/11/2022: HTX Số 2");
});

it("the notices about an unanswered objection state only its deadline", async () => {
  await deps.objectTo(await deps.waitAt(1, "appraisal", { objected: deps.clock.now() }));
  deps.setNow("2022-10-20T03:00:00.000Z");
  await runWorkSource(deps, "Remind of objections");
  await sendDailyDigestNow(deps, signedInAs("admin").person);
  const { subject, text } = deps.mails.at(-1)!;
  expect(subject).toContain("quá hạn 13/10/2022");
  expect(text).not.toContain("20/10/2022");
});
