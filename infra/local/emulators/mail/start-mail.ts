import { createHash, randomBytes } from "node:crypto";
import type { Access } from "../../access.ts";
import type { VirtualClock } from "../../host/clock.ts";
import type { Emulator } from "../emulator.ts";
import { createBounceNotifier, type OnBounced } from "./bounces.ts";
import { listReportedRecipients } from "./feedback.ts";
import { buildEnvelope, prependEnvelope, type MailFile, openMailFiles } from "./mail-files.ts";
import { createMailbox, type Mailbox } from "./mailbox.ts";
import type { OutgoingMail } from "./outgoing.ts";
import { serveSendEmail } from "./send-email-api.ts";

type Options = {
  /** The folder that stores the emails, one `.eml` file each. */
  readonly folder: string;
  readonly clock: Pick<VirtualClock, "now">;
  readonly access: Access;
  readonly onBounced?: OnBounced;
  readonly port?: number;
};

/** Starts the SES emulator, which stores every email in a local mailbox instead of sending it. */
export const startMail = async ({
  folder,
  clock,
  access,
  onBounced = () => undefined,
  port = 0,
}: Options): Promise<Emulator & Mailbox> => {
  const files = await openMailFiles(folder);
  const bounces = createBounceNotifier(files, onBounced);
  const sending = new Map<string, Promise<MailFile>>();

  const store = async (id: string, mail: OutgoingMail): Promise<MailFile> => {
    const envelope = buildEnvelope(mail);
    const bounceSuffix = listReportedRecipients(envelope).length > 0 ? ".bouncing" : "";
    const file = { id, at: Math.round(clock.now()), bounceSuffix } as const;
    await files.save(file, prependEnvelope(mail.from, envelope, mail.message));
    bounces.notify(file);
    return file;
  };
  const send = async (mail: OutgoingMail): Promise<string> => {
    const id = buildMessageId(mail.mailId);
    if (files.find(id)) return id;
    // Concurrent requests with the same id store one email.
    const pending = sending.get(id) ?? store(id, mail).finally(() => sending.delete(id));
    sending.set(id, pending);
    await pending;
    return id;
  };

  const server = await serveSendEmail(access, send, port);
  for (const file of files.all()) bounces.notify(file);
  return {
    ...createMailbox(files),
    url: server.url,
    close: async () => {
      bounces.stop();
      await server.close();
    },
  };
};

/**
 * Builds a message id in SES's format. It is derived from the product's own id, so a retry gets the
 * same one.
 */
const buildMessageId = (mailId: string | undefined) => {
  const seed = mailId === undefined ? randomBytes(32) : Buffer.from(mailId);
  const hex = createHash("sha256").update(seed).digest("hex");
  const groups = [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20)];
  return `0100${hex.slice(20, 32)}-${groups.join("-")}-${hex.slice(32, 44)}-000000`;
};
