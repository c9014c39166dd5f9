import { randomUUID } from "node:crypto";
import PostalMime, { type Address, addressParser, type Email } from "postal-mime";
import * as z from "zod";
import { encodeMailHeader } from "#schemas/messaging/mail-header.ts";
import { parseJsonBody, ServiceError } from "../emulator.ts";

/** A validated email, ready to be stored. */
export type OutgoingMail = {
  readonly from: string;
  readonly recipients: readonly string[];
  readonly message: Buffer;
  /** The product's own id for the email, which a bounce names. */
  readonly mailId: string | undefined;
};

const maxMessageBytes = 10 * 1024 * 1024;
const maxRecipients = 50;

/** Validates the body of a SendEmail request as SES does and builds the email. */
export async function parseOutgoingMail(body: Buffer): Promise<OutgoingMail> {
  const request = parseSendRequest(body);
  const { FromEmailAddress, Destination, Content, EmailTags } = request;
  const destinations = [
    ...(Destination?.ToAddresses ?? []),
    ...(Destination?.CcAddresses ?? []),
    ...(Destination?.BccAddresses ?? []),
  ].map((text) => parseAddress(text, "recipient"));
  // Validate the sender before it is written into a header.
  if (FromEmailAddress !== undefined) parseAddress(FromEmailAddress, "sender");

  const message = "Raw" in Content ? Content.Raw.Data : composeMessage(request, Content.Simple);
  if (message.length > maxMessageBytes) throw badRequest(`The message is longer than ${maxMessageBytes} bytes.`);
  const email = await parseMailHeaders(message);
  const sender = parseAddress(singleFromAddress(email), "sender");

  const recipients = [...new Set(Destination ? destinations : headerRecipients(email))];
  if (recipients.length === 0) throw badRequest("The mail has no recipient.");
  if (recipients.length > maxRecipients) throw badRequest(`More than ${maxRecipients} recipients.`);

  const mailId = EmailTags.find(({ Name }) => Name === "mail")?.Value;
  const from = FromEmailAddress === undefined ? sender : parseAddress(FromEmailAddress, "sender");
  return { from, recipients, message, mailId };
}

/** Returns the visible sender. The message must have exactly one From header. */
function singleFromAddress({ headers, from }: Email) {
  if (headers.filter(({ key }) => key === "from").length !== 1 || from?.address === undefined) {
    throw badRequest("The message does not say who it is from, or says it twice.");
  }
  return from.address;
}

const headerRecipients = ({ to = [], cc = [], bcc = [] }: Email) =>
  [...to, ...cc, ...bcc].flatMap(expandGroup).map((address) => parseAddress(address, "recipient"));

const expandGroup = ({ address, group }: Address) => (group ? group.map((member) => member.address) : [address]);

const badRequest = (message: string) => new ServiceError("BadRequestException", message);

const addressPattern = /^[\w.!#$%&'*+/=?^`{|}~-]{1,64}@[a-z0-9]([a-z0-9.-]{0,252}[a-z0-9])?$/i;
const printable = /^[\x20-\x7e]+$/;

/**
 * Extracts the address from text such as `Name <name@example.vn>`. Throws unless there is exactly one valid address.
 */
function parseAddress(text: string, role: "sender" | "recipient"): string {
  // Non-ASCII characters must be encoded, and a line break would inject a header.
  const [first, ...others] = printable.test(text) ? addressParser(text) : [];
  const address = first?.address;
  if (others.length > 0 || address === undefined || !addressPattern.test(address) || address.includes("..")) {
    throw new ServiceError("BadRequestException", `Not an address of a ${role}: ${JSON.stringify(text)}`);
  }
  return address;
}

/** Parses only the headers of a message, because the body may be large. */
export function parseMailHeaders(message: Buffer): Promise<Email> {
  const end = message.indexOf("\r\n\r\n");
  return PostalMime.parse(end === -1 ? message : message.subarray(0, end + 4));
}

/** Builds a MIME message from subject and bodies, as SES does for simple content. */
function composeMessage(
  { FromEmailAddress = "", Destination, ReplyToAddresses }: SendRequest,
  { Subject, Body, Headers }: SimpleContent,
): Buffer {
  const boundary = randomUUID();
  const headers = {
    From: FromEmailAddress,
    To: Destination?.ToAddresses.join(", "),
    Cc: Destination?.CcAddresses.join(", "),
    "Reply-To": ReplyToAddresses.join(", "),
    Subject: encodeMailHeader(Subject.Data),
    ...Object.fromEntries(Headers.map(({ Name, Value }) => [Name, Value])),
    "MIME-Version": "1.0",
    "Content-Type": `multipart/alternative; boundary="${boundary}"`,
  };
  const head = Object.entries(headers).flatMap(([name, value = ""]) => (value === "" ? [] : [`${name}: ${value}`]));
  const parts = [["plain", Body.Text] as const, ["html", Body.Html] as const].flatMap(([type, text]) =>
    text === undefined
      ? []
      : [
          `--${boundary}`,
          `Content-Type: text/${type}; charset=utf-8`,
          "Content-Transfer-Encoding: base64",
          "",
          ...(Buffer.from(text.Data)
            .toString("base64")
            .match(/.{1,76}/g) ?? []),
        ],
  );
  return Buffer.from([...head, "", ...parts, `--${boundary}--`, ""].join("\r\n"));
}

const Text = z.strictObject({ Data: z.string(), Charset: z.string().optional() });
const Addresses = z.array(z.string()).default([]);
const line = z.string().regex(/^[^\r\n]*$/, "must be one line");

const Simple = z.strictObject({
  Subject: Text.extend({ Data: line }),
  Body: z
    .strictObject({ Text: Text.optional(), Html: Text.optional() })
    .refine(({ Text, Html }) => Text ?? Html, "must hold Text, Html or both"),
  Headers: z.array(z.strictObject({ Name: z.string().regex(/^[\x21-\x39\x3b-\x7e]+$/), Value: line })).default([]),
});
const Raw = z.strictObject({ Data: z.base64().transform((data) => Buffer.from(data, "base64")) });

/** SendEmail's input. Unknown fields are rejected, never ignored. */
const SendEmail = z.strictObject({
  FromEmailAddress: z.string().optional(),
  Destination: z.strictObject({ ToAddresses: Addresses, CcAddresses: Addresses, BccAddresses: Addresses }).optional(),
  ReplyToAddresses: Addresses,
  Content: z.xor([z.strictObject({ Simple }), z.strictObject({ Raw })]),
  EmailTags: z.array(z.strictObject({ Name: z.string(), Value: z.string().regex(/^[\w.@-]{1,256}$/) })).default([]),
  ConfigurationSetName: z.string().optional(),
});

type SendRequest = z.infer<typeof SendEmail>;

type SimpleContent = z.infer<typeof Simple>;

function parseSendRequest(body: Buffer): SendRequest {
  const { success, data, error } = SendEmail.safeParse(parseJsonBody(body, "BadRequestException"));
  if (success) return data;
  throw new ServiceError("BadRequestException", z.prettifyError(error));
}
