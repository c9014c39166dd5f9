/** The `Retry-After` of a 503. */
export const retryAfterSeconds = 5;
