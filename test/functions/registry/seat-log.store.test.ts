// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { seatsInLog } from "#schemas/rules/registry/seat-log.rules.ts";
import { findChainBreak } from "#schemas/values/audit-chain.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "./seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
let seats: ReturnType<typeof seatChangeDriver>;

const admin = signedInAs("admin");
const successorForm = {
  from: "chu-tich",
  name: "Người mới",
  email: "moi@vca.example",
  signsAs: "own",
};
const loggedKinds = async () => (await deps.seatChanges.listEvents()).map(({ kind }) => kind);

beforeEach(async () => {
  deps = await storedFixture();
  seats = seatChangeDriver(deps);
});
afterEach(() => deps.close());

describe("the seat log", () => {
  it("hash-chains every change and lists the decision-makers", async () => {
    await seats.propose(admin, "chairman", successorForm);
    await seats.answer("chu-tich", "agreed");
    const log = await deps.seatChanges.listEvents();
    expect(log.map(({ kind }) => kind)).toEqual(["begun", "loaded", "proposed", "passed"]);
    expect(findChainBreak(log, deps.hasher)).toBeUndefined();
    expect(await deps.seatChanges.getLogHead()).toEqual({
      version: 4,
      chainHead: log.at(-1)?.hash,
    });
    const [now] = seatsInLog(log).filter(({ role, until }) => role === "chairman" && until === undefined);
    expect(now).toMatchObject({ email: successorForm.email, from: "2022-10-10" });
    const forged = log.map((event) =>
      event.kind === "passed" ? { ...event, facts: { ...event.facts, toName: "Ai khác" } } : event,
    );
    expect(findChainBreak(forged, deps.hasher)).toBe(4);
  });

  it("logs a registry file once, and again when it changes an address", async () => {
    await deps.importRegistryFile(sampleRegistry);
    expect(await loggedKinds()).toEqual(["begun", "loaded"]);
    await deps.importRegistryFile(
      RegistryFile.parse({
        people: [{ id: "chu-tich", name: "Nguyễn Văn Ký", email: "ky@elsewhere.example" }],
      }),
    );
    expect(await loggedKinds()).toEqual(["begun", "loaded", "loaded"]);
    const held = seatsInLog(await deps.seatChanges.listEvents());
    expect(held.find(({ role }) => role === "chairman")?.email).toBe("ky@elsewhere.example");
    const page = await showSeatLog(deps, aSignedInRequest(admin));
    expect(String(page.body)).toContain("Nguyễn Văn Ký, ky@elsewhere.example");
  });

  it("keeps a handover when a file naming the former holder is reloaded", async () => {
    await seats.propose(admin, "chairman", successorForm);
    await seats.answer("chu-tich", "agreed");
    await deps.importRegistryFile(RegistryFile.parse({ ...sampleRegistry, people: [], seasons: [] }));
    expect(await seats.holders("chairman")).toHaveLength(1);
    expect(await seats.holders("chairman")).not.toContain("chu-tich");
  });

  it("starts from the current seats in a system that had no log", async () => {
    const { registry } = deps;
    const table = dynamoWorkTable(localConfig.tables.work);
    await table.write([keys.seatLogHead(), keys.seatEvent(1), keys.seatEvent(2)].map((remove) => ({ remove })));
    const [own] = await registry.listSeatsByPerson("lan", "2022-10-10");
    await registry.handOverSeat(
      { ...own!, until: "2022-10-09" },
      { ...own!, personId: "binh", from: "2022-10-10" },
      (await registry.findPerson("binh"))!,
    );
    expect(await loggedKinds()).toEqual(["begun", "passed"]);
    expect(
      seatsInLog(await deps.seatChanges.listEvents())
        .map(({ role }) => role)
        .toSorted(),
    ).toEqual(["administrator", "chairman", "council-chair", "desk"]);
  });
});
