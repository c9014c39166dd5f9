// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { correctPersonMessages } from "#functions/registry/people/correct.messages.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { vacateSeats, withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "./registry-forms.ts";
import { seatChangeDriver } from "./seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
afterEach(() => deps.close());

const appoint = async (
  organisation: string,
  role: RoleName,
  { email, name = "Người Quen" }: { readonly email: string; readonly name?: string },
  who = "admin",
): Promise<string> => {
  const form = new URLSearchParams({ role, name, email, reason: "Phân công mới" });
  const request = aSignedInRequest(signedInAs(who), {
    method: "POST",
    params: { organisation },
    form,
  });
  const { status, headers } = await appointPerson(deps, request);
  return headers?.["location"]?.replace(/\?.*/, "") ?? String(status);
};
const proposalRedirect = "/registry";

describe("one person acting alone", () => {
  it("cannot add a second chairman, even when all leaders were just replaced after a congress", async () => {
    deps = await storedFixture();
    const seats = seatChangeDriver(deps);
    for (const [role, from] of [
      ["chairman", "chu-tich"],
      ["council-chair", "council-1"],
      ["desk", "desk"],
    ] as const) {
      const next = { from, name: `Mới ${role}`, email: `${role}@vca.example`, signsAs: "own" };
      await seats.propose(signedInAs("admin"), role, next);
      await seats.answer(from, "agreed");
    }
    for (const role of ["chairman", "council-chair", "desk", "administrator"] as const)
      expect(await appoint(nationalAllianceId, role, { email: `${role}@kin.example` })).toBe("422");
  });

  it("cannot take a seat by using its holder's name: the holder is still asked", async () => {
    deps = await storedFixture();
    const seats = seatChangeDriver(deps);
    const impostor = { name: "Nguyễn Văn Ký", email: "ky@kin.example", signsAs: "own" };
    await seats.propose(signedInAs("admin"), "chairman", { from: "chu-tich", ...impostor });
    expect(seats.approversAsked()).toContain("chu-tich");
  });

  it("cannot grant a vote on any day, even with concurrent forms", async () => {
    deps = await storedFixture();
    for (const day of ["2022-10-10", "2022-12-11", "2023-01-05"]) {
      deps.setNow(`${day}T03:00:00.000Z`);
      const forms = ["a", "b", "c"].map((prefix) =>
        appoint(nationalAllianceId, "council-member", { email: `${prefix}-${day}@kin.example` }),
      );
      expect(await Promise.all(forms)).toEqual([proposalRedirect, proposalRedirect, proposalRedirect]);
    }
    expect(await deps.registry.listHoldersByRole("council-member", "2023-01-05")).toHaveLength(4);
  });

  it("cannot force a decision-maker's recusal by making them an officer", async () => {
    deps = await storedFixture();
    const chairman = { email: "chutich@vca.example" };
    expect(await appoint("htx-kon-tum", "officer", chairman, "lan")).toBe("422");
    await appoint("htx-kon-tum", "officer", { email: "mai@x.example" }, "lan");
    const { id } = (await deps.registry.findPersonByEmail("mai@x.example"))!;
    const form = new URLSearchParams({ from: id, name: "Nguyễn Văn Ký", ...chairman });
    const params = { organisation: "htx-kon-tum", role: "officer" };
    const passed = aSignedInRequest(signedInAs("admin"), { method: "POST", params, form });
    expect((await handOverRole(deps, passed)).status).toBe(422);
  });

  it("cannot take over an account by reusing its former address", async () => {
    deps = await storedFixture();
    const before = { email: "vanphong@vca.example", name: "Y Mai" };
    await appoint("htx-kon-tum", "officer", before);
    const { id, name } = (await deps.registry.findPersonByEmail(before.email))!;
    const moved = { id, name, email: "mai@vca.example" };
    await deps.importRegistryFile(RegistryFile.parse({ people: [moved] }));
    await appoint("htx-gia-lai", "officer", { ...before, name: "Thư Ký" });
    expect(await deps.registry.findPerson(id)).toEqual({
      ...moved,
      addressChanges: 1,
      addressChangedAt: deps.clock.now(),
    });
    expect(await deps.registry.findPersonByEmail(before.email)).toMatchObject({ name: "Thư Ký" });
  });

  it("cannot change a cluster that has started voting", async () => {
    const votes = await voteFixture();
    deps = votes;
    const [cluster] = sampleRegistry.clusters;
    const setLeader = async (leader: string) => {
      const form = new URLSearchParams({ name: "Cụm Tây Nguyên", leader });
      for (const member of cluster!.members) form.append("members", member);
      const params = { year: "2022", cluster: cluster!.id };
      return editCluster(deps, aSignedInRequest(signedInAs("desk"), { method: "POST", params, form }));
    };
    expect((await setLeader("lm-dak-lak")).status).toBe(303);
    await votes.nominate(1, "kon-tum");
    expect(await votes.open(1)).toMatchObject({ outcome: "opened" });
    const refused = await setLeader("lm-lam-dong");
    expect([refused.status, String(refused.body).includes("giữ nguyên đến hết năm")]).toEqual([422, true]);
    expect((await setLeader("lm-dak-lak")).status).toBe(303);
  });
});

describe("an administrator who has nobody to ask", () => {
  const { person: admin } = signedInAs("admin");
  let forms: ReturnType<typeof registryFormDriver>;
  beforeEach(async () => {
    deps = await storedFixture();
    forms = registryFormDriver(deps);
    await vacateSeats(deps, "chairman", "council-chair", "desk");
    await forms.loadSeat("chairman", admin, { from: "2022-10-02" });
  });

  it("cannot hand over a deciding seat", async () => {
    const next = { name: "Người Quen", email: "quen@kin.example" };
    expect((await withoutWrites(deps, () => forms.handOver("admin", "chairman", "admin", next))).status).toBe(409);
  });

  it("cannot end a deciding seat", async () => {
    expect((await withoutWrites(deps, () => forms.end("admin", "chairman", "admin", "2022-10-10"))).status).toBe(409);
  });

  it("cannot change their own address", async () => {
    const page = parsePage(
      await withoutWrites(deps, () => forms.correct("admin", "admin", { email: "moi@vca.example" })),
    );
    expect([page.status, page.alerts.join()]).toEqual([
      422,
      expect.stringContaining(correctPersonMessages.vi.errors.nobody),
    ]);
  });
});

it("does not let the first administrator change their own address during the set-up", async () => {
  deps = await storedFixture({ ...sampleRegistry, roles: [...signedInAs("admin").seats] });
  const page = parsePage(
    await withoutWrites(deps, () => registryFormDriver(deps).correct("admin", "admin", { email: "moi@vca.example" })),
  );
  expect([page.status, page.alerts.join()]).toEqual([
    422,
    expect.stringContaining(correctPersonMessages.vi.errors.own),
  ]);
});
