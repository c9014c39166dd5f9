import { createHash, randomUUID } from "node:crypto";
import jsonata from "jsonata";
import * as z from "zod";
import { StateError } from "../errors.ts";
import { fromJson } from "./payload.ts";

/** The variables visible to a JSONata expression, including `$states`. */
export type ExpressionScope = Readonly<Record<string, unknown>>;

/** A compiled JSONata expression or a constant. Throws `StateError` if it does not yield JSON. */
export type CompiledExpression = (scope: ExpressionScope) => Promise<unknown>;

/** Compiles the text between `{%` and `%}`. Throws on a syntax error. */
export type CompileExpression = (code: string, field: string) => CompiledExpression;

/** Creates a caching JSONata compiler whose `$now` and `$millis` read the given clock. */
export function createExpressionCompiler(now: () => number): CompileExpression {
  const compiled = new Map<string, jsonata.Expression>();

  const compile = (code: string) => {
    const known = compiled.get(code);
    if (known) return known;
    const fresh = jsonata(code);
    for (const [name, run] of Object.entries(awsFunctions)) fresh.registerFunction(name, run);
    fresh.registerFunction("now", (picture?: string, zone?: string) => formatTime(now(), picture, zone));
    fresh.registerFunction("millis", () => now());
    compiled.set(code, fresh);
    return fresh;
  };

  return (code, field) => {
    const expression = compile(code);
    return async (scope) => {
      const location = `The JSONata expression '${code.trim()}' specified for the field '${field}'`;
      const result = await evaluate(expression, scope, location);
      const text = asJson(result, location);
      if (text === undefined) {
        throw new StateError(queryError, `${location} returned nothing (undefined).`);
      }
      return fromJson(text);
    };
  };
}

const queryError = "States.QueryEvaluationError";
const formatMillis = jsonata("$fromMillis($at, $picture, $zone)");

const formatTime = async (at: number, picture?: string, zone?: string): Promise<unknown> =>
  picture === undefined ? new Date(at).toISOString() : formatMillis.evaluate(undefined, { at, picture, zone });

async function evaluate(expression: jsonata.Expression, scope: ExpressionScope, location: string) {
  try {
    const result: unknown = await expression.evaluate(undefined, { ...scope });
    return result;
  } catch (thrown) {
    throw new StateError(queryError, `${location} threw an error during evaluation: ${messageOf(thrown)}`);
  }
}

const asJson = (result: unknown, location: string): string | undefined =>
  JSON.stringify(result, (_key, value: unknown) => {
    if (isFunction(value)) throw new StateError(queryError, `${location} returned a function.`);
    return value;
  });

const isFunction = (value: unknown) =>
  typeof value === "function" ||
  (typeof value === "object" && value !== null && ("_jsonata_lambda" in value || "_jsonata_function" in value));

/** Returns the message of a thrown value. JSONata throws plain objects, not errors. */
export const messageOf = (thrown: unknown): string =>
  typeof thrown === "object" && thrown !== null && "message" in thrown ? String(thrown.message) : String(thrown);

const algorithms = {
  MD5: "md5",
  "SHA-1": "sha1",
  "SHA-256": "sha256",
  "SHA-384": "sha384",
  "SHA-512": "sha512",
};
const Algorithm = z.enum(["MD5", "SHA-1", "SHA-256", "SHA-384", "SHA-512"]);
const Size = z.int().positive();
const maxRangeItems = 1000;

/** The functions that Step Functions adds to JSONata, and `$eval`, which it disables. */
const awsFunctions: Readonly<Record<string, (...args: unknown[]) => unknown>> = {
  uuid: () => randomUUID(),
  parse: (text) => fromJson(z.string().parse(text)),
  hash: (text, algorithm) => {
    const content = typeof text === "string" ? text : JSON.stringify(text);
    return createHash(algorithms[Algorithm.parse(algorithm)]).update(content).digest("hex");
  },
  partition: (items, size) => {
    const list = z.array(z.unknown()).parse(items);
    const width = Size.parse(size);
    return Array.from({ length: Math.ceil(list.length / width) }, (_, index) =>
      list.slice(index * width, (index + 1) * width),
    );
  },
  range: (first, last, step) => {
    const [from, to, by] = z.tuple([z.number(), z.number(), z.number()]).parse([first, last, step]);
    if (by === 0) throw new RangeError("the step of $range must not be 0");
    const count = Math.max(0, Math.floor((to - from) / by) + 1);
    if (count > maxRangeItems) throw new RangeError(`$range gives at most ${maxRangeItems} numbers`);
    return Array.from({ length: count }, (_, index) => from + index * by);
  },
  random: (seed) => (seed === undefined ? Math.random() : seededRandom(z.number().parse(seed))),
  eval: () => {
    throw new Error("$eval is not supported");
  },
};

/** Returns a number in [0, 1) determined by the seed (mulberry32). */
function seededRandom(seed: number): number {
  const start = (Math.trunc(seed) + 0x6d2b79f5) | 0;
  const mixed = Math.imul(start ^ (start >>> 15), start | 1);
  const again = mixed ^ (mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61));
  return ((again ^ (again >>> 14)) >>> 0) / 2 ** 32;
}
