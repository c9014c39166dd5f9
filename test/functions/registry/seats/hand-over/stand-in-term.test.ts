// @module-tag premerge
import { afterEach, beforeEach, expect, it } from "vitest";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { loadProposalState } from "#functions/registry/second-approval/proposal-state.ts";
import { proposeChange } from "#functions/registry/second-approval/propose-change.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { aPerson, asStandIn, aTerm } from "#test/support/a-person.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { withoutWrites } from "#test/support/refusals.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
const standIn = aPerson("thay");
const successor = aPerson("moi");

beforeEach(async () => {
  deps = await deskFixture();
  forms = registryFormDriver(deps);
  await forms.loadSeat("administrator", aPerson("quan-tri"), { from: "2020-01-01" });
  await forms.loadSeat("chairman", aPerson("chu-tich"), { from: "2020-01-01" });
  const term = { ...asStandIn(aTerm("thay", "chairman"), "chu-tich"), until: "2022-10-20", signsAs: "deputy" } as const;
  await deps.registry.saveEdit(
    { people: [standIn], roles: [term] },
    {
      kind: "appointed",
      actor: { kind: "system" },
      facts: {
        role: "chairman",
        organisation: nationalAllianceId,
        to: "thay",
        toName: "Lê thay",
        email: standIn.email,
      },
    },
  );
});
afterEach(() => deps.close());

it("refuses to hand over the term of the chairman's stand-in", async () => {
  const reply = await withoutWrites(deps, () => forms.handOver("quan-tri", "chairman", standIn.id, successor));

  expect(reply.status).toBe(422);
  expect(reply.body).toContain(`/registry/roles/${nationalAllianceId}/chairman/end?from=thay`);
});

it("voids an earlier release's proposal to hand over a stand-in's term", async () => {
  const { person, seats } = await forms.viewer("quan-tri");
  await proposeChange(deps, {
    by: { person, seat: seats[0]! },
    seat: { role: "chairman", organisationId: nationalAllianceId },
    leaving: standIn,
    next: successor,
    signsAs: "own",
    reason: "Đi công tác",
    formVersion: "1",
  });
  const [proposal] = await deps.seatChanges.listPending();

  await forms.answer("chu-tich", "agreed");

  expect(await forms.holders("chairman")).not.toContain(successor.id);
  expect(await loadProposalState(deps, proposal!)).toBe("overtaken");
});

it("shows a stand-in and her last day in every list of roles and in the log", async () => {
  const absence = { name: "Y Thay", email: "thay@kontum.example", from: "2022-10-10", until: "2022-10-19" };
  const form = new URLSearchParams({ seat: "reviewer@lm-kon-tum", phone: "", ...absence });
  await nameStandIn(deps, aSignedInRequest(await forms.viewer("lan"), { method: "POST", form }));
  const request = aSignedInRequest(await forms.viewer("quan-tri"), {
    params: { organisation: "lm-kon-tum", role: "reviewer" },
    query: new URLSearchParams({ role: "reviewer" }),
  });

  for (const show of [showRegistry, editOrganisation, handOverRole, endRole, showSeatLog])
    expect((await show(deps, request)).body, show.name).toMatch(/Y Thay.{0,400}Làm thay đến hết 19\/10\/2022/su);
});
