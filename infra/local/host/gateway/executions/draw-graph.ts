import { markup, type Markup } from "../../../emulators/plain-page.ts";
import type { Definition } from "../../../emulators/states/language/definition.ts";
import { type Edge, listEdges, waitsForToken } from "./machine-graph.ts";

/*
 * The states form one column, in the definition's order, so that the graph fits a phone. An edge to any state but the
 * next runs in a lane: on the right if it leads down, and on the left if it leads up. Edges with the same label and
 * target share a lane.
 */
const box = { width: 190, height: 32 };
const rowHeight = 56;
const laneWidth = 22;
const left = -1;
const right = 1;

type Span = Edge & { readonly fromRow: number; readonly toRow: number };

/** The edges of one lane, with the rows that they cover. */
type Bundle = { readonly spans: readonly Span[]; readonly side: number; readonly top: number; readonly bottom: number };

type Route = Span & { readonly side: number; readonly lane: number; readonly isShared: boolean };

/** Draws a machine as SVG. `path` holds the states entered, in order; the last one is marked. */
export function drawGraph(definition: Definition, path: readonly string[], description: string): Markup {
  const names = Object.keys(definition.States);
  const routes = assignLanes(listEdges(definition), names);
  const margin = (Math.max(0, ...routes.map(({ lane }) => lane)) + 1) * laneWidth;

  const isTaken = ({ from, to }: Edge) => path.some((name, index) => name === from && path[index + 1] === to);
  // In a shared lane, the others' dashes would otherwise cover a taken edge.
  const takenLast = routes.toSorted((a, b) => Number(isTaken(a)) - Number(isTaken(b)));
  const edges = takenLast.map((route) => drawEdge(route, isTaken(route)));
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
  const spans = edges.map((edge) => ({ ...edge, fromRow: names.indexOf(edge.from), toRow: names.indexOf(edge.to) }));
  const bundles = bundleSpans(spans).toSorted((a, b) => a.bottom - a.top - (b.bottom - b.top));

  const placed: (Bundle & { readonly lane: number })[] = [];
  for (const bundle of bundles) {
    const beside = placed.filter(
      (other) => other.side === bundle.side && other.top < bundle.bottom && bundle.top < other.bottom,
    );
    const lane = bundle.spans.every(leadsToNextRow) ? 0 : Math.max(0, ...beside.map((other) => other.lane)) + 1;
    placed.push({ ...bundle, lane });
  }

  return placed.flatMap(({ spans: members, side, lane }) =>
    members.map((span) => ({ ...span, side, lane, isShared: members.length > 1 })),
  );
}

/** A shared lane is on the left, because on the right its arrows would strike through the other lanes' labels. */
function bundleSpans(spans: readonly Span[]): Bundle[] {
  const alike = Map.groupBy(spans, ({ label, to }) => `${label} ${to}`);
  return [...alike.values()].flatMap((group) => {
    const labelledInLanes = group.filter((span) => span.label !== "" && !leadsToNextRow(span));
    if (labelledInLanes.length > 1) return toBundle(group, left);
    return group.map((span) => toBundle([span], leadsDown(span) ? right : left));
  });
}

function toBundle(spans: readonly Span[], side: number): Bundle {
  const rows = spans.flatMap(({ fromRow, toRow }) => [fromRow, toRow]);
  return { spans, side, top: Math.min(...rows), bottom: Math.max(...rows) };
}

const leadsDown = ({ fromRow, toRow }: Span): boolean => toRow > fromRow;

const leadsToNextRow = ({ fromRow, toRow }: Span): boolean => toRow === fromRow + 1;

/** Each line starts at its tip, so that the dashes of a shared lane coincide instead of filling each other's gaps. */
function drawEdge(route: Route, isTaken: boolean): Markup {
  const { fromRow, toRow, side, lane, isShared, label } = route;
  const draw = (tip: string, line: string, head: string, labelPlace: string) =>
    markup`<g class="edge${isTaken && " taken"}"><path class="line" d="M${tip}${line}"/><path d="M${tip}${head}z"/><text transform="${labelPlace}"${lane > 0 && markup` text-anchor="middle"`}>${label}</text></g>`;

  if (lane === 0) {
    const [x, y] = [box.width / 2, toRow * rowHeight];
    return draw(`${x} ${y - 2}`, `V${y - rowHeight + box.height}`, "l-4 -7h8", `translate(${x + 8} ${y - 9})`);
  }

  const edgeX = side === right ? box.width : 0;
  const laneX = edgeX + side * lane * laneWidth;
  // Each lane meets a box at its own height, so that edges do not merge.
  const inset = (leadsDown(route) ? 1 : -1) * (16 - 8 * Math.min(lane, 3));
  const fromY = fromRow * rowHeight + box.height / 2 + inset;
  const toY = toRow * rowHeight + box.height / 2 - inset;
  const labelY = isShared ? fromY + (Math.sign(toY - fromY) * rowHeight) / 2 : (fromY + toY) / 2;
  return draw(
    `${edgeX + side * 2} ${toY}`,
    `H${laneX}V${fromY}H${edgeX}`,
    `l${side * 7} -4v8`,
    `translate(${laneX + side * 5} ${labelY}) rotate(${side * 90})`,
  );
}
