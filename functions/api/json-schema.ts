import * as z from "zod";

type FieldTexts = Readonly<Record<string, string>>;

/**
 * Describes a schema's fields by name, at any depth, for a response that borrows them from stored records. A field's
 * own `describe` comes first, and then the nearest table.
 */
export function describeFields<Schema extends z.ZodType>(schema: Schema, fieldTexts: FieldTexts): Schema {
  return schema.meta({ fieldTexts });
}

/**
 * Converts a zod schema to JSON Schema. Custom checks cannot be converted, so the catalogue's key schemas declare their
 * JSON Schema themselves.
 */
export function toJsonSchema(schema: z.core.$ZodType, io: "input" | "output" = "output"): unknown {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, {
    io,
    unrepresentable: "any",
    // A later release may add a field to an answer, which must not break a client that validates.
    override: ({ jsonSchema }) => {
      if (io === "output" && jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties;
    },
  });
  return applyFieldTexts(rest, {});
}

const Node = z.looseObject({
  fieldTexts: z.record(z.string(), z.string()).optional(),
  properties: z.record(z.string(), z.looseObject({})).optional(),
});

function applyFieldTexts(value: unknown, inherited: FieldTexts): unknown {
  if (Array.isArray(value)) return value.map((item) => applyFieldTexts(item, inherited));
  if (typeof value !== "object" || value === null) return value;

  const { fieldTexts, properties, ...keywords } = Node.parse(value);
  const texts = { ...inherited, ...fieldTexts };
  const fields = Object.entries(properties ?? {}).map(([name, field]): [string, unknown] => [
    name,
    applyFieldTexts({ description: texts[name], ...field }, texts),
  ]);
  return {
    ...Object.fromEntries(Object.entries(keywords).map(([name, part]) => [name, applyFieldTexts(part, texts)])),
    ...(properties && { properties: Object.fromEntries(fields) }),
  };
}
