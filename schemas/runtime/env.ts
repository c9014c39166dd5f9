import * as z from "zod";
import { NonEmptyString } from "../primitives.ts";

/**
 * A phone number with an optional note: `024 1234 5678 (giờ hành chính)`. It must start with the digits so that it can
 * become a `tel:` link.
 */
export const HelpLine = z
  .string()
  .regex(
    /^\+?\d[\d .-]{6,18}\d(?: \P{Cc}{1,60})?$/u,
    "must begin with a telephone number, as in 024 1234 5678 (giờ hành chính)",
  );

/** IP addresses and CIDR ranges, separated by commas. Lambda allows 4 KB for all variables together. */
export const TrustedProxies = z
  .string()
  .max(2500, "must be at most 2,500 characters long")
  .refine((list) => {
    if (list === "") return true;
    const Range = z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()]);
    return list.split(",").every((range) => Range.safeParse(range.trim()).success);
  }, "must list IP addresses or CIDR ranges, as in 192.0.2.7,2001:db8::/32");

export const MailDailyLimit = z.string().regex(/^\d{1,7}$/u, "must be a whole number of emails, or 0 for no limit");

const noticeLine = (maxLength: number) =>
  z
    .string()
    .trim()
    .max(maxLength, `must be at most ${maxLength} characters long`)
    .regex(/^\P{Cc}*$/u, "must be one line of text");

/** What the privacy notice says about the operator. Each is empty until it is configured. */
export const OperatorSettings = z.object({
  /** The organisation that holds the data. */
  OPERATOR_NAME: noticeLine(100),
  /** Where people send their requests about personal data. */
  OPERATOR_CONTACT: noticeLine(120),
  HOSTING_COUNTRY: noticeLine(40),
});
export type OperatorSettings = z.infer<typeof OperatorSettings>;

/** The provincial alliance that the system serves. Its name replaces the national one. */
export const OwnAlliance = z.object({
  name: NonEmptyString,
  province: NonEmptyString,
  /** Replaces `HELP_LINE`. */
  helpLine: HelpLine.optional(),
});
export type OwnAlliance = z.infer<typeof OwnAlliance>;

/**
 * Every environment variable that a function may read. Each function receives only the keys that its manifest entry
 * lists.
 */
export const Env = z.object({
  /** The work table: registry, nominations, sessions, decisions, links and email. */
  TABLE_NAME: NonEmptyString,
  /** The ballot table, which holds only ballot boxes, voter markers and encrypted ballots. */
  BALLOT_TABLE_NAME: NonEmptyString,
  /** The upload bucket: `incoming/` before the file check, `dossiers/` after it. */
  DOSSIER_BUCKET: NonEmptyString,
  /** The bucket of issued documents, with Object Lock where available. */
  DECISION_BUCKET: NonEmptyString,
  NOMINATION_MACHINE_ARN: NonEmptyString,
  SESSION_MACHINE_ARN: NonEmptyString,
  DECISION_MACHINE_ARN: NonEmptyString,
  /** The fixed sender, `Name <address>`. */
  MAIL_FROM: NonEmptyString,
  /** How many emails the mail account may send in a day. 0 if it has no such limit. */
  MAIL_DAILY_LIMIT: MailDailyLimit,
  /** Names the stack, so that its data is recognised as a copy in any other. */
  INSTALLATION_ID: NonEmptyString,
  /** The help phone number, shown on every email and page. */
  HELP_LINE: HelpLine,
  ...OperatorSettings.shape,
  /** `OwnAlliance` as JSON, or empty for the whole country. It applies until an administrator chooses. */
  OWN_ALLIANCE: z.string(),
  /** The site's base URL, without a trailing slash. `https` makes cookies secure. */
  PUBLIC_URL: z.url(),
  /** Origin that the browser uploads to and downloads from, for the content security policy. */
  STORE_ORIGIN: z.url(),
  /** Symmetric key that wraps the private half of each session's ballot key. */
  BALLOT_KEY_ID: NonEmptyString,
  /** Asymmetric key (ECC P-256) that signs ballots as they are cast. */
  STAMP_KEY_ID: NonEmptyString,
  /** Asymmetric key (ECC P-256) that signs emailed links and web sessions. */
  ACCESS_KEY_ID: NonEmptyString,
  /** Asymmetric key (ECC P-256) that signs checkpoints. */
  CHECKPOINT_KEY_ID: NonEmptyString,
  /** Asymmetric RSA key of the organisation's signature. */
  SIGNING_KEY_ID: NonEmptyString,
  /** `mock` prints MẪU (sample) on the seal and signature, and pages that show them say so. */
  SEAL_MODE: z.enum(["mock", "configured", "external"]),
  /** Where the fonts of the PDF documents are. On AWS they are a layer. */
  FONTS_FOLDER: NonEmptyString,
  /** The RFC 3161 timestamp authority for signatures. Empty if there is none. */
  TSA_URL: z.union([z.literal(""), z.url({ protocol: /^https?$/u })]),
  /** The proxies whose `X-Forwarded-For` header names the visitor. Empty if there are none. */
  TRUSTED_PROXIES: TrustedProxies,
  /** The path of the demo's user picker. Empty outside a demo. */
  DEMO_PEOPLE: z.union([z.literal(""), z.string().startsWith("/")]),
});
export type Env = z.infer<typeof Env>;

/** The name of an environment variable. */
export type EnvKey = keyof Env;
