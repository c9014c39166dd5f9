/**
 * Derives a passkey challenge from a secret that only the user's email or browser holds and from the values being
 * approved. Include a record's version in `subject` to make the assertion valid for one change only.
 */
export const derivePasskeyChallenge = (
  sha256: (text: string) => string,
  secret: string,
  subject: readonly (string | number)[],
): string => sha256(JSON.stringify(["passkey", secret, ...subject]));
