import { readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { openMailFiles } from "#infra/local/emulators/mail/mail-files.ts";

it("reads an email while its bounce is being recorded", async ({ onTestFinished }) => {
  const folder = await mkdtemp(join(tmpdir(), "suy-ton-mail-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const files = await openMailFiles(folder);
  const mail = { id: "a1", at: 1, bounceSuffix: ".bouncing" } as const;
  await files.save(mail, Buffer.from("Xin chào"));
  const marking = files.markBounceReported(mail);
  // The event loop stays blocked until the file has moved, so the store cannot have learned of it.
  while (!readdirSync(folder).some((name) => name.endsWith(".bounced.eml")));
  expect(String(await files.readContent(mail))).toBe("Xin chào");
  await marking;
});
