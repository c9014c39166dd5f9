import { mkdir, readdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { errorCodeOf } from "../../errors.ts";
import { writeDurably } from "../write-durably.ts";
import type { OutgoingMail } from "./outgoing.ts";

/** The file name suffix for an email's bounce status: none, bounce not yet reported, or bounce reported. */
type BounceSuffix = "" | ".bouncing" | ".bounced";

/** A stored email's metadata, all of which is encoded in its file name. */
export type MailFile = {
  readonly id: string;
  readonly at: number;
  readonly bounceSuffix: BounceSuffix;
};

/** The emulator's email store: one `.eml` file per email, oldest first. */
export type MailFiles = {
  readonly all: () => readonly MailFile[];
  readonly find: (id: string) => MailFile | undefined;
  readonly save: (mail: MailFile, content: Uint8Array) => Promise<void>;
  readonly readContent: (mail: MailFile) => Promise<Buffer>;
  /** Durably records that the bounce was reported. */
  readonly markBounceReported: (mail: MailFile) => Promise<void>;
};

const fileNamePattern = /^(\d{15})-([0-9a-f-]+)(|\.bouncing|\.bounced)\.eml$/;
const toFileName = ({ id, at, bounceSuffix }: MailFile) => `${String(at).padStart(15, "0")}-${id}${bounceSuffix}.eml`;

/** Opens a folder of stored emails, indexing them by file name. */
export async function openMailFiles(folder: string): Promise<MailFiles> {
  await mkdir(folder, { recursive: true });
  const names = (await readdir(folder)).sort();
  const byId = new Map(names.flatMap(parseFileName).map((mail) => [mail.id, mail]));
  const pathOf = (mail: MailFile) => join(folder, toFileName(mail));

  return {
    all: () => [...byId.values()],
    find: (id) => byId.get(id),
    save: async (mail, content) => {
      await writeDurably(pathOf(mail), content);
      byId.set(mail.id, mail);
    },
    readContent: (mail) =>
      readFile(pathOf(byId.get(mail.id) ?? mail)).catch((error: unknown) => {
        if (errorCodeOf(error) !== "ENOENT") throw error;
        // Reporting a bounce may have just renamed the file.
        return readFile(pathOf({ ...mail, bounceSuffix: ".bounced" }));
      }),
    markBounceReported: async (mail) => {
      const reported: MailFile = { ...mail, bounceSuffix: ".bounced" };
      await rename(pathOf(mail), pathOf(reported));
      byId.set(mail.id, reported);
    },
  };
}

function parseFileName(name: string): MailFile[] {
  const [, at, id, suffix] = fileNamePattern.exec(name) ?? [];
  if (id === undefined) return [];
  const bounceSuffix = suffix === ".bouncing" || suffix === ".bounced" ? suffix : "";
  return [{ id, at: Number(at), bounceSuffix }];
}

/** The delivery information stored in front of a message. */
type Envelope = {
  readonly delivered: readonly string[];
  readonly bounced: readonly string[];
  readonly mailId: string | undefined;
};

type Headers = readonly { readonly key: string; readonly value: string }[];

/** Splits an email's recipients into delivered and bounced. */
export const buildEnvelope = ({ recipients, mailId }: OutgoingMail): Envelope => ({
  delivered: recipients.filter((address) => !isBouncingAddress(address)),
  bounced: recipients.filter(isBouncingAddress),
  mailId,
});

/** The emulator bounces every address that starts with `bounce`. */
const isBouncingAddress = (address: string): boolean => /^bounce/i.test(address);

/** Prepends the envelope to a message as trace headers, as a mail server would. */
export function prependEnvelope(from: string, envelope: Envelope, message: Buffer): Buffer {
  const lines = [
    `Return-Path: <${from}>`,
    `X-Local-Delivered: ${envelope.delivered.join(", ")}`,
    `X-Local-Bounced: ${envelope.bounced.join(", ")}`,
    `X-Local-Mail: ${encodeURIComponent(envelope.mailId ?? "")}`,
  ];
  return Buffer.concat([Buffer.from(lines.map((line) => `${line}\r\n`).join("")), message]);
}

/** Parses the envelope headers. The emulator's come first, so a message cannot forge them. */
export function readEnvelope(headers: Headers): Envelope {
  const headerValue = (key: string) => headers.find((header) => header.key === key)?.value ?? "";
  const addresses = (key: string) => headerValue(key).split(", ").filter(Boolean);
  const mailId = decodeURIComponent(headerValue("x-local-mail"));
  return {
    delivered: addresses("x-local-delivered"),
    bounced: addresses("x-local-bounced"),
    mailId: mailId === "" ? undefined : mailId,
  };
}
