// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
const seat = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const lanRole = sampleRegistry.roles.find(({ personId }) => personId === "lan")!;

beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const handOverFromLan = () =>
  handOverRole(
    deps,
    aSignedInRequest(signedInAs("admin"), {
      method: "POST",
      params: { organisation: seat.organisationId, role: seat.role },
      form: new URLSearchParams({ from: "lan", name: "Người mới", email: "moi@kontum.example" }),
    }),
  );
const holderNames = async (day = "2022-10-10") =>
  (await deps.registry.listSeatHolders(seat, day)).map(({ person }) => person.name);
/** Loads the sample registry file with some sections replaced. */
const loadWith = (change: Partial<RegistryFile>) =>
  deps.importRegistryFile(RegistryFile.parse({ ...sampleRegistry, ...change }));
const loadWithLanRole = (change: object) =>
  loadWith({
    roles: sampleRegistry.roles.map((role) => (role === lanRole ? { ...role, ...change } : role)),
  });

describe("reloading a changed registry file", () => {
  it("does not restore a role that was handed over, whatever term it gives the former holder", async () => {
    await handOverFromLan();
    const [season, ...seasons] = sampleRegistry.seasons;
    await loadWith({ seasons: [{ ...season!, awards: ["FLAG_VCA"] }, ...seasons] });
    expect(await holderNames()).toEqual(["Người mới"]);
    expect((await deps.registry.findSeason(season!.id))?.awards).toEqual(["FLAG_VCA"]);
    await loadWithLanRole({ until: "2023-12-31" });
    expect(await holderNames()).toEqual(["Người mới"]);
    await loadWithLanRole({ from: "2021-05-01" });
    expect(await holderNames()).toEqual(["Người mới"]);
  });

  it("can grant a role again with a new term, and change a role not edited in the app", async () => {
    await handOverFromLan();
    await loadWith({ roles: [...sampleRegistry.roles, { ...lanRole, from: "2022-11-01" }] });
    expect(await holderNames("2022-11-02")).toEqual(expect.arrayContaining(["Người mới", "Y Lan"]));
    const binh = sampleRegistry.roles.find(({ personId }) => personId === "binh")!;
    for (const until of ["2022-12-31", "2023-12-31"]) {
      await loadWith({ roles: [{ ...binh, until }] });
      const [held] = await deps.registry.listSeatsByPerson("binh", "2022-10-10");
      expect(held?.until).toBe(until);
    }
  });

  it("preserves edits made in the app to a cooperative and a cluster, and adds new entries", async () => {
    const [cluster] = sampleRegistry.clusters;
    const send = async (
      route: (request: ReturnType<typeof aSignedInRequest>) => Promise<{ status: number }>,
      params: Readonly<Record<string, string>>,
      form: URLSearchParams,
    ) => {
      const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params, form });
      expect((await route(request)).status).toBe(303);
    };
    const ended = { kind: "cooperative", name: "HTX Tên Mới", place: "", until: "2022-10-09", reason: "Giải thể" };
    await send((input) => editOrganisation(deps, input), { organisation: "htx-khac" }, new URLSearchParams(ended));
    const form = new URLSearchParams({ name: cluster!.name, leader: "lm-kon-tum" });
    for (const member of cluster!.members) form.append("members", member);
    await send((input) => editCluster(deps, input), { year: "2022", cluster: cluster!.id }, form);

    const added = { ...sampleRegistry.organisations.at(-1)!, id: "htx-moi", name: "HTX mới" };
    const [first, ...others] = sampleRegistry.organisations;
    await loadWith({
      organisations: [{ ...first!, name: "Liên minh HTX Việt Nam" }, ...others, added],
    });
    const nameOf = async (id: string) => (await deps.registry.findOrganisation(id))?.name;
    expect(await deps.registry.findOrganisation("htx-khac")).toMatchObject({
      name: ended.name,
      until: ended.until,
    });
    expect((await deps.registry.findCluster(cluster!.id, 2022))?.leader).toBe("lm-kon-tum");
    expect(await nameOf(first!.id)).toBe("Liên minh HTX Việt Nam");
    expect(await nameOf("htx-moi")).toBe("HTX mới");
  });

  it("keeps an award revoked by a decision, and updates one that no decision has changed", async () => {
    const [other, revoked] = sampleRegistry.pastAwards;
    await deps.registry.recordAwards([{ ...revoked!, revokedBy: "12/QĐ-LMHTXVN" }]);
    await loadWith({
      pastAwards: [
        { ...other!, citation: "7/QĐ-LMHTXVN" },
        { ...revoked!, citation: "8/QĐ-LMHTXVN", revokedBy: "9/QĐ-LMHTXVN" },
      ],
    });
    const awardsOf = (award = other) => deps.registry.listPastAwards(award!.organisationId);
    expect(await awardsOf(revoked)).toMatchObject([{ revokedBy: "12/QĐ-LMHTXVN" }]);
    expect(await awardsOf(other)).toMatchObject([{ citation: "7/QĐ-LMHTXVN" }]);
  });
});
