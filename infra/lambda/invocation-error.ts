/** Takes the message from the body of a failed Lambda invocation, whose stack trace means nothing to an operator. */
export function readInvocationError(body: string): string {
  const quoted = /"errorMessage":\s*("(?:[^"\\]|\\.)+")/u.exec(body)?.[1];
  return quoted === undefined ? body : String(JSON.parse(quoted));
}
