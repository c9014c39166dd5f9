import * as z from "zod";
import { HookCall } from "../../schemas/hook.ts";
import { ApiProblem } from "../platform/problem-details.ts";
import { type Operation, operation } from "./operation.ts";

type Needs = {
  /** The whole table, this operation included. */
  readonly operations: () => readonly Operation[];
  /** The cookie by which somebody is signed in. */
  readonly cookie: string;
};

/** The document that describes every operation, made from the table of them. */
export const describeApi = ({ operations, cookie }: Needs) =>
  operation({
    name: "describeApi",
    method: "GET",
    path: "/openapi.json",
    summary: {
      vi: "Tài liệu OpenAPI này",
      en: "This OpenAPI document",
    },
    for: "everyone",
    keptFor: 300,
    params: z.strictObject({}),
    answer: z.looseObject({ openapi: z.string() }),
    act: () => Promise.resolve(openApi(operations(), cookie)),
  });

/** Where every operation is. */
const apiBase = "/api/v1";

/** OpenAPI 3.1 of a table of operations; its schemas are those by which answers are read. */
const openApi = (operations: readonly Operation[], cookie: string) => ({
  openapi: "3.1.0",
  info: {
    title: "Suy Tôn",
    version: "1",
    description:
      "Read-only. Whoever is signed in on the pages may ask, by the same cookie, for what the pages show them. An administrator names addresses that are called when a nomination moves on.",
  },
  servers: [{ url: apiBase }],
  paths: pathsOf(operations),
  webhooks: { nominationMoved },
  components: {
    securitySchemes: { session: { type: "apiKey", in: "cookie", name: cookie } },
    schemas: {
      ...Object.fromEntries(operations.map((one) => [answerName(one), schemaOf(one.answer)])),
      HookCall: schemaOf(HookCall),
      Problem: schemaOf(ApiProblem),
    },
  },
});

const refTo = (name: string) => ({ $ref: `#/components/schemas/${name}` });

/** Signed as https://www.standardwebhooks.com says. */
const nominationMoved = {
  post: {
    operationId: "nominationMoved",
    summary: "Gọi tới địa chỉ của cơ quan khác khi một hồ sơ đi tiếp",
    description:
      "Sent in the order of what happened, with the headers of Standard Webhooks, every five minutes until it is answered with 2xx. The same `webhook-id` is the same change.",
    requestBody: { content: { "application/json": { schema: refTo("HookCall") } } },
    responses: { "2XX": { description: "Taken" } },
  },
};

const pathsOf = (operations: readonly Operation[]) =>
  Object.fromEntries(
    [...new Set(operations.map(({ path }) => path))].map((path) => [
      path,
      Object.fromEntries(
        operations
          .filter((one) => one.path === path)
          .map((one) => [one.method.toLowerCase(), described(one)]),
      ),
    ]),
  );

const described = (one: Operation) => ({
  operationId: one.name,
  summary: one.summary.vi,
  description: one.summary.en,
  security: one.for === "signed-in" ? [{ session: [] }] : [],
  parameters: parametersOf(one),
  responses: {
    200: { description: "OK", content: { "application/json": { schema: refTo(answerName(one)) } } },
    default: {
      description: "Problem",
      content: { "application/problem+json": { schema: refTo("Problem") } },
    },
  },
});

const parametersOf = ({ params, path }: Operation) =>
  Object.entries(params.shape).map(([name, param]) => {
    const inPath = path.includes(`{${name}}`);
    return {
      name,
      in: inPath ? "path" : "query",
      required: inPath || !z.safeParse(param, undefined).success,
      schema: schemaOf(param, "input"),
    };
  });

const answerName = ({ name }: Operation) => `${name.charAt(0).toUpperCase()}${name.slice(1)}Answer`;

/** Keys of the catalogue say themselves what they are in JSON Schema, which cannot run a check. */
const schemaOf = (schema: z.core.$ZodType, io: "input" | "output" = "output") => {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io, unrepresentable: "any" });
  return rest;
};
