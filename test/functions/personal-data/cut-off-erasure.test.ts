// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import * as z from "zod";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoPersonalData } from "#functions/adapters/dynamodb/personal-data/dynamo-personal-data.ts";
import { buildObjectionWrite } from "#functions/adapters/dynamodb/publications.ts";
import { dynamoWorkTable, type WorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { answerDataRequest } from "#functions/personal-data/answer-data-request.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { objectionAnswerMailId } from "#schemas/nominations/objection.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { cutOff } from "#test/support/cut-off.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

const { person, seats } = signedInAs("lan");
let deps: StoredFixture;
let table: WorkTable;

beforeEach(async () => {
  deps = await storedFixture();
  table = dynamoWorkTable(localConfig.tables.work);
  await deps.importRegistryFile(RegistryFile.parse({ roles: seats.map((seat) => ({ ...seat, until: "2022-06-30" })) }));
  await deps.passkeys.register({ personId: "lan", name: "Điện thoại" }, anAuthenticator().register("made"), "made");
});
afterEach(() => deps.close());

const erase = (using: StoredFixture, key: Record<string, string> = { person: "lan" }) =>
  answerDataRequest(
    using,
    aSignedInRequest(signedInAs("admin"), {
      method: "POST",
      form: new URLSearchParams({ ...key, step: "erase", consent: "yes" }),
    }),
  );

/** Makes every write of the erasure fail after the first `count`. */
function dyingAfterWrites(count: number): StoredFixture {
  let written = 0;
  const write: WorkTable["write"] = (writes) => {
    written += 1;
    return written > count ? Promise.reject(new Error("died")) : table.write(writes);
  };
  return { ...deps, personalData: dynamoPersonalData({ ...table, write }, deps.clock) };
}

async function readTable(): Promise<string> {
  const pages = await Array.fromAsync(scanFromStart().pages(z.looseObject({}), { PK: "" }));
  return canonicalJson(pages);
}

const aMail = (id: string, to: Mail["to"]): Mail => ({
  id,
  kind: "reminder",
  subject: "-",
  about: [],
  to,
  text: "-",
  html: "-",
});

it("changes nothing if it dies before its first write", async () => {
  const before = await readTable();
  await expect(erase(dyingAfterWrites(0))).rejects.toThrow("died");
  expect(await readTable()).toBe(before);
});

it("erases the address, its copies and the passkeys with its first write", async () => {
  await deps.webSessions.start(person);
  await deps.webSessions.start(person);
  await cutOff(dyingAfterWrites(1), "personalData.erase", (dying) => erase(dying));
  expect(await readTable()).not.toContain(person.email);
  expect(await deps.passkeys.listByPerson("lan")).toEqual([]);
});

it("erases an objector's objections and their unsent answers with its first write", async () => {
  const [name, email, at] = ["Lê Dân", "dan@thon1.example", deps.clock.now()];
  const objection = { nominationId: anId("n", 1), name, email, text: "Còn nợ lương.", nominee: "HTX Pô Kô", at };
  const objections = [1, 2].map((number) => ({ ...objection, number, answeredAt: at }));
  const answers = objections.map((one) => aMail(objectionAnswerMailId(one), { personId: "objector", name, email }));
  await table.write([...objections.map((one) => buildObjectionWrite(one)), ...buildOutboxWrites(answers, at)]);

  expect((await erase(dyingAfterWrites(1), { email })).status).toBe(303);
  expect(await readTable()).not.toMatch(/dan@thon1|Lê Dân/u);
  expect(await table.get(MailRecord, keys.mail(answers[0]!.id))).toMatchObject({ state: "dropped" });
});

it("leaves the unsent answer to another objector of the mailbox", async () => {
  const [email, at] = ["dan@thon1.example", deps.clock.now()];
  const objection = { nominationId: anId("n", 1), email, text: "Còn nợ lương.", nominee: "HTX Pô Kô", at };
  const objections = ["Lê Dân", "Y Bình"].map((name, index) => ({
    ...objection,
    name,
    number: index + 1,
    answeredAt: at,
  }));
  const answers = objections.map((one) =>
    aMail(objectionAnswerMailId(one), { personId: "objector", name: one.name, email }),
  );
  await table.write([...objections.map((one) => buildObjectionWrite(one)), ...buildOutboxWrites(answers, at)]);

  await erase(deps, { email, objector: "Lê Dân" });
  const records = await Promise.all(answers.map(({ id }) => table.get(MailRecord, keys.mail(id))));
  expect(records).toMatchObject([{ state: "dropped" }, { state: "pending" }]);
});

it("keeps the person until last if the copies exceed a transaction, so that another press finishes", async () => {
  for (let count = 0; count < 110; count += 1) await deps.webSessions.start(person);
  await expect(erase(dyingAfterWrites(1))).rejects.toThrow("died");
  expect(await deps.registry.findPersonByEmail(person.email)).toMatchObject({ id: "lan" });
  expect(await deps.passkeys.listByPerson("lan")).toHaveLength(1);

  expect((await erase(deps)).status).toBe(303);
  expect(await readTable()).not.toContain(person.email);
});
