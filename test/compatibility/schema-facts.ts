import * as z from "zod";

const Schema = z.looseObject({
  $ref: z.string().optional(),
  type: z.union([z.string(), z.array(z.string())]).optional(),
  const: z.unknown().optional(),
  enum: z.array(z.unknown()).optional(),
  required: z.array(z.string()).optional(),
  properties: z.record(z.string(), z.unknown()).optional(),
  additionalProperties: z.unknown().optional(),
  items: z.unknown().optional(),
  anyOf: z.array(z.unknown()).optional(),
  oneOf: z.array(z.unknown()).optional(),
  allOf: z.array(z.unknown()).optional(),
});

/**
 * For `output`, clients rely on fields being present. For `input`, they rely on fields being
 * optional.
 */
type Direction = "input" | "output";

/**
 * Flattens a JSON Schema into one line per fact that a client may rely on, such as
 * `.items[].id is string`. A later schema is compatible if it still has every line.
 */
export const schemaFacts = (source: unknown, direction: Direction, path = ""): string[] => {
  if (typeof source === "boolean" || source === undefined) return [];
  const schema = Schema.parse(source);
  if (schema.$ref !== undefined) throw new Error(`Unresolved ${schema.$ref} at ${path}`);
  const values = schema.enum ?? (schema.const === undefined ? [] : [schema.const]);
  const variants = [schema.anyOf, schema.oneOf, schema.allOf].flatMap((list) => list ?? []);
  const properties = Object.entries(schema.properties ?? {}).flatMap(([name, property]) => {
    const required = schema.required?.includes(name) ?? false;
    return [
      `${path}.${name} exists`,
      ...(direction === "output" && required ? [`${path}.${name} is always present`] : []),
      ...(direction === "input" && !required ? [`${path}.${name} may be omitted`] : []),
      ...schemaFacts(property, direction, `${path}.${name}`),
    ];
  });
  return [
    ...[schema.type ?? []].flat().map((type) => `${path} is ${type}`),
    ...values.map((value) => `${path} may be ${JSON.stringify(value)}`),
    ...properties,
    ...schemaFacts(schema.items, direction, `${path}[]`),
    ...schemaFacts(schema.additionalProperties, direction, `${path}.*`),
    ...variants.flatMap((variant) => schemaFacts(variant, direction, path)),
  ];
};

const Content = z.record(z.string(), z.object({ schema: z.object({ $ref: z.string() }) }));

const Operation = z.object({
  operationId: z.string(),
  security: z.array(z.unknown()),
  parameters: z.array(z.object({ name: z.string(), required: z.boolean(), schema: z.unknown() })),
  requestBody: z.object({ content: Content }).optional(),
  responses: z.record(z.string(), z.object({ content: Content })),
});

const OpenApi = z.object({
  paths: z.record(z.string(), z.record(z.string(), Operation)),
  components: z.object({ schemas: z.record(z.string(), z.unknown()) }),
});

/**
 * Flattens an OpenAPI document into one line per fact about its operations, parameters, request bodies and response
 * fields.
 */
export const openApiFacts = (document: unknown): string[] => {
  const { paths, components } = OpenApi.parse(document);
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, { operationId, security, parameters, requestBody, responses }]) =>
      [
        `is ${operationId}`,
        ...(security.length === 0 ? ["is public"] : []),
        `requires [${parameters.flatMap(({ name, required }) => (required ? [name] : [])).join()}]`,
        ...parameters.flatMap(({ name, schema }) => [`?${name} exists`, ...schemaFacts(schema, "input", `?${name}`)]),
        ...Object.entries(requestBody?.content ?? {}).map(([type, { schema }]) => `takes ${type} ${schema.$ref}`),
        ...Object.entries(responses).flatMap(([status, { content }]) =>
          Object.entries(content).map(([type, { schema }]) => `${status} ${type} ${schema.$ref}`),
        ),
      ].map((fact) => `${method.toUpperCase()} ${path} ${fact}`),
    ),
  );
  const fields = Object.entries(components.schemas).flatMap(([name, schema]) =>
    name.endsWith("Body") ? requestBodyFacts(schema, name) : schemaFacts(schema, "output", name),
  );
  return [...operations, ...fields];
};

/** The list of required fields is one fact, so that a new required field breaks it. */
function requestBodyFacts(schema: unknown, name: string): string[] {
  const { required = [] } = Schema.parse(schema);
  return [`${name} requires [${required.toSorted().join()}]`, ...schemaFacts(schema, "input", name)];
}
