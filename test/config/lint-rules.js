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

export default {
  meta: { name: "project" },
  rules: { "no-packed-lines": noPackedLines },
};
