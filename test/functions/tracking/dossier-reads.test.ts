// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";

it("reads a dossier's concerns afresh within the read budget", async () => {
  const meter = inProcessReadMeter();
  const deps = await deskFixture(undefined, meter.through);
  onTestFinished(() => deps.close());
  await deps.nominate(1, {
    award: "MEDAL_COOP",
    nominee: { kind: "individual", name: "Lê An", position: "Kế toán", organisationId: "htx-po-ko" },
    achievements: "Theo Quyết định 466/QĐ-LMHTXVN.",
    route: [{ name: "council-vote", secondsToAnswer: 1 }],
    holder: deskSeat,
  });
  const stores = { ...deps, ...realStores(deps.clock) };
  const pages = ["desk", "lan", "hoa"].map((who) => {
    const request = aSignedInRequest(signedInAs(who), { params: { id: anId("n", 1) } });
    return [who, () => showDossier(stores, request)] as const;
  });
  await expectFewReads(deps, meter, Object.fromEntries(pages));
});

it("offers a draft another dossier's letter, and the next nomination, within the read budget", async () => {
  const meter = inProcessReadMeter();
  const deps = await deskFixture(undefined, meter.through);
  onTestFinished(() => deps.close());
  const person = (name: string) => ({ kind: "individual", name, organisationId: "htx-po-ko" }) as const;
  await deps.nominate(1, { nominee: person("Lê An") });
  await deps.nominate(2, { nominee: person("Lê Bình"), award: "MEDAL_COOP" });
  const draft = { id: anId("n", 3), seasonId: "dot-xuat", award: "MERIT_BCH", nominee: person("Lê An") } as const;
  await deps.nominations.save({ after: aDraft({ ...draft, createdAt: deps.clock.now() }), events: [] });

  const flag = aDraft({ id: anId("n", 4), createdAt: deps.clock.now() });
  await deps.nominations.save({ after: flag, events: [] });
  await deps.nominate(5, { seasonId: flag.seasonId, nominee: person("Lê Chi") });
  await deps.nominate(6, { seasonId: flag.seasonId, nominee: person("Lê Dung"), award: "MEDAL_COOP" });

  const stores = { ...deps, ...realStores(deps.clock) };
  const show = (id: string, query = "") =>
    showDossier(stores, aSignedInRequest(signedInAs("hoa"), { params: { id }, query: new URLSearchParams(query) }));
  const pages = {
    draft: () => show(draft.id),
    flag: () => show(flag.id),
    submitted: () => show(anId("n", 1), "said=submitted"),
  };
  expect((await pages.draft()).body).toContain("dùng lại tờ trình");
  expect((await pages.flag()).body).toContain("dùng lại tờ trình");
  expect((await pages.submitted()).body).toContain("Đề nghị thêm");
  await expectFewReads(deps, meter, pages);
});
