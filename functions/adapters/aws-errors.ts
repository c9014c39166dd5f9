import { StaleWrite, TooLarge, Unavailable } from "#functions/platform/pure/errors.ts";

/** Errors after which AWS documents that the same request may succeed. So may any 5xx response. */
const transientErrorCodes = new Set([
  // Common to the services
  "InternalFailure",
  "RequestExpired",
  "RequestTimeoutException",
  "ServiceUnavailable",
  "ServiceUnavailableException",
  "ThrottlingException",
  "TooManyRequestsException",
  // DynamoDB
  "InternalServerError",
  "ProvisionedThroughputExceededException",
  "RequestLimitExceeded",
  "TransactionConflictException",
  "TransactionInProgressException",
  // S3
  "ConditionalRequestConflict",
  "InternalError",
  "OperationAborted",
  "RequestTimeout",
  "RequestTimeTooSkewed",
  "SlowDown",
  // KMS, also as S3 and Step Functions pass its errors on
  "DependencyTimeoutException",
  "KeyUnavailableException",
  "KMSInternalException",
  "KMS.ThrottlingException",
  "KmsThrottlingException",
  // The SDK's timeouts and the network
  "TimeoutError",
  "EAI_AGAIN",
  "ECONNREFUSED",
  "ECONNRESET",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "ENOTFOUND",
  "EPIPE",
  "ETIMEDOUT",
]);

function isServerError(error: Error): boolean {
  const metadata: unknown = Reflect.get(error, "$metadata");
  if (typeof metadata !== "object" || metadata === null) return false;
  return Number(Reflect.get(metadata, "httpStatusCode")) >= 500;
}

type CancellationDetails = {
  readonly CancellationReasons?: readonly { readonly Code?: string; readonly Message?: string }[];
};

const isTransactionCancelled = (error: Error): error is Error & CancellationDetails =>
  error.name === "TransactionCanceledException";

/** DynamoDB has no error code for its limits of 400 KB per item and 4 MB per transaction. */
const namesSizeLimit = (message = ""): boolean => /Item size .*exceeded|\b4 ?MB\b/u.test(message);

function getErrorCode(error: Error): string {
  const code: unknown = Reflect.get(error, "code");
  return typeof code === "string" ? code : error.name;
}

/**
 * Maps an AWS SDK error to `StaleWrite` (failed condition), `TooLarge` or `Unavailable` (transient failure). Other
 * errors are returned unchanged.
 */
export function mapAwsError(error: unknown): unknown {
  if (!(error instanceof Error)) return error;
  if (error.name === "ConditionalCheckFailedException") {
    return new StaleWrite("DynamoDB condition check failed", { cause: error });
  }
  if (error.name === "ValidationException" && namesSizeLimit(error.message)) {
    return new TooLarge("A write exceeds DynamoDB's size limit", { cause: error });
  }
  if (isTransactionCancelled(error)) {
    const reasons = error.CancellationReasons ?? [];
    if (reasons.some(({ Code }) => Code === "ConditionalCheckFailed")) {
      return new StaleWrite("DynamoDB condition check failed in a transaction", { cause: error });
    }
    if (reasons.some(({ Message }) => namesSizeLimit(Message))) {
      return new TooLarge("An update exceeds DynamoDB's item size", { cause: error });
    }
    return new Unavailable("DynamoDB transaction was cancelled", { cause: error });
  }
  if (transientErrorCodes.has(error.name) || transientErrorCodes.has(getErrorCode(error)) || isServerError(error)) {
    return new Unavailable(error.name, { cause: error });
  }
  return error;
}

/** Awaits an AWS SDK call and rethrows its error as mapped by `mapAwsError`. */
export async function callAws<Result>(call: Promise<Result>): Promise<Result> {
  try {
    return await call;
  } catch (error) {
    throw mapAwsError(error);
  }
}
