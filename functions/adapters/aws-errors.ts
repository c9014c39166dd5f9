import { StaleWrite, Unavailable } from "../platform/pure/errors.ts";

const transientErrorCodes = new Set([
  "ThrottlingException",
  "ProvisionedThroughputExceededException",
  "RequestLimitExceeded",
  "TransactionConflictException",
  "TransactionInProgressException",
  "InternalServerError",
  "InternalFailure",
  "ServiceUnavailable",
  "ServiceUnavailableException",
  "SlowDown",
  "TimeoutError",
  "TooManyRequestsException",
  "KMSInternalException",
  "ECONNREFUSED",
  "ECONNRESET",
]);

type CancellationDetails = { readonly CancellationReasons?: readonly { readonly Code?: string }[] };

const isTransactionCancelled = (error: Error): error is Error & CancellationDetails =>
  error.name === "TransactionCanceledException";

const getErrorCode = (error: Error): string => {
  const code: unknown = Reflect.get(error, "code");
  return typeof code === "string" ? code : error.name;
};

/**
 * Maps an AWS SDK error to `StaleWrite` (failed condition) or `Unavailable` (transient failure).
 * Other errors are returned unchanged.
 */
export const mapAwsError = (error: unknown): unknown => {
  if (!(error instanceof Error)) return error;
  if (error.name === "ConditionalCheckFailedException") {
    return new StaleWrite("DynamoDB condition check failed", { cause: error });
  }
  if (isTransactionCancelled(error)) {
    const codes = (error.CancellationReasons ?? []).map(({ Code }) => Code);
    if (codes.includes("ConditionalCheckFailed")) {
      return new StaleWrite("DynamoDB condition check failed in a transaction", { cause: error });
    }
    return new Unavailable("DynamoDB transaction was cancelled", { cause: error });
  }
  if (transientErrorCodes.has(error.name) || transientErrorCodes.has(getErrorCode(error))) {
    return new Unavailable(error.name, { cause: error });
  }
  return error;
};

/** Awaits an AWS SDK call and rethrows its error as mapped by `mapAwsError`. */
export const callAws = async <Result>(call: Promise<Result>): Promise<Result> => {
  try {
    return await call;
  } catch (error) {
    throw mapAwsError(error);
  }
};
