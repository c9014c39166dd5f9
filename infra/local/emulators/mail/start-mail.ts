import { randomBytes, randomUUID } from "node:crypto";
import type { Access } from "../../access.ts";
import type { VirtualClock } from "../../host/clock.ts";
import type { Emulator } from "../emulator.ts";
import { createBounceNotifier, type OnBounced } from "./bounces.ts";
import { listReportedRecipients } from "./feedback.ts";
import { buildEnvelope, prependEnvelope, openMailFiles } from "./mail-files.ts";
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
export async function startMail({
  folder,
  clock,
  access,
  onBounced = () => undefined,
  port = 0,
}: Options): Promise<Emulator & Mailbox> {
  const files = await openMailFiles(folder);
  const bounces = createBounceNotifier(files, onBounced);

  // SES takes no idempotency key, so a repeated request is a second email.
  const send = async (mail: OutgoingMail): Promise<string> => {
    const id = buildMessageId();
    const envelope = buildEnvelope(mail);
    const bounceSuffix = listReportedRecipients(envelope).length > 0 ? ".bouncing" : "";
    const file = { id, at: Math.round(clock.now()), bounceSuffix } as const;
    await files.save(file, prependEnvelope(mail.from, envelope, mail.message));
    bounces.notify(file);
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
}

/** Builds a message id in SES's format. */
const buildMessageId = () => `0100${randomBytes(6).toString("hex")}-${randomUUID()}-000000`;
