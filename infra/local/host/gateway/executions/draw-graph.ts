import { markup, type Markup } from "../../../emulators/plain-page.ts";
import type { Definition } from "../../../emulators/states/language/definition.ts";
import { type Edge, listEdges, waitsForToken } from "./machine-graph.ts";

/*
 * The states form one column, in the definition's order, so that the graph fits a phone. An edge to any state but the
 * next runs in a lane: on the right if it leads down, and on the left if it leads up.
 */
const box = { width: 190, height: 32 };
const rowHeight = 56;
const laneWidth = 22;

type Route = Edge & { readonly fromRow: number; readonly toRow: number; readonly lane: number };

/** Draws a machine as SVG. `path` holds the states entered, in order; the last one is marked. */
export function drawGraph(definition: Definition, path: readonly string[], description: string): Markup {
  const names = Object.keys(definition.States);
  const routes = assignLanes(listEdges(definition), names);
  const margin = (Math.max(0, ...routes.map(({ lane }) => lane)) + 1) * laneWidth;

  const isTaken = ({ from, to }: Edge) => path.some((name, index) => name === from && path[index + 1] === to);
  const edges = routes.map((route) => drawEdge(route, isTaken(route)));
  const nodes = Object.entries(definition.States).map(([name, state], row) => drawState(name, state, row, path));

  const height = (names.length - 1) * rowHeight + box.height + 4;
  return markup`<svg class="graph" role="img" aria-label="${description}" viewBox="${-margin} -2 ${box.width + 2 * margin} ${height}">${edges}${nodes}</svg>`;
}

function drawState(name: string, state: Definition["States"][string], row: number, path: readonly string[]): Markup {
  const visits = path.filter((entered) => entered === name).length;
  const kind = classifyState(name, path);
  const cornerRadius = state.Type === "Choice" ? box.height / 2 : 4;
  return markup`<g class="state ${kind}" transform="translate(0 ${row * rowHeight})"><rect width="${box.width}" height="${box.height}" rx="${cornerRadius}"/>${waitsForToken(state) && markup`<path d="M7 0v${box.height}M${box.width - 7} 0v${box.height}"/>`}<text x="${box.width / 2}" y="21">${name}${visits > 1 && ` ×${visits}`}</text></g>`;
}

function classifyState(name: string, path: readonly string[]): "current" | "taken" | "" {
  if (name === path.at(-1)) return "current";
  return path.includes(name) ? "taken" : "";
}

/** Shorter edges get the inner lanes, which keeps crossings few. Lane 0 is the column itself. */
function assignLanes(edges: readonly Edge[], names: readonly string[]): readonly Route[] {
  const routes: Route[] = [];
  const spans = edges.map((edge) => ({ ...edge, fromRow: names.indexOf(edge.from), toRow: names.indexOf(edge.to) }));
  type Span = (typeof spans)[number];
  const top = ({ fromRow, toRow }: Span) => Math.min(fromRow, toRow);
  const bottom = ({ fromRow, toRow }: Span) => Math.max(fromRow, toRow);

  for (const span of spans.toSorted((a, b) => bottom(a) - top(a) - (bottom(b) - top(b)))) {
    const beside = routes.filter(
      (other) => leadsDown(other) === leadsDown(span) && top(other) < bottom(span) && top(span) < bottom(other),
    );
    const lane = span.toRow === span.fromRow + 1 ? 0 : Math.max(0, ...beside.map((other) => other.lane)) + 1;
    routes.push({ ...span, lane });
  }
  return routes;
}

const leadsDown = ({ fromRow, toRow }: Pick<Route, "fromRow" | "toRow">): boolean => toRow > fromRow;

function drawEdge(route: Route, isTaken: boolean): Markup {
  const { fromRow, toRow, lane, label } = route;
  const draw = (line: string, head: string, labelPlace: string) =>
    markup`<g class="edge${isTaken && " taken"}"><path class="line" d="${line}"/><path d="${line.replace(/^.*L/u, "M")}${head}z"/><text transform="${labelPlace}"${lane > 0 && markup` text-anchor="middle"`}>${label}</text></g>`;

  if (lane === 0) {
    const [x, y] = [box.width / 2, toRow * rowHeight];
    return draw(`M${x} ${y - rowHeight + box.height}L${x} ${y - 2}`, "l-4 -7h8", `translate(${x + 8} ${y - 9})`);
  }

  const side = leadsDown(route) ? 1 : -1;
  const edgeX = leadsDown(route) ? box.width : 0;
  const laneX = edgeX + side * lane * laneWidth;
  // Each lane meets a box at its own height, so that edges do not merge.
  const inset = side * (16 - 8 * Math.min(lane, 3));
  const fromY = fromRow * rowHeight + box.height / 2 + inset;
  const toY = toRow * rowHeight + box.height / 2 - inset;
  return draw(
    `M${edgeX} ${fromY}H${laneX}V${toY}L${edgeX + side * 2} ${toY}`,
    `l${side * 7} -4v8`,
    `translate(${laneX + side * 5} ${(fromY + toY) / 2}) rotate(${side * 90})`,
  );
}
