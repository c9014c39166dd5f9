import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../functions/adapters/dynamodb/work-table.ts";
import { brokenAt } from "../../../schemas/values/audit-chain.ts";
import { showSeatLog } from "../../../functions/registry/log/show-seat-log.ts";
import { seatsInLog } from "../../../schemas/rules/seat-log.rules.ts";
import { product } from "../../../infra/local/product.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import { visitBy } from "../../support/a-request.ts";
import { invented, signedIn } from "../../support/invented.ts";
import { storedWorld } from "../../support/stored-fixture.ts";
import { changing } from "./a-registry.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
let seats: ReturnType<typeof changing>;

const admin = signedIn("admin");
const heir = { from: "chu-tich", name: "Người mới", email: "moi@vca.example", signsAs: "own" };
const kinds = async () => (await world.seatChanges.log()).map(({ kind }) => kind);

beforeEach(async () => {
  world = await storedWorld();
  seats = changing(world);
});
afterEach(() => world.close());

describe("the log of seats", () => {
  it("chains every change, and names who decides", async () => {
    await seats.propose(admin, "chairman", heir);
    await seats.answer("chu-tich", "agreed");
    const log = await world.seatChanges.log();
    expect(log.map(({ kind }) => kind)).toEqual(["begun", "loaded", "proposed", "passed"]);
    expect(brokenAt(log, world.digester)).toBeUndefined();
    expect(await world.seatChanges.end()).toEqual({ version: 4, chainHead: log.at(-1)?.hash });
    const [now] = seatsInLog(log).filter(
      ({ role, until }) => role === "chairman" && until === undefined,
    );
    expect(now).toMatchObject({ email: heir.email, from: "2022-10-10" });
    const forged = log.map((event) =>
      event.kind === "passed" ? { ...event, facts: { ...event.facts, toName: "Ai khác" } } : event,
    );
    expect(brokenAt(forged, world.digester)).toBe(4);
  });

  it("tells of a loaded registry file once, and of an address that it changes", async () => {
    await world.registry.load(invented);
    expect(await kinds()).toEqual(["begun", "loaded"]);
    await world.registry.load(
      RegistryFile.parse({
        people: [{ id: "chu-tich", name: "Nguyễn Văn Ký", email: "ky@elsewhere.example" }],
      }),
    );
    expect(await kinds()).toEqual(["begun", "loaded", "loaded"]);
    const held = seatsInLog(await world.seatChanges.log());
    expect(held.find(({ role }) => role === "chairman")?.email).toBe("ky@elsewhere.example");
    const page = await showSeatLog(world)(visitBy(admin));
    expect(String(page.body)).toContain("Nguyễn Văn Ký, ky@elsewhere.example");
  });

  it("is not undone by loading the file again that named the holder before", async () => {
    await seats.propose(admin, "chairman", heir);
    await seats.answer("chu-tich", "agreed");
    await world.registry.load(RegistryFile.parse({ ...invented, people: [], seasons: [] }));
    expect(await seats.holders("chairman")).toHaveLength(1);
    expect(await seats.holders("chairman")).not.toContain("chu-tich");
  });

  it("begins with the seats of a system that had no log", async () => {
    const { registry } = world;
    const table = dynamoWorkTable(product.tables.work);
    await table.write(
      [keys.seatLogEnd(), keys.seatEvent(1), keys.seatEvent(2)].map((remove) => ({ remove })),
    );
    const [own] = await registry.seatsOf("lan", "2022-10-10");
    await registry.handOver(
      { ...own!, until: "2022-10-09" },
      { ...own!, personId: "binh", from: "2022-10-10" },
      (await registry.person("binh"))!,
    );
    expect(await kinds()).toEqual(["begun", "passed"]);
    expect(
      seatsInLog(await world.seatChanges.log())
        .map(({ role }) => role)
        .toSorted(),
    ).toEqual(["administrator", "chairman", "council-chair", "desk"]);
  });

  it("is for those who hold a role that decides", async () => {
    await expect(showSeatLog(world)(visitBy(signedIn("hoa")))).rejects.toMatchObject({
      name: "Forbidden",
    });
  });
});
