import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keepCluster } from "../../../../functions/registry/cluster/keep-cluster.ts";
import { handOverRole } from "../../../../functions/registry/hand-over/hand-over-role.ts";
import { keepOrganisation } from "../../../../functions/registry/organisations/keep-organisation.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { visitBy } from "../../../support/a-request.ts";
import { invented, signedIn } from "../../../support/invented.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";

let world: StoredWorld;
const seat = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const lanHeld = invented.roles.find(({ personId }) => personId === "lan")!;

beforeEach(async () => {
  world = await storedWorld();
});
afterEach(() => world.close());

const handOverFromLan = () =>
  handOverRole(world)(
    visitBy(signedIn("admin"), {
      method: "POST",
      params: { organisation: seat.organisationId, role: seat.role },
      form: new URLSearchParams({ from: "lan", name: "Người mới", email: "moi@kontum.example" }),
    }),
  );
const holders = async (day = "2022-10-10") =>
  (await world.registry.holdersOf(seat, day)).map(({ person }) => person.name);
/** The invented file, some of it changed. */
const loadWith = (change: Partial<RegistryFile>) =>
  world.registry.load(RegistryFile.parse({ ...invented, ...change }));
const otherRole = (change: object) =>
  loadWith({
    roles: invented.roles.map((role) => (role === lanHeld ? { ...role, ...change } : role)),
  });

describe("a registry file that was changed and is loaded again", () => {
  it("gives no role back that was handed over, however it names the former holder", async () => {
    await handOverFromLan();
    const [season, ...seasons] = invented.seasons;
    await loadWith({ seasons: [{ ...season!, awards: ["FLAG_VCA"] }, ...seasons] });
    expect(await holders()).toEqual(["Người mới"]);
    expect((await world.registry.season(season!.id))?.awards).toEqual(["FLAG_VCA"]);
    await otherRole({ until: "2023-12-31" });
    expect(await holders()).toEqual(["Người mới"]);
    await otherRole({ from: "2021-05-01" });
    expect(await holders()).toEqual(["Người mới"]);
  });

  it("may give a role back by a new term, and change one that nobody touched", async () => {
    await handOverFromLan();
    await loadWith({ roles: [...invented.roles, { ...lanHeld, from: "2022-11-01" }] });
    expect(await holders("2022-11-02")).toEqual(expect.arrayContaining(["Người mới", "Y Lan"]));
    const binh = invented.roles.find(({ personId }) => personId === "binh")!;
    for (const until of ["2022-12-31", "2023-12-31"]) {
      await loadWith({ roles: [{ ...binh, until }] });
      const [held] = await world.registry.seatsOf("binh", "2022-10-10");
      expect(held?.until).toBe(until);
    }
  });

  it("leaves a cooperative and a cluster as they were corrected on the pages, and adds what is new", async () => {
    const [cluster] = invented.clusters;
    const send = async (
      keep: (visit: ReturnType<typeof visitBy>) => Promise<{ status: number }>,
      params: Readonly<Record<string, string>>,
      form: URLSearchParams,
    ) => {
      const visit = visitBy(signedIn("desk"), { method: "POST", params, form });
      expect((await keep(visit)).status).toBe(303);
    };
    const ended = { name: "HTX Tên Mới", place: "", until: "2022-10-09", reason: "Giải thể" };
    await send(keepOrganisation(world), { organisation: "htx-khac" }, new URLSearchParams(ended));
    const form = new URLSearchParams({ name: cluster!.name, leader: "lm-kon-tum" });
    for (const member of cluster!.members) form.append("members", member);
    await send(keepCluster(world), { year: "2022", cluster: cluster!.id }, form);

    const added = { ...invented.organisations.at(-1)!, id: "htx-moi", name: "HTX mới" };
    const [first, ...others] = invented.organisations;
    await loadWith({
      organisations: [{ ...first!, name: "Liên minh HTX Việt Nam" }, ...others, added],
    });
    const nameOf = async (id: string) => (await world.registry.organisation(id))?.name;
    expect(await world.registry.organisation("htx-khac")).toMatchObject({
      name: ended.name,
      until: ended.until,
    });
    expect((await world.registry.cluster(cluster!.id, 2022))?.leader).toBe("lm-kon-tum");
    expect(await nameOf(first!.id)).toBe("Liên minh HTX Việt Nam");
    expect(await nameOf("htx-moi")).toBe("HTX mới");
  });

  it("leaves an award revoked that a decision revoked, and corrects one that none has touched", async () => {
    const [other, revoked] = invented.pastAwards;
    await world.registry.rememberAwards([{ ...revoked!, revokedBy: "12/QĐ-LMHTXVN" }]);
    await loadWith({
      pastAwards: [
        { ...other!, citation: "7/QĐ-LMHTXVN" },
        { ...revoked!, citation: "8/QĐ-LMHTXVN", revokedBy: "9/QĐ-LMHTXVN" },
      ],
    });
    const awardsOf = (award = other) => world.registry.pastAwards(award!.organisationId);
    expect(await awardsOf(revoked)).toMatchObject([{ revokedBy: "12/QĐ-LMHTXVN" }]);
    expect(await awardsOf(other)).toMatchObject([{ citation: "7/QĐ-LMHTXVN" }]);
  });
});
