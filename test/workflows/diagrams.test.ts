import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Definition } from "#infra/local/emulators/states/language/definition.ts";
import { listEdges, waitsForToken } from "#infra/local/host/gateway/executions/machine-graph.ts";
import { stateMachines } from "#workflows/definitions.ts";

const readmePath = join(import.meta.dirname, "../../workflows/README.md");

const idOf = (state: string) => state.replaceAll(/\W/gu, "");

function drawMermaid(definition: Definition): readonly string[] {
  const nodes = Object.entries(definition.States).map(([name, state]) => {
    const shape = state.Type === "Choice" ? `([${name}])` : waitsForToken(state) ? `[[${name}]]` : `[${name}]`;
    return idOf(name) + shape;
  });
  const edges = listEdges(definition).map(
    ({ from, to, label }) => `${idOf(from)} -->${label === "" ? "" : `|${label}|`} ${idOf(to)}`,
  );
  return [...nodes, ...edges];
}

it("the README's diagrams are those of the definitions; run this file with -u to redraw them", async () => {
  let readme = readFileSync(readmePath, "utf8");
  for (const [machine, { source }] of Object.entries(stateMachines)) {
    const heading = `  %% Generated from ${machine}.asl.json\n`;
    expect(readme).toContain(heading);
    const lines = drawMermaid(Definition.parse(JSON.parse(source))).map((line) => `  ${line}\n`);
    readme = readme.replace(new RegExp(`${heading}[^\`]*`, "u"), () => heading + lines.join(""));
  }
  await expect(readme).toMatchFileSnapshot(readmePath);
});
