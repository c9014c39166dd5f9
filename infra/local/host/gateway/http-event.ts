import type { IncomingHttpHeaders } from "node:http";

type RoutedRequest = {
  readonly routeKey: string;
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
  readonly parameters: Readonly<Record<string, string>>;
  readonly sourceIp: string;
  readonly requestId: string;
  /** Epoch milliseconds. */
  readonly at: number;
};

const textContentType = /^(text\/.*|application\/(json|xml|javascript|.*\+json|.*\+xml))\s*(;|$)/i;

/** Builds the event that an HTTP API sends to a Lambda function, in payload format 2.0. */
export function buildHttpEvent(request: RoutedRequest) {
  const { routeKey, method, path, query, body, parameters, sourceIp, requestId, at } = request;
  const { cookie, ...others } = request.headers;
  const headers = flattenHeaders(others);
  // As on AWS, a form body is base64-encoded; only text types such as JSON are passed as they are.
  const isBase64Encoded = body.length > 0 && !textContentType.test(headers["content-type"] ?? "");

  return {
    version: "2.0",
    routeKey,
    rawPath: path,
    rawQueryString: query,
    ...(cookie !== undefined && { cookies: cookie.split(/;\s*/).filter((pair) => pair !== "") }),
    headers,
    ...(query !== "" && { queryStringParameters: parseQuery(query) }),
    ...(Object.keys(parameters).length > 0 && { pathParameters: parameters }),
    requestContext: {
      accountId: "000000000000",
      apiId: "local",
      domainName: headers["host"] ?? "localhost",
      domainPrefix: "localhost",
      http: {
        method,
        path,
        protocol: "HTTP/1.1",
        sourceIp,
        userAgent: headers["user-agent"] ?? "",
      },
      requestId,
      routeKey,
      stage: "$default",
      time: new Date(at).toISOString(),
      timeEpoch: at,
    },
    ...(body.length > 0 && { body: body.toString(isBase64Encoded ? "base64" : "utf8") }),
    isBase64Encoded,
  };
}

const flattenHeaders = (headers: IncomingHttpHeaders): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, typeof value === "string" ? value : value.join(",")]],
    ),
  );

/** Repeated parameters are joined with commas, as payload format 2.0 specifies. */
function parseQuery(query: string): Readonly<Record<string, string>> {
  const all = new URLSearchParams(query);
  return Object.fromEntries([...all.keys()].map((name) => [name, all.getAll(name).join(",")]));
}
