import { isIP } from "node:net";
import * as z from "zod";
import { type Env, MailDailyLimit } from "#schemas/runtime/env.ts";
import { StartFailure } from "../../errors.ts";
import { readSealSettings } from "../data-folder/seal-folder.ts";
import { readOwnAlliance } from "../own-alliance.ts";
import { endpointVariables, readHelpLine, readOperatorSettings, readTrustedProxies } from "../settings.ts";

type Variables = Readonly<Record<string, string | undefined>>;

export type SmtpSettings = {
  readonly host: string;
  readonly port: number;
  /** `smtps:` starts with TLS; `smtp:` upgrades with STARTTLS. */
  readonly hasImplicitTls: boolean;
  readonly isLoopback: boolean;
  /** The name in `EHLO`. Many mail servers refuse an address, or a name without a dot. */
  readonly clientName: string;
  readonly auth: { readonly user: string; readonly pass: string } | undefined;
};

export type ServerSettings = {
  /** An origin, without a trailing slash. */
  readonly publicUrl: string;
  /** `Name <address>`. */
  readonly mailFrom: string;
  readonly mailDailyLimit: Env["MAIL_DAILY_LIMIT"];
  readonly alarmEmail: string | undefined;
  readonly helpLine: string;
  readonly smtp: SmtpSettings;
};

/** What a free Gmail account may send in a day. */
const defaultMailDailyLimit = "500";

/** These services would bypass the SMTP server or the public origin, or need the Invoke path. */
const refusedEndpoints = [
  endpointVariables.ses,
  endpointVariables.s3,
  endpointVariables.states,
  "AWS_ENDPOINT_URL_LAMBDA",
];

/**
 * Reads and validates the variables of server mode. No message quotes a URL, because it may contain the SMTP password.
 */
export function readServerSettings(env: Variables): ServerSettings {
  const smtp = readSmtpUrl(env["SMTP_URL"] ?? "");
  const url = readPublicUrl(env["PUBLIC_URL"] ?? "");
  const mailFrom = readSender(env["MAIL_FROM"] ?? "");
  if (readTrustedProxies(env) === "" && !isLoopback(url)) {
    throw new StartFailure("TRUSTED_PROXIES is missing: set it to the proxy's addresses, such as 127.0.0.1,::1");
  }
  const external = refusedEndpoints.find((name) => (env[name] ?? "") !== "");
  if (external !== undefined) throw new StartFailure(`${external} cannot be used with SMTP_URL: unset one of them`);
  // The host reads these later, when it has already written to the data folder.
  readOperatorSettings(env);
  readOwnAlliance(env);
  readSealSettings(env);
  readAddress(env, "ADMIN_EMAIL");
  return {
    publicUrl: url.origin,
    mailFrom,
    mailDailyLimit: readMailDailyLimit(env),
    helpLine: readHelpLine(env),
    alarmEmail: readAddress(env, "ALARM_EMAIL"),
    smtp: { ...smtp, clientName: readClientName(url, mailFrom) },
  };
}

export function readClientName(url: URL, mailFrom: string): string {
  const hasPublicName = url.hostname.includes(".") && isIP(url.hostname) === 0;
  return hasPublicName ? url.hostname : mailFrom.slice(mailFrom.lastIndexOf("@") + 1, -1);
}

const isLoopback = ({ hostname }: URL): boolean => /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/iu.test(hostname);

const hasOnlyAuthority = ({ pathname, search, hash }: URL): boolean => ["", "/"].includes(pathname + search + hash);

export function readPublicUrl(text: string): URL {
  const url = URL.parse(text);
  if (!url || !hasOnlyAuthority(url) || url.username + url.password !== "") {
    throw new StartFailure(
      `PUBLIC_URL is ${text === "" ? "missing" : "malformed"}: set it to the site's address, with https:// and without a path, such as https://suyton.example`,
    );
  }
  if (url.protocol === "https:" || (url.protocol === "http:" && isLoopback(url))) return url;
  throw new StartFailure("PUBLIC_URL must begin with https://, unless it is a loopback address");
}

export function readSmtpUrl(text: string): Omit<SmtpSettings, "clientName"> {
  const malformed = new StartFailure(
    "SMTP_URL is malformed: it must read smtp://USER:PASSWORD@HOST:PORT or smtps://…, with special characters percent-encoded",
  );
  const url = URL.parse(text);
  if (!url || !/^smtps?:$/u.test(url.protocol) || url.hostname === "" || !hasOnlyAuthority(url)) throw malformed;
  const decode = (part: string) => {
    try {
      return decodeURIComponent(part);
    } catch {
      throw malformed;
    }
  };
  const hasImplicitTls = url.protocol === "smtps:";
  const defaultPort = hasImplicitTls ? 465 : 587;
  return {
    host: url.hostname.replace(/^\[(.*)\]$/u, "$1"),
    port: url.port === "" ? defaultPort : Number(url.port),
    hasImplicitTls,
    isLoopback: isLoopback(url),
    auth: url.username === "" ? undefined : { user: decode(url.username), pass: decode(url.password) },
  };
}

export function readSender(text: string): string {
  const [, name = "Suy Tôn", address = text] = /^([^<>\p{Cc}]+?) *<(.+)>$/u.exec(text) ?? [];
  if (z.email().safeParse(address).success) return `${name} <${address}>`;
  throw new StartFailure(
    `MAIL_FROM is ${text === "" ? "missing" : "malformed"}: set it to the sender, as Name <address>`,
  );
}

export function readMailDailyLimit(env: Variables): Env["MAIL_DAILY_LIMIT"] {
  const text = env["MAIL_DAILY_LIMIT"] ?? "";
  if (text === "") return defaultMailDailyLimit;
  const { error } = MailDailyLimit.safeParse(text);
  if (!error) return text;
  throw new StartFailure(`MAIL_DAILY_LIMIT is "${text}": it ${error.issues[0]?.message ?? ""}`);
}

export function readAddress(env: Variables, name: string): string | undefined {
  const text = env[name] ?? "";
  if (text === "") return undefined;
  if (z.email().safeParse(text).success) return text;
  throw new StartFailure(`${name} is "${text}": it must be a mail address`);
}
