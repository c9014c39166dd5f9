import { expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { inspectAndStoreUpload } from "#functions/nominations/documents/inspect-upload.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { uploadInboxInMemory } from "#test/support/upload-inbox.ts";

it.each([
  ["bien-ban.pdf", "cut off", "damaged"],
  ["BIEN-BAN.PDF", "<!DOCTYPE html><title>Sign in</title>", "type-mismatch"],
  ["bien-ban.txt", "xin chào", "unknown-type"],
])("refuses %s, which S3 has stored without a media type, for the true reason", async (name, content, reason) => {
  const uploaded = { name, bytes: Buffer.from(content), declaredType: "binary/octet-stream" };
  const deps = { files: filesInMemory(), inspector: inspectFile, uploadInbox: uploadInboxInMemory() };
  expect(await inspectAndStoreUpload(deps, "n-1", "f-1", uploaded)).toMatchObject({ state: "refused", reason });
});
