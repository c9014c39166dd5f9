/** The folders of the decision bucket whose objects are put once, with a retention period. */
export const writeOncePrefixes = ["decisions", "checkpoints", "casts", "passkeys", "numbers", "issued"] as const;
