/**
 * The options of an AWS SDK client. Without them a call that gets no answer waits until Lambda ends the function. The
 * default leaves a page, which has ten seconds, time for a second attempt.
 */
export const clientOptions = (timeoutMs = 5_000) => ({
  requestHandler: {
    connectionTimeout: Math.min(timeoutMs, 3_000),
    requestTimeout: timeoutMs,
    // Otherwise the SDK only logs a warning and keeps waiting.
    throwOnRequestTimeout: true,
    // The request timeout ends with the response's headers. This one covers a stalled body.
    socketTimeout: timeoutMs,
  },
});
