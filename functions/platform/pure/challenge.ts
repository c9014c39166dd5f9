/**
 * What a passkey has to answer: derived from a secret that only this person's mail or browser holds, and
 * from everything that the answer is about. Whoever puts the version of a record among it makes the answer
 * good for one change only.
 */
export const challengeFor = (
  sha256: (text: string) => string,
  secret: string,
  about: readonly (string | number)[],
): string => sha256(JSON.stringify(["passkey", secret, ...about]));
