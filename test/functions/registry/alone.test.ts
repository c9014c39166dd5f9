import { afterEach, describe, expect, it } from "vitest";
import { appointPerson } from "../../../functions/registry/appoint/appoint-person.ts";
import { keepCluster } from "../../../functions/registry/cluster/keep-cluster.ts";
import { handOverRole } from "../../../functions/registry/hand-over/hand-over-role.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import { visitBy } from "../../support/a-request.ts";
import { invented, signedIn } from "../../support/invented.ts";
import { storedWorld } from "../../support/stored-fixture.ts";
import { voteWorld } from "../votes/vote-fixture.ts";
import { changing } from "./a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
afterEach(() => world.close());

const appoint = async (
  organisation: string,
  role: RoleName,
  { email, name = "Người Quen" }: { readonly email: string; readonly name?: string },
  who = "admin",
): Promise<string> => {
  const form = new URLSearchParams({ role, name, email, reason: "Phân công mới" });
  const visit = visitBy(signedIn(who), { method: "POST", params: { organisation }, form });
  const { status, headers } = await appointPerson(world)(visit);
  return headers?.["location"]?.replace(/\?.*/, "") ?? String(status);
};
const asking = "/registry";

describe("one person alone", () => {
  it("adds no second chairman, also when all heads are new since a congress", async () => {
    world = await storedWorld();
    const seats = changing(world);
    for (const [role, from] of [
      ["chairman", "chu-tich"],
      ["council-chair", "council-1"],
      ["desk", "desk"],
    ] as const) {
      const next = { from, name: `Mới ${role}`, email: `${role}@vca.example`, signsAs: "own" };
      await seats.propose(signedIn("admin"), role, next);
      await seats.answer(from, "agreed");
    }
    for (const role of ["chairman", "council-chair", "desk", "administrator"] as const)
      expect(await appoint(nationalAllianceId, role, { email: `${role}@kin.example` })).toBe("422");
  });

  it("takes no seat under the name of whoever holds it: that one is asked", async () => {
    world = await storedWorld();
    const seats = changing(world);
    const thief = { name: "Nguyễn Văn Ký", email: "ky@kin.example", signsAs: "own" };
    await seats.propose(signedIn("admin"), "chairman", { from: "chu-tich", ...thief });
    expect(seats.asked()).toContain("chu-tich");
  });

  it("gives nobody a vote, on whatever day, however many forms are sent at once", async () => {
    world = await storedWorld();
    for (const day of ["2022-10-10", "2022-12-11", "2023-01-05"]) {
      world.setNow(`${day}T03:00:00.000Z`);
      const forms = ["a", "b", "c"].map((one) =>
        appoint(nationalAllianceId, "council-member", { email: `${one}-${day}@kin.example` }),
      );
      expect(await Promise.all(forms)).toEqual([asking, asking, asking]);
    }
    expect(await world.registry.holdersOfRole("council-member", "2023-01-05")).toHaveLength(4);
  });

  it("keeps nobody who judges from it by an officer's role", async () => {
    world = await storedWorld();
    const chairman = { email: "chutich@vca.example" };
    expect(await appoint("htx-kon-tum", "officer", chairman, "lan")).toBe("422");
    await appoint("htx-kon-tum", "officer", { email: "mai@x.example" }, "lan");
    const { id } = (await world.registry.personByEmail("mai@x.example"))!;
    const form = new URLSearchParams({ from: id, name: "Nguyễn Văn Ký", ...chairman });
    const params = { organisation: "htx-kon-tum", role: "officer" };
    const passed = visitBy(signedIn("admin"), { method: "POST", params, form });
    expect((await handOverRole(world)(passed)).status).toBe(422);
  });

  it("becomes nobody else by an address that somebody had before", async () => {
    world = await storedWorld();
    const before = { email: "vanphong@vca.example", name: "Y Mai" };
    await appoint("htx-kon-tum", "officer", before);
    const { id, name } = (await world.registry.personByEmail(before.email))!;
    const moved = { id, name, email: "mai@vca.example" };
    await world.registry.load(RegistryFile.parse({ people: [moved] }));
    await appoint("htx-gia-lai", "officer", { ...before, name: "Thư Ký" });
    expect(await world.registry.person(id)).toEqual(moved);
    expect(await world.registry.personByEmail(before.email)).toMatchObject({ name: "Thư Ký" });
  });

  it("changes no cluster that has begun to vote", async () => {
    const votes = await voteWorld();
    world = votes;
    const [cluster] = invented.clusters;
    const keep = async (leader: string) => {
      const form = new URLSearchParams({ name: "Cụm Tây Nguyên", leader });
      for (const member of cluster!.members) form.append("members", member);
      const params = { year: "2022", cluster: cluster!.id };
      return keepCluster(world)(visitBy(signedIn("desk"), { method: "POST", params, form }));
    };
    expect((await keep("lm-dak-lak")).status).toBe(303);
    await votes.nominate(1, "kon-tum");
    expect(await votes.open(1)).toMatchObject({ outcome: "opened" });
    const refused = await keep("lm-lam-dong");
    expect([refused.status, String(refused.body).includes("giữ nguyên đến hết năm")]).toEqual([
      422,
      true,
    ]);
    expect((await keep("lm-dak-lak")).status).toBe(303);
  });
});
