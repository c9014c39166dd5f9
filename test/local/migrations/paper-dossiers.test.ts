// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { postForm } from "#infra/scenarios/demo/steps/province.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { createSampleScan, sendAsScan } from "#infra/scenarios/demo/steps/submission.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";

const [first, second] = [demoUsers.reviewerIn["Đắk Lắk"], "tham-dinh-2@lmhtx-dak-lak.example"];
let folder: Awaited<ReturnType<typeof unpackOldFolder>>;
let host: Host;
beforeAll(async () => {
  folder = await unpackOldFolder("format-11-open-vote");
  host = await startHost({ dataDir: folder.data, port: 0, env: {} });
});
afterAll(async () => {
  closeBrowsers();
  await host.close();
  await folder[Symbol.asyncDispose]();
});

const readDossier = (id: string) =>
  readRows(folder.data).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION");

/** The other reviewer appraises the dossier, and proposes it alone. */
async function expectToBeProposed(id: string, nominee: string, reviewer: string, number: string) {
  await reviewByMail(host.url, reviewer, nominee, { answer: "approve" });
  await host.settled();
  const sender = await signedInBrowser(host.url, reviewer);
  const { allianceId, seasonId } = readDossier(id) as Record<string, string>;
  const path = `/submissions?alliance=${allianceId}&season=${seasonId}&kind=proposal`;
  await sendAsScan(sender, await postForm(sender, path, "signer", { number, signer: "Lâm Văn Ký", listed: id }));
  await host.settled();
  expect(readDossier(id)).toMatchObject({ state: "closed", ending: "proposed" });
  expect(await host.invoke("VerifyRecord", { asked: id })).toMatchObject({ outcome: "fits" });
}

it("finishes a paper dossier that format 11 returned to its writer", async () => {
  const id = "n-a8hv74fzm73x4o9s";
  await uploadAndWaitForChecks(host.url, id, first, [
    { slot: "minutes", ...(await createSampleScan("Biên bản đã ký")) },
  ]);
  await submitNomination(host.url, id, first, "again");
  await expectToBeProposed(id, "H Bia Niê", second, "71");
});

it("finishes a paper draft that was taken over in format 11", async () => {
  const id = "n-x79x0ddzkkd0nq1i";
  await submitNomination(host.url, id, second);
  await expectToBeProposed(id, "Y Khoa Êban", first, "72");
});
