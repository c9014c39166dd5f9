// @module-tag long

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { readRows, runCommand, unpackOldFolder } from "#test/local/migrations/old-folder.ts";
import { aCertificate, anRsaKey, certificatesToPem, privateKeyToPem } from "#test/support/a-certificate.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { draftCorrection } from "./draft-correction.ts";

/** Opens data of 31 October 2022, whose decision 01 is a sample. */
async function openSystem() {
  const folder = await unpackOldFolder("format-1-played");
  const first = readRows(folder.data).find((row) => row.PK.startsWith("DECISION#") && row["number"] === 1)!;
  let host: Host | undefined;
  onTestFinished(async () => {
    await host?.close();
    await folder[Symbol.asyncDispose]();
  });
  return {
    data: folder.data,
    firstPath: `/decisions/${String(first["id"])}`,
    restart: async (env = {}) => {
      await host?.close();
      closeBrowsers();
      return (host = await startHost({ dataDir: folder.data, port: 0, env }));
    },
    newSeal: (to: string) => {
      const path = join(folder.path, to);
      const root = aCertificate({ name: `Root ${to}`, authority: true });
      const own = aCertificate({ name: "Liên minh", by: root, key: anRsaKey(), to });
      mkdirSync(path);
      writeFileSync(join(path, "certificate.pem"), certificatesToPem(own.der, root.der));
      writeFileSync(join(path, "key.pem"), privateKeyToPem(own.privateKey));
      writeFileSync(join(path, "seal.png"), aSealPicture());
      return { SEAL_DIR: path };
    },
  };
}

const lookUp = async ({ url }: Host, number: number): Promise<unknown> =>
  (await fetch(`${url}/verify/${number}/2022`, { headers: { accept: "application/json" } })).json();

it("decisions outlast a new key and root, and an expired certificate holds only the signing", async () => {
  const system = await openSystem();
  await system.restart();
  const expiring = system.newSeal("2022-11-20");
  let host = await system.restart(expiring);
  const correct = async (name: string) => {
    const path = await draftCorrection(host.url, demoUsers.desk, system.firstPath, name);
    await host.settled();
    await signByMail(host.url, demoUsers.chairman, name);
    await host.settled();
    return (await signedInBrowser(host.url, demoUsers.desk)).open(path);
  };
  const warnings = async () =>
    (await fetchEmailsTo(host.url, demoUsers.administrator))
      .map(({ subject }) => subject)
      .filter((subject) => subject.includes("Chứng thư"));
  const home = async () => (await (await signedInBrowser(host.url, demoUsers.administrator)).open("/")).text;

  const second = Number(/số (\d+)/u.exec((await correct("HTX Tên Thứ Hai")).title)?.[1]);
  await host.invoke("WatchOperation", { outages: [] });
  expect(await warnings()).toEqual(["Chứng thư số ký quyết định hết hạn ngày 20/11/2022"]);
  expect(await home()).toContain("Gia hạn chứng thư số");

  await host.clock.advance(21 * 86_400_000, { isIdle: true });
  const readHealth = async (): Promise<unknown> => (await fetch(`${host.url}/healthz`)).json();
  expect(await readHealth()).toMatchObject({ status: "certificate-expired" });
  host = await system.restart(expiring);
  expect((await correct("HTX Tên Thứ Ba")).text).toContain("đã hết hạn ngày 20/11/2022");
  expect((await fetch(`${host.url}/verify/${second + 1}/2022`)).status).toBe(404);

  host = await system.restart(system.newSeal("2030-01-01"));
  await host.invoke("SweepDeadlines", {});
  await host.settled();
  expect(await home()).not.toContain("Gia hạn chứng thư số");
  expect(await readHealth()).toEqual({ status: "ok" });
  for (const number of [1, second, second + 1]) {
    expect(await lookUp(host, number)).toMatchObject({ proof: "confirmed", mock: number === 1 });
    expect(await host.invoke("VerifyRecord", { asked: `${number}/2022` })).toMatchObject({
      outcome: "fits",
    });
  }
  const visitor = createBrowser(host.url);
  const { links } = await visitor.open("/verify/1/2022");
  const unit = await visitor.open(links.findLast(({ href }) => href.includes("/units/"))!.href);
  expect(unit.text).toContain("Quyết định MẪU");
  const pdf = await visitor.download(`/verify/${second}/2022/decision.pdf`);
  expect(Buffer.from(pdf).toString("latin1", 0, 5)).toBe("%PDF-");
});

it("a key that was replaced before the upgrade counts only once the operator accepts it", async () => {
  const system = await openSystem();
  const host = await system.restart(system.newSeal("2030-01-01"));
  await host.invoke("SealRecords", {});
  const listed = await runCommand(system.data, "keys");
  expect(listed).toMatchObject({ status: 1, stdout: expect.stringContaining("1/2022") as string });
  expect(await runCommand(system.data, "keys", "accept", "0".repeat(64))).toMatchObject({
    status: 2,
  });
  expect(await lookUp(host, 1)).toMatchObject({ proof: "altered" });

  const fingerprint = /Unknown key (\w{64})/u.exec(listed.stdout)![1]!;
  expect(await runCommand(system.data, "keys", "accept", fingerprint)).toMatchObject({ status: 0 });
  expect(await lookUp(host, 1)).toMatchObject({ proof: "confirmed", mock: true });
});
