import { globSync, readFileSync } from "node:fs";
import ts from "typescript";
import { describe, expect, it } from "vitest";

const textAttributes = new Set(["title", "label", "alt", "placeholder", "aria-label", "summary"]);

/** Finds user-visible text in a JSX file that does not come from a message catalogue. */
const findLiteralTexts = (file: string, source = readFileSync(file, "utf8")): string[] => {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true, ts.ScriptKind.TSX);
  const found: string[] = [];
  const report = (text: string, node: ts.Node) => {
    if (!/\p{L}/u.test(text)) return;
    const { line } = tree.getLineAndCharacterOfPosition(node.getStart());
    found.push(`${file}:${line + 1} ${text.trim()}`);
  };
  const visitNode = (node: ts.Node) => {
    if (ts.isJsxText(node)) report(node.text, node);
    if (ts.isJsxExpression(node) && node.expression && !ts.isJsxAttribute(node.parent)) {
      if (ts.isStringLiteralLike(node.expression)) report(node.expression.text, node);
    }
    if (ts.isJsxAttribute(node) && node.initializer && ts.isStringLiteral(node.initializer)) {
      if (textAttributes.has(node.name.getText())) report(node.initializer.text, node);
    }
    ts.forEachChild(node, visitNode);
  };
  visitNode(tree);
  return found;
};

describe("hard-coded page text", () => {
  it.each([
    ["a text between tags", "<p>Xin chào</p>"],
    ["a text in braces", '<p>{"Xin chào"}</p>'],
    ["a label", '<input aria-label="Tên" />'],
  ])("is detected in %s", (_what, jsx) => {
    expect(findLiteralTexts("sample.tsx", `const x = ${jsx};`)).toHaveLength(1);
  });

  it("is not confused with punctuation or class names", () => {
    expect(findLiteralTexts("sample.tsx", 'const x = <p class="hint"> – {words.next}</p>;')).toEqual([]);
  });

  it("does not occur in any page", () => {
    const files = globSync("functions/**/*.tsx");
    expect(files.length).toBeGreaterThan(20);
    expect(files.flatMap((file) => findLiteralTexts(file))).toEqual([]);
  });
});
