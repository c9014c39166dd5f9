/** The parts of an error that are safe to log. */
export type ErrorDescription = {
  readonly name: string;
  readonly message?: string;
  /** A system error code, such as `ECONNRESET`. */
  readonly code?: string;
  /** Call sites only, without the message that `Error.stack` starts with. */
  readonly stack?: readonly string[];
  readonly cause?: ErrorDescription;
};

const maxCauses = 4;
const maxStackFrames = 8;
const maxMessageLength = 500;

/**
 * Errors whose messages this project, the JavaScript engine or IAM writes. Other messages are dropped because services
 * and parsers quote their input: SES names the rejected address, and `JSON.parse` repeats the text.
 */
const namesWithSafeMessage: ReadonlySet<string> = new Set([
  "AccessDenied",
  "AccessDeniedException",
  "Altered",
  "Error",
  "Forbidden",
  "IllegalMove",
  "InvalidInput",
  "NotFound",
  "ReferenceError",
  "StaleWrite",
  "TooLarge",
  "TypeError",
  "Unavailable",
]);

/** Describes a thrown value and its causes for the log, without personal data or tokens. */
export function describeError(error: unknown, causesLeft = maxCauses): ErrorDescription {
  if (!(error instanceof Error)) return { name: `Thrown ${typeof error}` };
  const code: unknown = Reflect.get(error, "code");
  const hasCode = typeof code === "string";
  // Node's own errors, which have a code, quote the argument that they reject.
  const hasSafeMessage = namesWithSafeMessage.has(error.name) && !hasCode;
  const hasCause = error.cause !== undefined && causesLeft > 0;
  return {
    name: error.name,
    ...(hasSafeMessage && { message: redact(error.message) }),
    ...(hasCode && { code }),
    stack: stackFrames(error),
    ...(hasCause && { cause: describeError(error.cause, causesLeft - 1) }),
  };
}

/** Removes quoted values, email addresses and anything as long as a link or session token. */
const redact = (message: string): string =>
  message.slice(0, maxMessageLength).replaceAll(/"[^"]*"?|[^\s@]+@\S+|[\w-]{43,}/gu, "[redacted]");

const stackFrames = ({ stack = "", message }: Error): string[] =>
  stack
    .replace(message, "")
    .split("\n")
    .filter((line) => line.startsWith("    at "))
    .slice(0, maxStackFrames)
    .map((line) => line.trim());
