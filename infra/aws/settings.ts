import * as z from "zod";
import { HelpLine, OperatorSettings, TrustedProxies } from "#schemas/runtime/env.ts";

/** Per-deployment settings, from CDK context (`-c domain=…`) or else environment variables (`DOMAIN=…`). */
export const Settings = z
  .object({
    /** The sending domain. Its DNS must contain the records that the mail stack outputs. */
    domain: z.hostname(),
    /** The fixed sender, `Name <address at the domain>`. */
    mailFrom: z.string().regex(/^[^<>]+ <[^<>@\s]+@[^<>@\s]+>$/u, "must read: Name <address>"),
    /** The help phone number shown on every page and email. */
    helpLine: HelpLine,
    /** These three are shown in the privacy notice. */
    operatorName: OperatorSettings.shape.OPERATOR_NAME.optional(),
    operatorContact: OperatorSettings.shape.OPERATOR_CONTACT.optional(),
    hostingCountry: OperatorSettings.shape.HOSTING_COUNTRY.optional(),
    /** The recipient of alarms. */
    alarmEmail: z.email(),
    /** The first administrator. Ignored once an administrator has existed. */
    adminEmail: z.email().optional(),
    /** The organisation's own name for the site, which becomes the API's custom domain. */
    hostName: z.hostname().toLowerCase().optional(),
    /** The ACM certificate for `hostName`. */
    certificateArn: z
      .string()
      .regex(/^arn:aws:acm:[\w-]+:\d{12}:certificate\/[\w-]+$/u, "must read: arn:aws:acm:region:account:certificate/id")
      .optional(),
    /** The address of a proxy in front of the API. Defaults to `hostName`, or the API's own endpoint. */
    publicUrl: z.url({ protocol: /^https$/u }).optional(),
    /** The proxies in front of the API, whose `X-Forwarded-For` header names the visitor. */
    trustedProxies: TrustedProxies.optional(),
    /** `configured` once the Alliance's own seal and certificates are in the decisions bucket. */
    sealMode: z.enum(["mock", "configured", "external"]).optional(),
    /** An RFC 3161 timestamp authority for signatures. */
    tsaUrl: z.url({ protocol: /^https?$/u }).optional(),
    /** `optional` also delivers to mail servers without TLS, which exposes the links on the way. */
    mailTls: z.enum(["require", "optional"]).optional(),
    /** A restored copy of the work table, which the functions use instead of the stack's own. */
    restoredTable: z
      .string()
      .regex(/^[\w.-]{3,255}$/u, "must be the name of a table")
      .optional(),
    /** Differs for each run of the deploy command, which sets it. */
    deploymentId: z.string().optional(),
  })
  .refine(({ hostName, certificateArn }) => !hostName || certificateArn, {
    path: ["certificateArn"],
  })
  .refine(({ hostName, certificateArn }) => !certificateArn || hostName, { path: ["hostName"] })
  .refine(({ hostName, publicUrl }) => !hostName || !publicUrl || publicUrl === `https://${hostName}`, {
    path: ["publicUrl"],
    error: "differs from hostName; give only one of them",
  });
export type Settings = z.infer<typeof Settings>;

type Name = keyof Settings;

export const settingNames: readonly Name[] = Settings.keyof().options;

export const settingVariables: Readonly<Record<Name, string>> = {
  domain: "DOMAIN",
  mailFrom: "MAIL_FROM",
  helpLine: "HELP_LINE",
  operatorName: "OPERATOR_NAME",
  operatorContact: "OPERATOR_CONTACT",
  hostingCountry: "HOSTING_COUNTRY",
  alarmEmail: "ALARM_EMAIL",
  adminEmail: "ADMIN_EMAIL",
  hostName: "HOST_NAME",
  certificateArn: "CERTIFICATE_ARN",
  publicUrl: "PUBLIC_URL",
  trustedProxies: "TRUSTED_PROXIES",
  sealMode: "SEAL_MODE",
  tsaUrl: "TSA_URL",
  mailTls: "MAIL_TLS",
  restoredTable: "RESTORED_TABLE",
  deploymentId: "SUY_TON_DEPLOYMENT_ID",
};

/** What `-c` accepts in the deploy command: the settings and four confirmations. */
export const deployOptionNames: readonly string[] = [
  ...settingNames,
  "approve",
  "changeDomain",
  "changeHostName",
  "twoSteps",
];

/** A real stack's decisions are real, so the office signs them unless the operator chooses otherwise. */
export const defaultSettings = { sealMode: "external", mailTls: "require" } as const;

/** Placeholder settings that are enough to synthesize the whole template. */
export const sampleSettings: Settings = {
  domain: "suyton.example",
  mailFrom: "Suy Tôn <khong-tra-loi@suyton.example>",
  helpLine: "024 0000 0000 (số mẫu)",
  alarmEmail: "canh-bao@suyton.example",
};

/** The site's address, unless it is the API's own endpoint. */
export function configuredUrl({ hostName, publicUrl }: Settings): string | undefined {
  return hostName === undefined ? publicUrl : `https://${hostName}`;
}

export function parseMailFrom(mailFrom: string): { readonly name: string; readonly address: string } {
  const [, name = "", address = ""] = /^(.+) <(.+)>$/u.exec(mailFrom) ?? [];
  return { name, address };
}

/** What the deploy command derives from the deployed stacks, and passes to the app as context. */
export const UpgradeContext = z.object({
  /**
   * What the first deployment of a two-step upgrade leaves out. `routes` omits the routes. `keys` also omits the steps
   * that write data, so that none signs with a new key.
   */
  preparation: z.enum(["routes", "keys"]).optional(),
  /** The data format of a stack that has no migration step yet. */
  previousFormat: z.coerce
    .number()
    .pipe(z.literal([1, 2]))
    .optional(),
  /** The domain that goes on sending until the product has moved to `domain`. */
  formerDomain: z.string().optional(),
  /** The domain with which the mail stack was created, or `none` once that is removed. Defaults to `domain`. */
  originalDomain: z.string().optional(),
});
export type UpgradeContext = z.infer<typeof UpgradeContext>;

/**
 * Reads the unvalidated deployment settings. CDK context takes precedence over the environment. An empty variable counts
 * as unset, because a CI job easily has one, and it must not clear a setting.
 */
export const readRawSettings = (
  context: (name: string) => unknown,
  environment: Readonly<Record<string, string | undefined>>,
): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(settingVariables).flatMap(([name, variable]) => {
      const isVariableSet = Boolean(environment[variable]?.trim());
      const value = context(name) ?? (isVariableSet ? environment[variable] : undefined);
      return value === undefined ? [] : [[name, value]];
    }),
  );

export type TrialSettings = {
  readonly domain?: string | undefined;
  /** The most megabytes that a function gets, for an account whose limit is below what the manifest asks for. */
  readonly maxMemory?: number | undefined;
};

/** The lowest limit that new accounts are known to have. The rehearsal checks that a trial fits into it. */
export const smallestMemoryMb = 512;

/** Reads the only settings that a trial takes. Throws if one is malformed. */
export function readTrialSettings(
  context: (name: string) => unknown,
  environment: Readonly<Record<string, string | undefined>>,
): TrialSettings {
  const domain = Settings.shape.domain.optional().safeParse(readRawSettings(context, environment)["domain"]);
  if (!domain.success) throw new Error("domain must be a host name, such as suyton.example");

  const maxMemory = z.coerce.number().int().min(smallestMemoryMb).optional().safeParse(context("maxMemory"));
  if (!maxMemory.success) throw new Error(`maxMemory must be a whole number of megabytes, from ${smallestMemoryMb}`);

  return { domain: domain.data, maxMemory: maxMemory.data };
}

/** Returns the settings without the empty ones, or one message per missing or malformed setting. */
export function checkSettings(
  rawSettings: Readonly<Record<string, unknown>>,
): { readonly settings: Settings } | { readonly problems: readonly string[] } {
  const present = Object.fromEntries(Object.entries(rawSettings).filter(([, value]) => value !== ""));
  const { success, data, error } = Settings.safeParse(present);
  if (success) return { settings: data };

  const problems = error.issues.map(({ path, message }) => {
    const name = path.join(".");
    return present[name] === undefined ? `${name} is missing` : `${name}: ${message}`;
  });
  return { problems };
}
