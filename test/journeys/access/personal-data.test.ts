// @module-tag long

import { GetObjectCommand, paginateListObjectsV2, S3Client } from "@aws-sdk/client-s3";
import { afterAll, beforeAll, expect, it } from "vitest";
import { localConfig } from "#infra/local/host/local-config.ts";
import { type Form, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { createDemoContext, demoYearStartMs, playDemoYear } from "#infra/scenarios/demo/play-year.ts";
import { loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { findKind } from "#test/functions/personal-data/read-inventory.ts";
import { operatorClientConfig, type SeasonHost, startSeasonHost } from "../support/season-host.ts";

const path = "/registry/personal-data";
const leavers = [
  demoUsers.reviewerIn["Gia Lai"],
  demoUsers.voters["Gia Lai"],
  demoUsers.council[1]!,
  demoUsers.chairman,
];

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost({ clockStart: demoYearStartMs });
  await playDemoYear(createDemoContext(host));
  await host.settled();
});
afterAll(() => host[Symbol.asyncDispose]());

async function readEverything(): Promise<Map<string, string>> {
  const rows = [...(await host.items("work")), ...(await host.items("ballots"))];
  const stored = new Map(rows.map((row) => [`${row.PK}/${row.SK}`, JSON.stringify(row)]));
  const client = new S3Client({ ...operatorClientConfig(host, "s3"), forcePathStyle: true });
  for (const Bucket of Object.values(localConfig.buckets)) {
    for await (const { Contents = [] } of paginateListObjectsV2({ client }, { Bucket })) {
      for (const { Key = "" } of Contents) {
        const { Body } = await client.send(new GetObjectCommand({ Bucket, Key }));
        stored.set(Key, (await Body?.transformToString("latin1")) ?? "");
      }
    }
  }
  client.destroy();
  return stored;
}

const hasField = (name: string) => (form: Form) => form.fields.has(name);

/** The records that archives or verification need. */
const keptWithAddresses =
  /^(SEAT-LOG\/|SESSION#|DECISION#|BOX#|NOMINATION#.*\/(NOMINATION|EVENT#|STAGE#|FILE#|DOSSIER#))/u;

it("leaves an erased address only in kept records, which still verify", async () => {
  const before = await host.items("work");
  const people = before.filter(({ SK, email }) => SK === "PERSON" && leavers.includes(String(email)));
  expect(people).toHaveLength(leavers.length);
  const until = new Date(host.clock.now() + 86_400_000).toISOString().slice(0, 10);
  const roles = before
    .filter(({ PK, personId }) => PK.startsWith("SEAT#") && people.some(({ id }) => id === personId))
    .map(({ role, organisationId, personId, from }) => ({
      role,
      organisationId,
      personId,
      from,
      until,
    }));
  await host.invoke("LoadRegistry", { roles });
  await host.advanceTime(3 * 86_400_000);
  const formerSession = await signedInBrowser(host.url, leavers[0]!);
  const admin = await signedInBrowser(host.url, "quantri@lmhtxvn.example");

  for (const who of leavers) {
    await host.settled();
    const shown = await admin.send(await admin.open(path), hasField("who"), { who });
    expect(shown.text).toContain("Những gì không xóa được");
    const erase = () => admin.send(shown, hasField("step"), { consent: "yes" });
    for (const page of await Promise.all([erase(), erase()])) expect(page.text).toContain("Đã xóa dữ liệu liên hệ");
  }
  await loadDemoRegistry(host);
  await host.advanceTime(86_400_000);

  const stored = await readEverything();
  expect([...stored.keys()].filter((key) => !findKind(key))).toEqual([]);
  const holders = [...stored].filter(([, text]) => leavers.some((email) => text.includes(email)));
  expect(holders.length).toBeGreaterThan(0);
  expect(holders.filter(([key]) => !keptWithAddresses.test(key))).toEqual([]);
  expect([...stored.values()].filter((text) => text.includes('"kind":"erased"'))).toHaveLength(leavers.length);
  expect((await formerSession.open("/passkeys")).url).toContain("/sign-in");
  expect((await fetchEmailsTo(host.url, "")).filter((mail) => JSON.stringify(mail).includes("erased.invalid"))).toEqual(
    [],
  );

  const ids = [...stored.keys()].flatMap(
    (key) => /^(?:SESSION|DECISION)#([^/]+)\/(?:SESSION|DECISION)$/u.exec(key)?.[1] ?? [],
  );
  expect(ids.length).toBeGreaterThan(2);
  for (const asked of [...ids, "seats"])
    expect(await host.invoke("VerifyRecord", { asked }), asked).toMatchObject({ outcome: "fits" });
});
