// @module-tag premerge

import { mkdtemp, readdir, readFile, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SendEmailCommand, type SESv2Client } from "@aws-sdk/client-sesv2";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createAccess } from "#infra/local/access.ts";
import { startMail } from "#infra/local/emulators/mail/start-mail.ts";
import { createVirtualClock, type VirtualClock } from "#infra/local/host/clock.ts";
import { aFunction } from "#test/support/embedded-tables.ts";
import { sendAsProduct, createSesClient } from "./embedded-mail.ts";

const access = createAccess("a secret", {
  Mailer: aFunction({ mail: true }),
  Reader: aFunction({ table: ["GetItem"] }),
});

let folder: string;
let clock: VirtualClock;
let mail: Awaited<ReturnType<typeof startMail>>;
let ses: SESv2Client;

const start = async () => {
  mail = await startMail({ folder, clock, access });
  ses = createSesClient(mail.url, access.credentialsFor("Mailer"));
};
const stop = async () => {
  ses.destroy();
  await mail.close();
};
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "mail-"));
  clock = createVirtualClock(Date.parse("2030-10-12T01:00:00Z") - Date.now());
  await start();
});
afterEach(async () => {
  await stop();
  clock.stop();
  await rm(folder, { recursive: true });
});

const simple = {
  Subject: { Data: "Hạn chót 16/10" },
  Body: { Text: { Data: "Chữ thuần" }, Html: { Data: "<p>Có định dạng</p>" } },
};
const rawOf = (text: string) => ({ Raw: { Data: Buffer.from(text.replaceAll("\n", "\r\n")) } });
const aMail = (overrides: object = {}) =>
  new SendEmailCommand({
    FromEmailAddress: "suy-ton@vca.example",
    Destination: { ToAddresses: ["hoa@kontum.example"] },
    Content: { Simple: simple },
    ...overrides,
  });

describe("the embedded SES", () => {
  it("stores every part of an email with the virtual clock's time", async () => {
    await sendAsProduct(ses, "Y Hoa <hoa@kontum.example>", "m-1");
    const [stored, ...more] = await mail.list();
    expect(more).toEqual([]);
    expect(stored).toMatchObject({
      to: "hoa@kontum.example",
      subject: "Cần ý kiến trước 16/10: m-1",
      text: "Kính gửi bà Y Hoa,\n\nMở http://localhost:3000/links/abc?x=1.",
    });
    expect(stored!.html).toContain('<a href="http://localhost:3000/links/abc">mở hồ sơ</a>');
    expect(stored!.at).toMatch(/^2030-10-12T01:00:/);
    expect(await mail.find(stored!.id)).toEqual(stored);
  });

  it("builds a message from simple content and delivers to Bcc recipients without listing them", async () => {
    const Destination = {
      ToAddresses: ["hoa@kontum.example"],
      CcAddresses: ["lan@vca.example"],
      BccAddresses: ["kin@vca.example"],
    };
    await ses.send(aMail({ Destination }));
    const [stored] = await mail.list();
    expect(stored).toMatchObject({
      to: "hoa@kontum.example, lan@vca.example, kin@vca.example",
      subject: "Hạn chót 16/10",
      text: "Chữ thuần",
    });
    const [file = ""] = await readdir(folder);
    const [, message = ""] = (await readFile(join(folder, file), "utf8")).split(/\r\n(?=From:)/);
    expect(message).toContain("Cc: lan@vca.example");
    expect(message).not.toContain("kin@vca.example");
  });

  it("lists newest first, with a limit or a recipient filter", async () => {
    for (const name of ["an", "ba", "an", "tu"]) {
      await ses.send(aMail({ Destination: { ToAddresses: [`${name}@x.example`] } }));
      await clock.advance(1_000);
    }
    const names = async (filter = {}) => (await mail.list(filter)).map(({ to }) => to.replace("@x.example", ""));
    expect(await names()).toEqual(["tu", "an", "ba", "an"]);
    expect(await names({ limit: 2 })).toEqual(["tu", "an"]);
    expect(await names({ to: "AN@x.example" })).toEqual(["an", "an"]);
    expect(mail.size()).toBe(4);
  });

  it("paginates by cursor, unaffected by new emails", async () => {
    const send = (name: string) => ses.send(aMail({ Destination: { ToAddresses: [`${name}@x.example`] } }));
    for (const name of ["an", "ba", "an", "tu"]) await send(name);
    const first = await mail.list({ limit: 2 });
    const [newer, older] = await mail.list({ to: "an@x.example" });
    await send("an");
    const next = await mail.list({ before: first[1]!.id, limit: 1 });
    expect([...first, ...next].map(({ to }) => to.slice(0, 2))).toEqual(["tu", "an", "ba"]);
    expect(await mail.list({ to: "an@x.example", before: newer!.id })).toEqual([older]);
  });

  it("delivers a repeated request again, as SES does", async () => {
    const ids = await Promise.all([1, 2].map(() => sendAsProduct(ses, "hoa@kontum.example", "m-1")));
    expect(new Set(ids).size).toBe(2);
    expect((await mail.list()).map(({ mailId }) => mailId)).toEqual(["m-1", "m-1"]);
  });

  it("ignores a partly written email", async () => {
    await sendAsProduct(ses, "hoa@kontum.example", "m-1");
    const [stored = ""] = await readdir(folder);
    await stop();
    await rename(join(folder, stored), join(folder, `${stored}.draft`));
    await start();
    expect(await mail.list()).toEqual([]);
    await sendAsProduct(ses, "hoa@kontum.example", "m-1");
    expect(await mail.list()).toHaveLength(1);
  });

  it("denies a function without the mail grant", async () => {
    const reader = createSesClient(mail.url, access.credentialsFor("Reader"));
    await expect(reader.send(aMail())).rejects.toMatchObject({
      name: "AccessDeniedException",
      $metadata: { httpStatusCode: 403 },
    });
    reader.destroy();
    expect(await mail.list()).toEqual([]);
  });

  it.each([
    ["a sender that is no address", { FromEmailAddress: "Suy Ton" }],
    ["a sender with letters that are not encoded", { FromEmailAddress: "Tôn <a@vca.example>" }],
    ["two senders", { FromEmailAddress: "a@vca.example, b@vca.example" }],
    ["a sender with a line break", { FromEmailAddress: "a@vca.example\r\nBcc: all@vca.example" }],
    ["no recipient", { Destination: { ToAddresses: [] } }],
    ["a recipient with a line break", { Destination: { ToAddresses: ["a@vca.example\r\nBcc: all@vca.example"] } }],
    ["a recipient with a bare line feed", { Destination: { ToAddresses: ["Y\nHoa <a@vca.example>"] } }],
    ["a recipient that is no address", { Destination: { BccAddresses: ["hoa"] } }],
    [
      "more recipients than SES takes",
      { Destination: { ToAddresses: Array.from({ length: 51 }, (_, at) => `p${at}@x.example`) } },
    ],
    ["a subject of two lines", { Content: { Simple: { ...simple, Subject: { Data: "a\r\nBcc: all@vca.example" } } } }],
    ["a raw message without a sender", { Content: rawOf("To: a@b.example\n\nx") }],
    [
      "a raw message with two senders",
      { Content: rawOf("From: a@b.example\nFrom: c@d.example\nTo: a@b.example\n\nx") },
    ],
    ["a raw message whose sender is malformed", { Content: rawOf("From: Suy Ton\nTo: a@b.example\n\nx") }],
    ["what it does not implement", { Content: { Template: { TemplateName: "t", TemplateData: "{}" } } }],
  ])("refuses %s", async (_what, more) => {
    await expect(ses.send(aMail(more))).rejects.toMatchObject({ name: "BadRequestException" });
    expect(await readdir(folder)).toEqual([]);
  });

  it("accepts exactly 10 MB and no more", async () => {
    const head = "From: a@b.example\r\nTo: c@d.example\r\n\r\n";
    const line = `${"x".repeat(70)}\r\n`;
    const limit = 10 * 1024 * 1024;
    const full = (head + line.repeat(limit / line.length)).padEnd(limit, "x");
    const send = (text: string) => ses.send(aMail({ Content: { Raw: { Data: Buffer.from(text) } } }));
    await expect(send(`${full}x`)).rejects.toMatchObject({ name: "BadRequestException" });
    await expect(send(full.repeat(2))).rejects.toMatchObject({
      $metadata: { httpStatusCode: 413 },
    });
    expect(await readdir(folder)).toEqual([]);
    await send(full);
    expect(await readdir(folder)).toHaveLength(1);
  });
});
