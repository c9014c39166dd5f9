import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeAll(async () => {
  deps = await storedFixture();
});
afterAll(() => deps.close());

const requestCluster = (year: string, cluster: string, fields?: [string, string][], who = "desk") =>
  editCluster(
    deps,
    aSignedInRequest(signedInAs(who), {
      method: fields ? "POST" : "GET",
      params: { year, cluster },
      form: new URLSearchParams(fields),
    }),
  );
const clusterForm = (name: string, leader: string, ...members: string[]): [string, string][] => [
  ["name", name],
  ["leader", `lm-${leader}`],
  ...members.map((member): [string, string] => ["members", `lm-${member}`]),
];

describe("editing the clusters, in order", { shuffle: false }, () => {
  it("lists a cluster's members, then the alliances without a cluster, and no others", async ({ onTestFinished }) => {
    onTestFinished(deps.keep());
    await requestCluster("2025", "new", clusterForm("Cụm một", "kon-tum", "kon-tum", "lam-dong"));
    await requestCluster("2025", "new", clusterForm("Cụm hai", "gia-lai", "gia-lai", "dak-nong"));
    const page = parse(String((await requestCluster("2025", "cum-mot")).body));
    const listValues = (selector: string) => page.querySelectorAll(selector).map((one) => one.getAttribute("value"));
    expect(listValues("[name=members]").filter((id) => id !== "lm-hai-phong")).toEqual([
      "lm-kon-tum",
      "lm-lam-dong",
      "lm-dak-lak",
    ]);
    expect(listValues("[name=leader] option")).not.toContain("lm-gia-lai");
  });

  describe("the clusters of a year", () => {
    it("are prefilled from the previous year and can be rolled over with a new leader", async () => {
      const shown = String((await requestCluster("2023", "tay-nguyen")).body);
      expect(shown).toContain("Cụm thi đua Tây Nguyên");
      expect(shown.match(/checked/g)).toHaveLength(5);
      const next = clusterForm("Cụm Tây Nguyên", "kon-tum", "kon-tum", "gia-lai", "dak-lak");
      expect((await requestCluster("2023", "tay-nguyen", next)).status).toBe(303);
      expect((await requestCluster("2023", "tay-nguyen", next)).status).toBe(303);
      expect(await deps.registry.listClusters(2023)).toMatchObject([
        { id: "tay-nguyen", leader: "lm-kon-tum", year: 2023 },
      ]);
      expect(await deps.registry.findCluster("tay-nguyen", 2022)).toMatchObject({
        leader: "lm-lam-dong",
      });
    });

    it("reject a member of another cluster, too few members, and an invalid leader or deputy", async () => {
      const cases: [[string, string][], string][] = [
        [clusterForm("Cụm hai", "lam-dong", "lam-dong", "gia-lai"), "Liên minh HTX tỉnh Gia Lai"],
        [clusterForm("Cụm hai", "gia-lai", "lam-dong", "dak-nong"), "Chọn cụm trưởng trong số"],
        [clusterForm("Cụm hai", "lam-dong", "lam-dong"), "ít nhất hai thành viên"],
        [[...clusterForm("Cụm hai", "lam-dong", "lam-dong", "dak-nong"), ["deputy", "lm-lam-dong"]], "khác cụm trưởng"],
      ];
      for (const [fields, message] of cases) {
        const reply = await requestCluster("2023", "new", fields);
        expect(reply.status).toBe(422);
        expect(String(reply.body)).toContain(message);
      }
      const validForm = clusterForm("Cụm hai", "lam-dong", "lam-dong", "dak-nong");
      expect(await requestCluster("2023", "new", validForm)).toMatchObject({
        status: 303,
        headers: { location: "/registry?year=2023&said=cluster" },
      });
      expect(await deps.registry.findCluster("cum-hai", 2023)).toMatchObject({
        members: { length: 2 },
      });
    });

    it("are not found for an invalid year or cluster", async () => {
      await expect(requestCluster("x", "new")).rejects.toMatchObject({ name: "NotFound" });
      await expect(requestCluster("2023", "khac")).rejects.toMatchObject({ name: "NotFound" });
    });
  });

  it("offers a city's alliance among the provinces', not before them", async () => {
    const city = {
      id: "lm-hai-phong",
      kind: "provincial-alliance",
      name: "Liên minh HTX thành phố Hải Phòng",
      province: "Hải Phòng",
      from: "2020-01-01",
    } as const;
    await deps.registry.saveEdit(
      { organisations: [Organisation.parse(city)] },
      { kind: "corrected", actor: { kind: "system" }, facts: {} },
    );
    const merger = await mergeAlliances(deps, aSignedInRequest(signedInAs("admin")));
    for (const { body } of [await requestCluster("2030", "new"), merger])
      expect([...String(body).matchAll(/name="members" value="([^"]+)"/gu)].map(([, id]) => id).join()).toContain(
        "lm-gia-lai,lm-hai-phong,lm-kon-tum",
      );
  });
});
