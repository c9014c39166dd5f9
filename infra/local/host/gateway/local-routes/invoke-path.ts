import type { IncomingMessage } from "node:http";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import type { Invoke } from "../../functions/invocation.ts";
import { readLimitedBody } from "../limited-body.ts";
import { jsonReply, type Reply } from "../reply.ts";

const pattern = /^\/2015-03-31\/functions\/([^/]+)\/invocations\/?$/;
const maxPayloadBytes = 6 * 1024 * 1024;

/** The invokers behind the Invoke API: `invoke` waits for the result, `invokeAsync` does not. */
export type InvokeApiDeps = {
  readonly invoke: Invoke;
  readonly invokeAsync: (name: string, payload: string) => void;
};

/** Creates the handler for Lambda's Invoke API, used by scripts and by an external Step Functions service. */
export function createInvokeApi({ invoke, invokeAsync }: InvokeApiDeps) {
  return async (request: IncomingMessage, path: string): Promise<Reply | undefined> => {
    const [, address] = pattern.exec(path) ?? [];
    if (address === undefined) return undefined;
    if (request.method !== "POST") return errorReply(405, "MethodNotAllowedException", "POST only");
    const body = await readLimitedBody(request, maxPayloadBytes);
    if (!body) return errorReply(413, "RequestTooLargeException", `over ${maxPayloadBytes} bytes`);
    const payload = legacyHookDecode(body);
    if (!isJson(payload)) {
      return errorReply(400, "InvalidRequestContentException", "Could not parse request body into json");
    }
    const name = parseFunctionName(address);
    const type = request.headers["x-amz-invocation-type"] ?? "RequestResponse";
    if (type === "DryRun") return { status: 204, headers: {}, body: "" };
    if (type === "Event") {
      invokeAsync(name, payload);
      return { status: 202, headers: {}, body: "" };
    }
    return replyTo(name, await invoke(name, payload));
  };
}

function replyTo(name: string, invocation: Awaited<ReturnType<Invoke>>): Reply {
  const headers = { "content-type": "application/json", "x-amz-executed-version": "$LATEST" };
  switch (invocation.outcome) {
    case "answered":
      return { status: 200, headers, body: invocation.payload };
    case "failed": {
      const body = JSON.stringify(invocation.error);
      return { status: 200, headers: { ...headers, "x-amz-function-error": "Unhandled" }, body };
    }
    case "throttled":
      return errorReply(429, "TooManyRequestsException", "Rate Exceeded.");
    case "unknown":
      return errorReply(404, "ResourceNotFoundException", `Function not found: ${name}`);
  }
}

function errorReply(status: number, type: string, message: string): Reply {
  const reply = jsonReply(status, { Type: "User", Message: message, message });
  return { ...reply, headers: { ...reply.headers, "x-amzn-errortype": type } };
}

/** A function may be addressed by name, ARN or partial ARN, with or without a version. */
function parseFunctionName(address: string) {
  const plain = address.includes("%") ? decodeLeniently(address) : address;
  const [, name = plain] = /(?:^|:)function:([^:]+)/.exec(plain) ?? [];
  return name.split(":")[0] ?? name;
}

function decodeLeniently(text: string) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function isJson(text: string) {
  if (text === "") return true;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
