import { subscribe } from "node:diagnostics_channel";
import type { ClientRequest, IncomingMessage } from "node:http";

/*
 * Loaded into each function's process before its bundle. It reports the AWS requests as they go on
 * the wire, so it depends on neither the adapters nor the emulators. It imports no package.
 */

/** What decides a request's permissions. */
export type AwsRequest = {
  /** From the signature's scope. */
  readonly service: string;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly status?: number | undefined;
};

export type RequestReport = { readonly request: AwsRequest };

const keptHeaders = ["x-amz-target", "if-none-match", "x-amz-object-lock-mode", "x-amz-copy-source"];
const keptFields = new Set([
  "",
  "TableName",
  "IndexName",
  "TransactItems",
  "Put",
  "Update",
  "Delete",
  "ConditionCheck",
  "Get",
  "KeyId",
  "ConfigurationSetName",
  "stateMachineArn",
  "executionArn",
]);

function keepNames(this: unknown, key: string, value: unknown): unknown {
  if (key === "RequestItems") return Object.keys(value as object);
  return Array.isArray(this) || keptFields.has(key) ? value : undefined;
}

const bodies = new WeakMap<ClientRequest, Uint8Array[]>();
const reported = new Set<string>();

const serviceOf = (request: ClientRequest) =>
  /([\w-]+)\/aws4_request/u.exec(String(request.getHeader("authorization")))?.[1];

subscribe("http.client.request.created", (message) => {
  const { request } = message as { request: ClientRequest };
  if ((serviceOf(request) ?? "s3") === "s3") return;
  const chunks: Uint8Array[] = [];
  bodies.set(request, chunks);
  for (const method of ["write", "end"] as const) {
    const original = request[method].bind(request) as (...args: unknown[]) => unknown;
    Reflect.set(request, method, (chunk: unknown, ...rest: unknown[]) => {
      if (typeof chunk === "string" || chunk instanceof Uint8Array) chunks.push(Buffer.from(chunk));
      return original(chunk, ...rest);
    });
  }
});

subscribe("http.client.response.finish", (message) => {
  const { request, response } = message as { request: ClientRequest; response: IncomingMessage };
  const service = serviceOf(request);
  if (service === undefined) return;
  const body = Buffer.concat(bodies.get(request) ?? []).toString();
  const headers = keptHeaders.filter((name) => request.hasHeader(name));
  const report: RequestReport = {
    request: {
      service,
      method: request.method,
      path: request.path,
      headers: Object.fromEntries(headers.map((name) => [name, String(request.getHeader(name))])),
      body: JSON.parse(JSON.stringify(JSON.parse(body || "{}"), keepNames)),
      status: service === "s3" ? response.statusCode : undefined,
    },
  };
  const text = JSON.stringify(report);
  if (reported.has(text) || !process.connected) return;
  reported.add(text);
  process.send?.(report);
});
