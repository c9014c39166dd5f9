import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { keepCluster } from "../../../../functions/registry/cluster/keep-cluster.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
});
afterAll(() => world.close());

const keep = (year: string, cluster: string, fields?: [string, string][], who = "desk") =>
  keepCluster(world)(
    visitBy(signedIn(who), {
      method: fields ? "POST" : "GET",
      params: { year, cluster },
      form: new URLSearchParams(fields),
    }),
  );
const of = (name: string, leader: string, ...members: string[]): [string, string][] => [
  ["name", name],
  ["leader", `lm-${leader}`],
  ...members.map((member): [string, string] => ["members", `lm-${member}`]),
];

describe("the clusters of a year", () => {
  it("are offered as they were the year before, and rolled over with another leader", async () => {
    const shown = String((await keep("2023", "tay-nguyen")).body);
    expect(shown).toContain("Cụm thi đua Tây Nguyên");
    expect(shown.match(/checked/g)).toHaveLength(5);
    const next = of("Cụm Tây Nguyên", "kon-tum", "kon-tum", "gia-lai", "dak-lak");
    expect((await keep("2023", "tay-nguyen", next)).status).toBe(303);
    expect((await keep("2023", "tay-nguyen", next)).status).toBe(303);
    expect(await world.registry.clusters(2023)).toMatchObject([
      { id: "tay-nguyen", leader: "lm-kon-tum", year: 2023 },
    ]);
    expect(await world.registry.cluster("tay-nguyen", 2022)).toMatchObject({
      leader: "lm-lam-dong",
    });
  });

  it("take nobody into two, nor a leader or a deputy from outside", async () => {
    const cases: [[string, string][], string][] = [
      [of("Cụm hai", "lam-dong", "lam-dong", "gia-lai"), "Liên minh HTX tỉnh Gia Lai"],
      [of("Cụm hai", "gia-lai", "lam-dong", "dak-nong"), "Chọn cụm trưởng trong số"],
      [of("Cụm hai", "lam-dong", "lam-dong"), "ít nhất hai thành viên"],
      [
        [...of("Cụm hai", "lam-dong", "lam-dong", "dak-nong"), ["deputy", "lm-lam-dong"]],
        "khác cụm trưởng",
      ],
    ];
    for (const [fields, said] of cases) {
      const reply = await keep("2023", "new", fields);
      expect(reply.status).toBe(422);
      expect(String(reply.body)).toContain(said);
    }
    const good = of("Cụm hai", "lam-dong", "lam-dong", "dak-nong");
    expect((await keep("2023", "new", good)).status).toBe(303);
    expect(await world.registry.cluster("cum-hai", 2023)).toMatchObject({ members: { length: 2 } });
  });

  it("are the desk's to set up, for years that there are", async () => {
    await expect(keep("2023", "new", undefined, "lan")).rejects.toMatchObject({
      name: "Forbidden",
    });
    await expect(keep("x", "new")).rejects.toMatchObject({ name: "NotFound" });
    await expect(keep("2023", "khac")).rejects.toMatchObject({ name: "NotFound" });
  });
});
