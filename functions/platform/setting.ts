import { Env, type EnvKey, OperatorSettings, OwnAlliance } from "#schemas/runtime/env.ts";

/** Reads and validates an environment variable. Throws an error that names it if it is missing or malformed. */
export function readSetting(key: EnvKey): string {
  const parsed = Env.shape[key].safeParse(process.env[key]);
  if (!parsed.success) throw new Error(`setting ${key} is missing or malformed`);
  return parsed.data;
}

/**
 * Returns the prefix of our cookie names. `__Host-` stops a sibling domain from setting them, but requires `Secure`, so
 * it is used only over HTTPS.
 */
export const cookiePrefix = (): "__Host-" | "" =>
  process.env["PUBLIC_URL"] && readSetting("PUBLIC_URL").startsWith("https:") ? "__Host-" : "";

/** Returns the help phone number, or undefined if it is not configured. It never throws, because error pages use it. */
export const readHelpLine = (): string | undefined => Env.shape.HELP_LINE.safeParse(process.env["HELP_LINE"]).data;

/** Returns undefined in a function whose manifest entry does not list these settings. */
export const readOperator = (): OperatorSettings | undefined => OperatorSettings.safeParse(process.env).data;

/** Returns the alliance that `PROVINCE` names. The host has validated it. */
export function readDefaultAlliance(): OwnAlliance | undefined {
  const json = process.env["OWN_ALLIANCE"] ?? "";
  return json === "" ? undefined : OwnAlliance.parse(JSON.parse(json));
}

/** Returns the site's origin if the site also serves the file store, as the embedded host does. */
export const readStoreProxyOrigin = (): string | undefined =>
  process.env["STORE_ORIGIN"] === process.env["PUBLIC_URL"] ? process.env["PUBLIC_URL"] : undefined;

/** Returns the list of trusted proxies, which both hosts validate before they set it. */
export const readTrustedProxies = (): string => process.env["TRUSTED_PROXIES"] ?? "";
