// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { assignRoles } from "#functions/registry/seats/assign-roles.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { anId } from "#test/support/a-session.ts";
import { visitNational } from "#test/support/one-province.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { realStores } from "#test/support/stored-fixture.ts";

it("pages stay within their requests when turns depend on votes, decisions, recusals and interruptions", async () => {
  const meter = inProcessReadMeter();
  const deps = await homeFixture(meter.through);
  onTestFinished(() => deps.close());
  await deps.importRegistryFile(RegistryFile.parse({ roles: [{ ...deskSeat, personId: "khac", from: "2020-01-01" }] }));
  await deps.waitAt(1, "cluster-vote", { clusterId: "tay-nguyen" });
  await deps.startVote(1, "cluster");
  await deps.waitAt(2, "council-vote");
  await deps.startVote(2, "council");
  await deps.objectTo(await deps.waitAt(3, "appraisal", { objected: deps.clock.now() }));
  await deps.waitAt(4, "decision", { decisionId: anId("d", 4) });
  await deps.awaitSignature(4);
  await deps.waitAt(5, "cluster-vote", { noted: [{ kind: "duplicate", otherId: anId("n", 1) }] });
  const chairWait = { asked: 1, due: deps.clock.now(), chairId: "chu-tich", seat: signingSeat };
  await deps.sessions.save({ ...(await deps.loadSession(1)), state: "tied", chairWait });
  deps.setNow("2022-11-01T03:00:00.000Z");
  await assignRoles(deps, {
    organisationId: signingSeat.organisationId,
    roles: ["chairman"],
    next: { id: "thay", name: "Vũ Thị Thay", email: "thay@vca.example" },
    actor: { kind: "system" },
    givenBy: ["admin"],
    reason: "",
    standsIn: { from: "2022-11-01", until: "2022-11-30" },
  });

  const stores = { ...deps, ...realStores(deps.clock) };
  const trace = (number: number) => showDossier(stores, visitNational("desk", { params: { id: anId("n", number) } }));
  const pages = {
    board: () => showDesk(stores, visitNational("desk")),
    "the desk's home": () => showHome(stores, visitNational("desk")),
    "the officer's home": () => showHome(stores, visitNational("hoa")),
    "the officer's list": () => listNominations(stores, visitNational("hoa")),
    "the administrator's home": () => showHome(stores, visitNational("admin")),
    "the board of the overdue": () => showDesk(stores, visitNational("desk", { query: "overdue=yes" })),
    "the trace of a tie": () => trace(1),
    "the trace of a vote": () => trace(2),
    "the trace of an objection": () => trace(3),
    "the trace of a duplicate": () => trace(5),
    "the trace of a signature": () => trace(4),
  };
  for (const [name, open] of Object.entries(pages)) {
    const { requests } = await meter.measure(() => withRequestCache(open));
    expect.soft(requests, name).toBeLessThanOrEqual(pageReadBudget.requests);
  }
});
