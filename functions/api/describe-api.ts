import * as z from "zod";
import { ApiProblem } from "#functions/serving/http/problem-details.ts";
import { WebhookPayload } from "#schemas/messaging/webhook.ts";
import { routes } from "#schemas/routes/routes.ts";
import { type Operation, defineOperation } from "./operation.ts";

type DescribeApiOptions = {
  /** Returns all API operations, including this one. */
  readonly operations: () => readonly Operation[];
  /** Name of the session cookie. */
  readonly cookie: string;
};

/** API operation that serves the OpenAPI document, generated from the list of operations. */
export const describeApi = ({ operations, cookie }: DescribeApiOptions) =>
  defineOperation({
    name: "describeApi",
    method: "GET",
    path: "/openapi.json",
    summary: {
      vi: "Tài liệu OpenAPI này",
      en: "This OpenAPI document",
    },
    for: "everyone",
    cacheSeconds: 300,
    params: z.strictObject({}),
    answer: z.looseObject({ openapi: z.string() }),
    act: () => Promise.resolve(buildOpenApiDocument(operations(), cookie)),
  });

/** Builds the OpenAPI 3.1 document from the same zod schemas that validate the responses. */
const buildOpenApiDocument = (operations: readonly Operation[], cookie: string) => ({
  openapi: "3.1.0",
  info: {
    title: "Suy Tôn",
    version: "1",
    description:
      "A read-only API. Signed-in users authenticate with the website's session cookie and can read the same data as on the website. An administrator can register webhooks that are called when a nomination's status changes.",
  },
  servers: [{ url: routes.api() }],
  paths: buildPaths(operations),
  webhooks: { nominationMoved: nominationMovedWebhook },
  components: {
    securitySchemes: { session: { type: "apiKey", in: "cookie", name: cookie } },
    schemas: {
      ...Object.fromEntries(
        operations.map((endpoint) => [responseSchemaName(endpoint), toJsonSchema(endpoint.answer)]),
      ),
      HookCall: toJsonSchema(WebhookPayload),
      Problem: toJsonSchema(ApiProblem),
    },
  },
});

const schemaRef = (name: string) => ({ $ref: `#/components/schemas/${name}` });

const webhookHeaders = {
  "webhook-id": "The event's id",
  "webhook-timestamp": "The time of this delivery, in seconds since 1970",
  "webhook-signature": "`v1,` and the base64 HMAC-SHA256 of `{webhook-id}.{webhook-timestamp}.{body}`",
};

/** The webhook's OpenAPI definition. Deliveries are signed according to https://www.standardwebhooks.com. */
const nominationMovedWebhook = {
  post: {
    operationId: "nominationMoved",
    summary: "Gọi tới địa chỉ của cơ quan khác khi một hồ sơ chuyển bước",
    description:
      "Events are delivered in order, with Standard Webhooks headers. A failed delivery is retried every five minutes until the endpoint returns a 2xx status. Use `webhook-id` to detect duplicates: it is the same for every delivery of an event.",
    // The receiver checks the signature, for which OpenAPI has no security scheme.
    security: [],
    parameters: Object.entries(webhookHeaders).map(([name, description]) => ({
      name,
      in: "header",
      required: true,
      description,
      schema: { type: "string" },
    })),
    requestBody: { content: { "application/json": { schema: schemaRef("HookCall") } } },
    responses: { "2XX": { description: "The event was accepted" } },
  },
};

const buildPaths = (operations: readonly Operation[]) =>
  Object.fromEntries(
    [...new Set(operations.map(({ path }) => path))].map((path) => [
      path,
      Object.fromEntries(
        operations
          .filter((endpoint) => endpoint.path === path)
          .map((endpoint) => [endpoint.method.toLowerCase(), describeOperation(endpoint)]),
      ),
    ]),
  );

const describeOperation = (endpoint: Operation) => ({
  operationId: endpoint.name,
  summary: endpoint.summary.vi,
  description: endpoint.summary.en,
  security: endpoint.for === "signed-in" ? [{ session: [] }] : [],
  parameters: describeParameters(endpoint),
  responses: {
    200: {
      description: "OK",
      content: { "application/json": { schema: schemaRef(responseSchemaName(endpoint)) } },
    },
    default: {
      description: "Error, in problem details format",
      content: { "application/problem+json": { schema: schemaRef("Problem") } },
    },
  },
});

const describeParameters = ({ params, path }: Operation) =>
  Object.entries(params.shape).map(([name, param]) => {
    const inPath = path.includes(`{${name}}`);
    return {
      name,
      in: inPath ? "path" : "query",
      required: inPath || !z.safeParse(param, undefined).success,
      schema: toJsonSchema(param, "input"),
    };
  });

const responseSchemaName = ({ name }: Operation) => `${name.charAt(0).toUpperCase()}${name.slice(1)}Answer`;

/**
 * Converts a zod schema to JSON Schema. Custom checks cannot be converted, so the catalogue's key schemas declare their
 * JSON Schema themselves.
 */
function toJsonSchema(schema: z.core.$ZodType, io: "input" | "output" = "output") {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, {
    io,
    unrepresentable: "any",
    // A later release may add a field, which must not break a client that validates.
    override: ({ jsonSchema }) => {
      if (jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties;
    },
  });
  return rest;
}
