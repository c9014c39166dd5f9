import { type CompileExpression, type CompiledExpression, messageOf } from "./expressions.ts";

/** An invalid expression in a state machine definition. The message names the field. */
export class BadTemplate extends Error {
  override readonly name = "BadTemplate";

  constructor(field: string, message: string) {
    super(`${message} at ${field}`);
  }
}

/** Compiles JSON that may contain `{% %}` expressions at any depth into one expression that evaluates them all. */
export function compileTemplate(value: unknown, field: string, compile: CompileExpression): CompiledExpression {
  const compiled = compileValue(value, field, compile);
  return compiled ?? (() => Promise.resolve(value));
}

function compileValue(value: unknown, field: string, compile: CompileExpression): CompiledExpression | undefined {
  if (typeof value === "string") return compileString(value, field, compile);
  if (typeof value !== "object" || value === null) return undefined;
  if (Array.isArray(value)) return compileArray(value, field, compile);
  return compileObject(Object.entries(value), field, compile);
}

function compileString(text: string, field: string, compile: CompileExpression) {
  const opens = text.trimStart().startsWith("{%");
  const closes = text.trimEnd().endsWith("%}");
  if (!opens && !closes) return undefined;
  if (!/^\{%[\s\S]*%\}$/u.test(text)) {
    throw new BadTemplate(field, "an expression is {% … %} with nothing around it");
  }
  try {
    return compile(text.slice(2, -2), field);
  } catch (thrown) {
    throw new BadTemplate(field, `the JSONata does not parse: ${messageOf(thrown)}`);
  }
}

function compileArray(items: readonly unknown[], field: string, compile: CompileExpression) {
  const queries = items.map((item, index) => compileValue(item, `${field}[${index}]`, compile));
  if (queries.every((query) => query === undefined)) return undefined;
  const evaluate: CompiledExpression = async (scope) => {
    const result: unknown[] = [];
    for (const [index, query] of queries.entries()) {
      result.push(query ? await query(scope) : items[index]);
    }
    return result;
  };
  return evaluate;
}

function compileObject(entries: readonly (readonly [string, unknown])[], field: string, compile: CompileExpression) {
  const jsonPath = entries.find(([key]) => key.endsWith(".$"));
  if (jsonPath) throw new BadTemplate(field, `"${jsonPath[0]}" is JSONPath; only JSONata is supported`);
  const queries = entries.map(([key, value]) => [key, value, compileValue(value, `${field}/${key}`, compile)] as const);
  if (queries.every(([, , query]) => query === undefined)) return undefined;
  const evaluate: CompiledExpression = async (scope) => {
    const result: [string, unknown][] = [];
    for (const [key, value, query] of queries) {
      result.push([key, query ? await query(scope) : value]);
    }
    return Object.fromEntries(result);
  };
  return evaluate;
}
