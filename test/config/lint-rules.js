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

export default {
  meta: { name: "project" },
  rules: { "no-packed-lines": noPackedLines, "no-literal-paths": noLiteralPaths },
};
