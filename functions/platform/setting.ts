import { Env, type EnvKey } from "../../schemas/env.ts";

/** One setting, checked when it is read; a missing or malformed one names itself. */
export const setting = (key: EnvKey): string => {
  const parsed = Env.shape[key].safeParse(process.env[key]);
  if (!parsed.success) throw new Error(`setting ${key} is missing or malformed`);
  return parsed.data;
};

/**
 * What stands before the names of our cookies. `__Host-` keeps a neighbouring site from setting them;
 * it needs Secure, which a browser refuses over plain HTTP, so only where pages are HTTPS.
 */
export const cookiePrefix = (): "__Host-" | "" =>
  process.env["PUBLIC_URL"] && setting("PUBLIC_URL").startsWith("https:") ? "__Host-" : "";

/** Where people phone for help. Undefined when it is not configured: a page that says what failed must not fail. */
export const helpLine = (): string | undefined =>
  Env.shape.HELP_LINE.safeParse(process.env["HELP_LINE"]).data;
