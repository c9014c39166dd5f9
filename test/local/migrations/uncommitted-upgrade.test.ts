// @module-tag premerge

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { tourActors } from "#infra/scenarios/demo/demo-users.ts";
import { draftNomination, uploadFiles, waitForFileChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { aPicture } from "#test/support/a-picture.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";
import { setTableMarker } from "./table-marker.ts";

const officer = tourActors.submit;
const photo = {
  slot: "minutes",
  fileName: "bien-ban.png",
  mediaType: "image/png",
  bytes: aPicture(900, 1200, (x, y) => [x % 256, y % 256, 0, 255]),
};

let folder: Awaited<ReturnType<typeof unpackOldFolder>>;
let host: Host;
let draftId: string;

const deploy = (action: "commit" | "roll-back" | "update", id: string) =>
  host.invoke("MigrateData", {
    version: "1.0.0",
    firstUpgrade: false,
    previousFormat: currentDataFormat - 1,
    deployment: { action, id },
  });
const listDraftRows = () => readRows(folder.data).filter(({ PK }) => PK === `NOMINATION#${draftId}`);
const postReason = (headers = {}) =>
  fetch(`${host.url}/desk/nominations/${draftId}/freeze`, {
    method: "POST",
    headers,
    body: new URLSearchParams({ reason: "Có đơn phản ánh về số liệu doanh thu của hợp tác xã" }),
  });

// The functions that served the officer here stand for the previous release. The others start after the update.
beforeAll(async () => {
  folder = await unpackOldFolder("format-23-open-vote");
  host = await startHost({ dataDir: folder.data, port: 0, env: {} });
  const texts = { achievements: "Doanh thu tăng 20%.", earlierAwards: "Không" };
  const nomination = { name: "photo", officer, season: "bang-khen-2022", award: "MERIT_CHAIR", files: [] };
  draftId = await draftNomination(host.url, { ...nomination, ...texts });
  await (await signedInBrowser(host.url, officer)).open(`/nominations/${draftId}/files`);

  await setTableMarker(host, currentDataFormat - 1);
  await deploy("update", "first");
});
afterAll(async () => {
  closeBrowsers();
  await host.close();
  await folder[Symbol.asyncDispose]();
});

describe("an upgrade that is not committed, in order", { shuffle: false }, () => {
  it("answers a form with 503, says why, and gives its text back", async () => {
    const response = await postReason();
    expect(response.status).toBe(503);
    expect(await response.text()).toMatch(/Hệ thống đang nâng cấp.+Có đơn phản ánh/su);
  });

  it("tells a program to repeat its request", async () => {
    const response = await postReason({ accept: "application/json" });
    expect(await response.json()).toMatchObject({ status: 503, title: "unavailable" });
  });

  it("leaves out a scheduled run, but refuses the operator's", async () => {
    expect(await host.invoke("SealRecords", { "detail-type": "Scheduled Event" })).toBeNull();
    await expect(host.invoke("SealRecords", {})).rejects.toThrow("has not yet committed");
  });

  it("stores nothing of a photo before it rolls back, and the dossier gets the photo later", async () => {
    const before = listDraftRows();
    await uploadFiles(host.url, draftId, officer, [photo]);
    await expect
      .poll(() => readFileSync(join(folder.data, "logs/functions.jsonl"), "utf8"))
      .toMatch(/CheckFile.+Unavailable/u);
    await deploy("roll-back", "first");
    expect(listDraftRows()).toEqual(before);

    await deploy("update", "second");
    await deploy("commit", "second");
    await waitForFileChecks(host.url, draftId, officer, [photo]);
    expect(listDraftRows()).toContainEqual(expect.objectContaining({ name: photo.fileName, state: "accepted" }));
  });
});
