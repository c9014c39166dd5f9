/** Lifetime of an emailed sign-in code and of a passkey challenge. */
export const signInTtlSeconds = 600;

/**
 * Hourly rate limits. Code requests are limited per `browser` and per `address`; once the address limit is reached, per
 * `network` and across all `networks`. `code` limits the codes entered per browser.
 */
export const codeRateLimits = {
  browser: 20,
  address: 10,
  network: 3,
  networks: 90,
  code: 20,
} as const;

/** Formats an eight-digit code as `1234-5678`, which is easier to read and type. */
export const formatCode = (code: string): string => `${code.slice(0, 4)}-${code.slice(4)}`;

/**
 * Returns a link's `code` parameter if it is well formed, otherwise an empty string, so that a forged link cannot
 * inject text into the page.
 */
export const sanitiseLinkCode = (parameter: string | null): string =>
  /^(\d{4}-\d{4}|[\w-]{43})$/.exec(parameter ?? "")?.[0] ?? "";

/** Returns whether the input is the long secret of a link that no browser requested, which works in any browser. */
export const isLongSecret = (input: string): boolean => /^[\w-]{43}$/.test(input);

/**
 * Converts an entered code or link secret into the secret to look up. An eight-digit code (other characters ignored) is
 * bound to the requesting browser and marked `guessable`, so it must be rate limited.
 */
export function parseCode(
  input: string,
  browser: string | undefined,
): { readonly secret: string; readonly guessable: boolean } | { readonly refused: "code" | "elsewhere" } {
  // A pasted code may have words around it, and some phone keyboards type full-width digits.
  const code = isLongSecret(input) ? "" : input.normalize("NFKC").replaceAll(/\D/gu, "");
  if (!/^\d{8}$/.test(code)) {
    return isLongSecret(input) ? { secret: input, guessable: false } : { refused: "code" };
  }
  return browser === undefined ? { refused: "elsewhere" } : { secret: browser + code, guessable: true };
}

/**
 * Hourly limits on the emails that public forms cause, per `client` network and for the whole `system`. They count
 * registered and unknown addresses alike, so reaching one reveals neither. Beyond them only registered people get a
 * sign-in code, up to `registered`. At most 1,000 emails an hour leave more than half of SES's smallest daily quota to
 * ballots and signatures.
 */
export const publicMailLimits = {
  client: 60,
  system: 400,
  registered: 600,
} as const;

/** A network with so many bounces in a day is treated as over its limit. SES may pause an account at 10% bounces. */
export const maxBouncesPerNetwork = 10;
