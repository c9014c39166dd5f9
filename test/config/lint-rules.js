import { readFileSync } from "node:fs";

const withoutAssertion = (node) => (node.type === "TSAsExpression" ? node.expression : node);

/** Rejects literals and unions that are nested only to keep their members on one line. */
const noPackedLines = {
  create(context) {
    const report = (node) => {
      context.report({
        node,
        message: "Write these members directly, and let the formatter break the lines.",
      });
    };
    const checkSpread = (node) => {
      const { type } = withoutAssertion(node.argument);
      if (type === "ObjectExpression" || type === "ArrayExpression") report(node);
    };
    return {
      SpreadElement: checkSpread,
      JSXSpreadAttribute: checkSpread,
      "TSUnionType > TSUnionType": report,
    };
  },
};

const pathStartPattern = /^\/[a-z]/u;

const isCallOf = (node, ...names) =>
  node.type === "CallExpression" && names.includes((node.callee.property ?? node.callee).name);

/**
 * Rejects a path that is spelled out. A page behind an emailed link does not know its token, so it
 * may append to its own path, and a handler of two routes may tell them apart with `endsWith`.
 */
const noLiteralPaths = {
  create(context) {
    const report = (node) => {
      context.report({ node, message: "Take this path from schemas/routes/routes.ts." });
    };
    return {
      Literal(node) {
        const isPath = typeof node.value === "string" && pathStartPattern.test(node.value);
        if (isPath && !isCallOf(node.parent, "endsWith")) report(node);
      },
      TemplateLiteral(node) {
        const [first, ...others] = node.quasis.map(({ value }) => value.raw);
        const isRelative = others.length > 0 && isCallOf(node.expressions[0], "pagePathname", "pendingReviewsUrl");
        const hasPath = [first, ...others].some((text) => pathStartPattern.test(text));
        if ((first === "/" && !isCallOf(node.parent, "endsWith")) || (hasPath && !isRelative)) report(node);
      },
    };
  },
};

/** Every property name and quoted name in the two tables of facts. */
const factNames = new Set(
  ["nominations/event-facts.ts", "registry/seat-event-facts.ts"].flatMap((file) =>
    readFileSync(new URL(`../../schemas/${file}`, import.meta.url), "utf8").match(/\w+(?=\??:|")/gu),
  ),
);

/** Lists the properties that an expression can add to an object, through conditions and nested spreads. */
function listProperties(node) {
  const { type, properties, left, right, consequent, alternate } = withoutAssertion(node);
  if (type === "LogicalExpression") return [left, right].flatMap(listProperties);
  if (type === "ConditionalExpression") return [consequent, alternate].flatMap(listProperties);
  if (type !== "ObjectExpression") return [];
  return properties.flatMap((one) => (one.type === "SpreadElement" ? listProperties(one.argument) : [one]));
}

/** Rejects a misspelt fact inside a spread, where the type checker looks for no excess property. */
const knownFacts = {
  create(context) {
    const check = (facts) => {
      const spreads = withoutAssertion(facts).properties?.filter(({ type }) => type === "SpreadElement") ?? [];
      for (const { key, computed } of spreads.flatMap(({ argument }) => listProperties(argument))) {
        if (!computed && !factNames.has(key.name ?? key.value))
          context.report({ node: key, message: "No table of event facts has this name." });
      }
    };
    return {
      "Property[key.name='facts']": ({ value }) => check(value),
      "VariableDeclarator[id.name=/(^f|F)acts$/][init]": ({ init }) => check(init),
      "VariableDeclarator[id.name=/(^f|F)acts$/] > ArrowFunctionExpression": ({ body }) => check(body),
    };
  },
};

const topLevelArrow =
  "VariableDeclaration > VariableDeclarator:not([id.typeAnnotation]) > ArrowFunctionExpression[body.type='BlockStatement']";

/** Keeps one style of function. An arrow stays if it is one expression, or takes its type from an annotation. */
const declareFunctions = {
  create(context) {
    const report = (node) => {
      context.report({ node, message: "Declare this with `function`." });
    };
    return {
      [`Program > ${topLevelArrow}`]: report,
      [`Program > ExportNamedDeclaration > ${topLevelArrow}`]: report,
    };
  },
};

export default {
  meta: { name: "project" },
  rules: {
    "declare-functions": declareFunctions,
    "known-facts": knownFacts,
    "no-packed-lines": noPackedLines,
    "no-literal-paths": noLiteralPaths,
  },
};
