// @module-tag premerge

import { describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { loadKeyCaller } from "#functions/api/keys/load-key-caller.ts";
import { warnOfExpiringKeys } from "#functions/jobs/reminders/warn-of-expiring-keys.ts";
import { createSweepSteps } from "#functions/jobs/sweep-steps.ts";
import { buildExport } from "#functions/personal-data/export.rules.ts";
import { loadDataSubject } from "#functions/personal-data/load-data-subject.ts";
import { assignRoles } from "#functions/registry/seats/assign-roles.ts";
import { endSeat } from "#functions/registry/seats/end-role/end-seat.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { maxApiKeys } from "#schemas/auth/api-key.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { vacateSeats, withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type ProgramFixture, programFixture } from "./program-fixture.ts";

const { person: hoa, seats } = signedInAs("hoa");
const actor = { kind: "system" } as const;

const openTable = () => dynamoWorkTable(localConfig.tables.work);
const setAddress = (deps: ProgramFixture, email: string) =>
  deps.importRegistryFile(RegistryFile.parse({ people: [{ ...hoa, email }] }));

/** Returns all warnings so far. */
async function warn(deps: ProgramFixture) {
  await warnOfExpiringKeys(deps, createSweepSteps());
  return deps.mails.filter(({ kind }) => kind === "api-key-expiring");
}

it("leads from the account's menu to the keys", async () => {
  const { html } = await (await programFixture()).askKeys("hoa");
  expect(/<nav id="menu".*?<\/nav>/su.exec(html)?.[0]).toContain('<a href="/api-keys">Khóa API</a>');
});

describe("making an API key", () => {
  it("shows the secret once, stores its hash, and queues an email in the same write", async () => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");

    expect(await loadKeyCaller(deps, secret)).toMatchObject({ person: hoa, seats, key: { maySubmit: true } });
    const stored = await deps.apiKeys.listByPerson("hoa");
    expect(stored).toMatchObject([{ id: deps.hasher(secret), expires: "2022-11-09T03:00:00.000Z" }]);
    expect(deps.mails).toMatchObject([{ kind: "api-key-made", to: { email: hoa.email } }]);
    // The fixture's mailer stores nothing, so this record is the key's own write.
    const queued = await dynamoMailRecords(openTable()).findMany(deps.mails.map(({ id }) => id));
    expect(queued).toMatchObject([{ state: "pending" }]);
    const page = await deps.askKeys("hoa");
    expect(page.text).toMatch(/Kế toán\s*Đọc và nộp hồ sơ; tạo ngày 10\/10\/2022, hết hạn ngày 09\/11\/2022\./u);
    expect(JSON.stringify([stored, queued, page.html])).not.toContain(secret.slice(7, 71));
  });

  it("makes one key for a double click, and shows it to neither a later repeat nor one after its revocation", async () => {
    const deps = await programFixture();
    const [first, second] = await Promise.all([1, 2].map(() => deps.makeKey("hoa", { salt: "s" })));
    expect([second, deps.mails.length]).toEqual([first, 1]);

    deps.setNow("2022-10-10T03:01:00.000Z");
    expect(await withoutWrites(deps, () => deps.makeKey("hoa", { salt: "s" }))).toBe("");
    await deps.askKeys("hoa", { revoke: deps.hasher(first!) });
    expect(await withoutWrites(deps, () => deps.makeKey("hoa", { salt: "s" }))).toBe("");
  });

  it.each([{ days: "90" }, { maySubmit: "" }])("does not pass a key off as one with %o", async (change) => {
    const deps = await programFixture();
    await deps.makeKey("hoa", { salt: "s" });
    const form = { name: "Kế toán", days: "30", maySubmit: "yes", salt: "s", ...change };
    expect((await withoutWrites(deps, () => deps.askKeys("hoa", form))).status).toBe(409);
  });

  it("needs the owner's passkey if she has one", async () => {
    const deps = await programFixture();
    const phone = anAuthenticator();
    await deps.passkeys.register({ personId: "hoa", name: "Điện thoại" }, phone.register("first"), "first");
    const page = await deps.askKeys("hoa");
    const salt = page.hidden("salt");
    const proof = phone.authenticate(/data-challenge="(\w+)"/u.exec(page.html)?.[1] ?? "");

    expect(await withoutWrites(deps, () => deps.makeKey("hoa", { salt }))).toBe("");
    expect(await withoutWrites(deps, () => deps.makeKey("hoa", { salt: "another form", proof }))).toBe("");
    expect(await loadKeyCaller(deps, await deps.makeKey("hoa", { salt, proof }))).toBeDefined();
  });

  it("stops at the limit until a key is revoked", async () => {
    const deps = await programFixture();
    const first = await deps.makeKey("hoa");
    for (let count = 1; count < maxApiKeys; count += 1) await deps.makeKey("hoa");

    const refused = await withoutWrites(deps, () => deps.askKeys("hoa", { name: "Thêm", days: "30" }));
    expect([refused.status, refused.text]).toEqual([409, expect.stringContaining("đã có 20 khóa")]);
    await deps.askKeys("hoa", { revoke: deps.hasher(first) });
    expect(await deps.makeKey("hoa")).not.toBe("");
  });

  it("gives the last place to one of two simultaneous forms", async () => {
    const deps = await programFixture();
    for (let count = 1; count < maxApiKeys; count += 1) await deps.makeKey("hoa");

    const pages = await Promise.all(["Một", "Hai"].map((name) => deps.askKeys("hoa", { name, days: "30" })));
    expect(pages.map(({ status }) => status)).toEqual(expect.arrayContaining([200, 409]));
    expect(await deps.apiKeys.listByPerson("hoa")).toHaveLength(maxApiKeys);
    expect(deps.mails).toHaveLength(maxApiKeys);
  });

  it("makes both keys of two simultaneous forms below the limit", async () => {
    const deps = await programFixture();
    await Promise.all(["Một", "Hai"].map((name) => deps.makeKey("hoa", { name })));
    expect(await deps.apiKeys.listByPerson("hoa")).toHaveLength(2);
  });

  it("lets only an officer's key submit", async () => {
    const deps = await programFixture();
    expect(await loadKeyCaller(deps, await deps.makeKey("desk"))).toMatchObject({ key: { maySubmit: false } });
  });
});

describe("an API key", () => {
  const endings: Record<string, (deps: ProgramFixture, id: string) => unknown> = {
    "it expires": (deps) => {
      deps.setNow("2022-11-09T03:00:00.000Z");
    },
    "it is revoked": (deps, id) => deps.askKeys("hoa", { revoke: id }),
    "its seat ends": (deps) => vacateSeats(deps, "officer"),
    "the address changes": (deps) => setAddress(deps, "moi@poko.example"),
    "the address changes and is changed back": async (deps) => {
      await setAddress(deps, "moi@poko.example");
      await setAddress(deps, hoa.email);
    },
    "the address is erased": (deps) => deps.personalData.erase({ email: hoa.email, person: hoa, unitIds: [], actor }),
    "the data is a restored copy": (deps) => deps.operation.update((status) => ({ ...status, isHeld: true })),
    "a copy is declared live": (deps) =>
      deps.operation.update((status) => ({ ...status, liveSince: deps.clock.now() })),
    "its row is altered": (_, id) =>
      openTable().write([{ at: keys.apiKey("hoa", id), set: { expires: "2030-01-01T00:00:00.000Z" } }]),
  };

  it.each(Object.entries(endings))("ends when %s", async (_, end) => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");
    expect(await loadKeyCaller(deps, secret)).toBeDefined();

    await end(deps, deps.hasher(secret));
    const { status, headers } = await deps.call(secret, "/drafts", {});
    expect([status, headers?.["www-authenticate"]]).toEqual([401, 'Bearer realm="suy-ton"']);
  });

  it("outlasts a change of the address's letter case", async () => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");
    await setAddress(deps, hoa.email.toUpperCase());
    expect(await loadKeyCaller(deps, secret)).toBeDefined();
  });

  it("causes one warning, a week before it expires", async () => {
    const deps = await programFixture();
    await deps.makeKey("hoa");
    await deps.makeKey("hoa", { name: "Kho", days: "90" });

    deps.setNow("2022-11-02T02:59:59.000Z");
    expect(await warn(deps)).toEqual([]);
    deps.setNow("2022-11-02T03:00:00.000Z");
    const [mail] = await warn(deps);
    expect(mail).toMatchObject({ to: { email: hoa.email }, subject: "Khóa API sắp hết hạn: Kế toán" });
    expect(mail?.text).toMatch(/tạo ngày 10\/10\/2022 hết hạn lúc 10:00.*09\/11\/2022.*\/api-keys/su);
    deps.setNow("2022-11-08T03:00:00.000Z");
    expect(await withoutWrites(deps, () => warn(deps))).toEqual([mail]);
  });

  it.each(Object.entries(endings))("causes no warning once %s", async (_, end) => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");
    deps.setNow("2022-11-03T03:00:00.000Z");

    await end(deps, deps.hasher(secret));
    expect(await warn(deps)).toEqual([]);
  });

  it("does not revive when its owner regains her seat", async () => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");
    await vacateSeats(deps, "officer");

    const laterTerm = { ...seats[0], from: "2022-10-10" };
    await deps.importRegistryFile(RegistryFile.parse({ roles: [laterTerm] }));
    expect(await deps.registry.listSeatsByPerson("hoa", "2022-10-10")).toEqual([laterTerm]);
    expect((await deps.call(secret, "/drafts", {})).status).toBe(401);
  });

  it("does not revive when a seat is given, ended and given again on one day, while a new key has that seat", async () => {
    const deps = await programFixture();
    await vacateSeats(deps, "officer");
    const change = { actor, reason: "Lộ khóa" };
    const secrets: string[] = [];

    for (const working of [[true], [false, true], [false, false, true]]) {
      await assignRoles(deps, { ...change, organisationId: "htx-po-ko", roles: ["officer"], next: hoa, givenBy: [] });
      secrets.push(await deps.makeKey("hoa"));
      const callers = await Promise.all(secrets.map((secret) => loadKeyCaller(deps, secret)));
      expect(callers.map((caller) => caller !== undefined)).toEqual(working);

      await endSeat(deps, {
        ...change,
        holding: { person: hoa, role: callers.at(-1)!.seats[0]! },
        until: "2022-10-09",
      });
    }
  });

  it("is listed in its owner's personal data, without its hash", async () => {
    const deps = await programFixture();
    await deps.makeKey("hoa");
    const subject = await loadDataSubject(deps, { person: "hoa" }, signedInAs("admin"));
    expect(buildExport(subject, "vi").apiKeys).toEqual([
      { program: "Kế toán", at: "2022-10-10T03:00:00.000Z", until: "2022-11-09T03:00:00.000Z" },
    ]);
  });

  it("survives a new name and somebody else's revocation, and gains no later seat", async () => {
    const deps = await programFixture();
    const secret = await deps.makeKey("hoa");

    const roles = [{ ...seats[0], organisationId: "htx-khac" }];
    await deps.importRegistryFile(RegistryFile.parse({ people: [{ ...hoa, name: "Y Hoa Mới" }], roles }));
    await deps.askKeys("khac", { revoke: deps.hasher(secret) });
    expect((await loadKeyCaller(deps, secret))?.seats).toEqual(seats);
  });
});
