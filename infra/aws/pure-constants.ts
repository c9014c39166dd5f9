import type { Plugin, SourceDescription } from "rolldown";

/** By file. The functions share most files, and parsing each once shortens the build. */
const transformed = new Map<string, { source: string; result: SourceDescription }>();

/**
 * Lets tree shaking drop a top-level constant that nothing reads, such as a zod schema. A bundler
 * keeps every call that it cannot prove pure, so a function would build all schemas of each module
 * that it imports. `"sideEffects": false` in package.json already promises that these calls are pure.
 */
export async function createPureConstantsPlugin(): Promise<Plugin> {
  const { RolldownMagicString } = await import("rolldown");
  return {
    name: "pure-constants",
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /node_modules/ } },
      handler(source, id) {
        const earlier = transformed.get(id);
        if (earlier?.source === source) return earlier.result;
        const code = new RolldownMagicString(source);
        const { body } = this.parse(source, { lang: id.endsWith("x") ? "tsx" : "ts" });
        for (const statement of body) {
          const node =
            statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
          if (node?.type !== "VariableDeclaration") continue;
          for (const { init } of node.declarations) {
            if (!init || plainValues.has(init.type)) continue;
            code.appendLeft(init.start, "/* @__PURE__ */ (() => (");
            code.appendRight(init.end, "))()");
          }
        }
        const map = code.generateMap({ source: id, hires: "boundary" }).toString();
        const result = { code: code.toString(), map };
        transformed.set(id, { source, result });
        return result;
      },
    },
  };
}

const plainValues = new Set(["ArrowFunctionExpression", "Literal"]);
