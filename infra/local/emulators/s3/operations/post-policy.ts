import * as z from "zod";
import { S3Error } from "../s3-error.ts";
import { maxObjectBytes } from "../storage/object-files.ts";

/** A parsed S3 POST policy: what the signer of an upload form allows. */
export type PostPolicy = {
  readonly expires: number;
  readonly conditions: readonly Condition[];
  /** The allowed size range. Several ranges are intersected. */
  readonly minBytes: number;
  readonly maxBytes: number;
};

type Condition = {
  readonly operator: "eq" | "starts-with";
  /** In lower case, without the dollar sign. */
  readonly field: string;
  readonly value: string;
};

const bytes = z.union([
  z.int().nonnegative(),
  z
    .string()
    .regex(/^\d{1,15}$/)
    .transform(Number),
]);
const caseless = <Word extends string>(word: Word) => z.string().toLowerCase().pipe(z.literal(word));

const Range = z.tuple([caseless("content-length-range"), bytes, bytes]);
const Match = z.tuple([z.union([caseless("eq"), caseless("starts-with")]), z.string().regex(/^\$./), z.string()]);
const Exact = z.record(z.string(), z.string());

const Document = z.strictObject({
  expiration: z.iso.datetime(),
  conditions: z.array(z.union([Range, Match, Exact])),
});

/** Parses a POST policy from its form field: a base64-encoded JSON document. */
export function parsePostPolicy(encoded: string): PostPolicy {
  const parsed = Document.safeParse(decodeJson(encoded));
  if (!parsed.success) throw invalidPolicy("Invalid JSON or an unknown condition.");
  const conditions: Condition[] = [];
  let minBytes = 0;
  let maxBytes = maxObjectBytes;
  for (const condition of parsed.data.conditions) {
    if (!Array.isArray(condition)) {
      for (const [field, value] of Object.entries(condition)) {
        conditions.push({ operator: "eq", field: field.toLowerCase(), value });
      }
    } else if (condition[0] === "content-length-range") {
      minBytes = Math.max(minBytes, condition[1]);
      maxBytes = Math.min(maxBytes, condition[2]);
    } else {
      const [operator, field, value] = condition;
      conditions.push({ operator, field: field.slice(1).toLowerCase(), value });
    }
  }
  return { expires: Date.parse(parsed.data.expiration), conditions, minBytes, maxBytes };
}

function decodeJson(encoded: string): unknown {
  try {
    return JSON.parse(Buffer.from(encoded, "base64").toString());
  } catch {
    throw invalidPolicy("Invalid JSON.");
  }
}

const invalidPolicy = (reason: string) => new S3Error("InvalidPolicyDocument", `Invalid Policy: ${reason}`);

const exemptFields = new Set(["x-amz-signature", "signature", "awsaccesskeyid", "policy", "file"]);

/**
 * Throws if the policy has expired, a condition fails, or a field has no condition. The bucket counts as a field, so a
 * policy that names no bucket allows none.
 */
export function requirePolicy(
  { expires, conditions }: PostPolicy,
  fields: ReadonlyMap<string, string>,
  now: number,
): void {
  if (now > expires) throw policyViolation("Policy expired.");
  const violated = conditions.find((condition) => !isSatisfied(condition, fields.get(condition.field)));
  if (violated) {
    const { operator, field, value } = violated;
    throw policyViolation(`Policy Condition failed: ${JSON.stringify([operator, `$${field}`, value])}`);
  }
  const covered = new Set(conditions.map(({ field }) => field));
  const extra = [...fields.keys()].filter(
    (name) => !covered.has(name) && !exemptFields.has(name) && !name.startsWith("x-ignore-"),
  );
  if (extra.length > 0) throw policyViolation(`Extra input fields: ${extra.join(", ")}`);
}

function isSatisfied({ operator, field, value: expected }: Condition, value: string | undefined) {
  if (value === undefined) return false;
  if (operator === "eq") return value === expected;
  // S3 treats a content type with commas as a list, every item of which must match.
  const values = field === "content-type" ? value.split(",") : [value];
  return values.every((each) => each.startsWith(expected));
}

const policyViolation = (reason: string) => new S3Error("AccessDenied", `Invalid according to Policy: ${reason}`);
