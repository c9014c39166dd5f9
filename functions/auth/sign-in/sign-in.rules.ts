/** How long a mailed code works, in seconds; the question to a passkey as well. */
export const secondsToSignIn = 600;

/**
 * How often within an hour: codes that are asked for from one browser and for one address; after those, from
 * one more network and from all of them; and codes typed in.
 */
export const mostTries = { browser: 20, address: 10, network: 3, networks: 90, code: 20 } as const;

/** Eight digits as a mail shows them, easier to read and to type. */
export const shownCode = (code: string): string => `${code.slice(0, 4)}-${code.slice(4)}`;

/** What a mailed link fills in, or nothing: whoever makes up a link must not put words on our page. */
export const codeInLink = (given: string | null): string =>
  /^(\d{4}-\d{4}|[\w-]{43})$/.exec(given ?? "")?.[0] ?? "";

/** The long secret of a link that nobody asked for: it works in any browser. */
export const isLongSecret = (typed: string): boolean => /^[\w-]{43}$/.test(typed);

/**
 * What opens the way in that somebody typed or followed. A code does so in the browser that asked for it,
 * whatever stands between its digits, and is short enough to be guessed.
 */
export const readCode = (
  typed: string,
  browser: string | undefined,
):
  | { readonly secret: string; readonly guessable: boolean }
  | { readonly refused: "code" | "elsewhere" } => {
  const code = typed.replaceAll(/[\s.–-]/gu, "");
  if (!/^\d{8}$/.test(code)) {
    return isLongSecret(typed) ? { secret: typed, guessable: false } : { refused: "code" };
  }
  return browser === undefined
    ? { refused: "elsewhere" }
    : { secret: browser + code, guessable: true };
};
