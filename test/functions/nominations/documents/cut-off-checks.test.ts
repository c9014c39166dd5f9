// @module-tag premerge

import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { dynamoDroppedUploads } from "#functions/adapters/dynamodb/nominations/dynamo-dropped-uploads.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { checkFile } from "#functions/nominations/documents/check-file.handler.ts";
import { countingTries } from "#functions/nominations/documents/pending/count-tries.ts";
import type { FileInspector } from "#functions/ports/files.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { deriveFileId } from "#schemas/files/upload-key.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { uploadInboxInMemory } from "#test/support/upload-inbox.ts";
import { makePdf } from "../../adapters/inspection/make-pdf.ts";

const draft = aDraft();
const event = { bucket: "uploads", key: `incoming/${draft.id}/minutes/${anId("f", 1)}`, versionId: "v1" };

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
  await deps.nominations.save({ after: draft, events: [] });
});
afterEach(() => deps.close());

const tries = () => dynamoDroppedUploads(dynamoWorkTable(localConfig.tables.work), deps.clock);
const countCutOff = () => tries().countCutOffTries(deriveFileId(deps.hasher, event));

function check(inspector: FileInspector) {
  const files = filesInMemory();
  files.uploads.set(`${event.key} v1`, { bytes: makePdf(), name: "bien-ban.pdf" });
  return checkFile({ ...deps, files, inspector, uploadInbox: { ...uploadInboxInMemory(), ...tries() } }, event);
}

it("refuses a file unopened after three checks that never ended, and asks its sender to send it again", async () => {
  await tries().saveCutOffTries(deriveFileId(deps.hasher, event), 3);
  const inspector = vi.fn(inspectFile);
  expect(await check(inspector)).toEqual({ outcome: "refused" });
  expect(inspector).not.toHaveBeenCalled();
  expect(await deps.nominations.listFiles(draft.id)).toMatchObject([{ name: "bien-ban.pdf", reason: "interrupted" }]);
});

it("counts a try before the file is opened, and makes the third", async () => {
  await tries().saveCutOffTries(deriveFileId(deps.hasher, event), 2);
  let counted = 0;
  const result = await check(async (file) => {
    counted = await countCutOff();
    return inspectFile(file);
  });
  expect([counted, result.outcome]).toEqual([3, "accepted"]);
});

it("does not count a try that ended with an error", async () => {
  for (let round = 0; round < 4; round += 1)
    await expect(check(() => Promise.reject(new Error("Unavailable")))).rejects.toThrow("Unavailable");
  expect(await check(inspectFile)).toEqual({ outcome: "accepted" });
  expect(await countCutOff()).toBe(0);
});

it("repeats the checks that one death cut off one at a time, and counts only the running one", async () => {
  const uploadInbox = uploadInboxInMemory();
  const ids = [anId("f", 1), anId("f", 2)];
  for (const id of ids) await uploadInbox.saveCutOffTries(id, 1);

  const readCounts = async () => {
    await setImmediate();
    return Promise.all(ids.map(uploadInbox.countCutOffTries));
  };
  expect(await Promise.all(ids.map((id) => countingTries({ uploadInbox }, id, readCounts)))).toEqual([
    [2, 1],
    [1, 2],
  ]);
});
