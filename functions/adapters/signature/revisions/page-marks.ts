import { InvalidFile } from "../../inspection/invalid-file.ts";
import type { CheckBudget } from "./check-budget.ts";
import type { Resolved, ResolvedDictionary } from "./resolved-objects.ts";

/** Something that a content stream draws. Lengths are in points, and `y` counts from the page's foot. */
type Mark = {
  /** The lowest point of a picture or path, or the baseline of a text. */
  readonly y: number;
  readonly pictureArea?: number;
};

type Matrix = readonly number[];
const identity: Matrix = [1, 0, 0, 1, 0, 0];

const multiply = (
  [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: Matrix,
  [g = 1, h = 0, i = 0, j = 1, k = 0, l = 0]: Matrix,
): Matrix => [a * g + b * i, a * h + b * j, c * g + d * i, c * h + d * j, e * g + f * i + k, e * h + f * j + l];

/** Strings and comments are matched whole, so that their letters are not read as operators. */
const tokenPattern = /\((?:\\[^]|[^\\)])*\)?|<[\da-f\s]*>|%.*|\/?[^\s()<>[\]{}/%]+/giu;

/** Far more than any program nests, or passes to one operator. */
const maxStackSize = 100_000;

/** Follows the operators of ISO 32000-1, chapters 8 and 9. A form is read once, which also ends a circle of forms. */
export function* iterateMarks(
  operators: string,
  resources: ResolvedDictionary | undefined,
  budget: CheckBudget,
  start: Matrix = identity,
  seenForms = new Set<Resolved>(),
): Generator<Mark, undefined> {
  const savedMatrices: Matrix[] = [];
  let matrix = start;
  let text: TextPosition = { line: identity, leading: 0 };

  for (const operation of iterateOperations(operators, budget)) {
    const { operator, operands, lastName } = operation;
    if (operator === "q") pushWithinLimit(savedMatrices, matrix);
    if (operator === "Q") matrix = savedMatrices.pop() ?? start;
    if (operator === "cm") matrix = multiply(operands, matrix);
    text = moveText(text, operation);

    const y = findDrawnY(operation, matrix, text);
    if (y !== undefined) yield { y };
    if (operator === "Do") yield* iterateObjectMarks(lastName, resources, budget, matrix, seenForms);
  }
}

function pushWithinLimit<Item>(stack: Item[], item: Item): void {
  if (stack.push(item) > maxStackSize) throw new InvalidFile("decompression-bomb", "objects");
}

type Operation = {
  readonly operator: string;
  /** Only the numeric operands. */
  readonly operands: readonly number[];
  /** The last PDF name before the operator, without its slash. */
  readonly lastName: string;
};

function* iterateOperations(operators: string, { passing }: CheckBudget): Generator<Operation> {
  let operands: number[] = [];
  let lastName = "";
  for (const [token] of operators.matchAll(tokenPattern)) {
    passing.spend();
    if (token.startsWith("/")) lastName = token.slice(1);
    if (/^[-+.\d]/u.test(token)) pushWithinLimit(operands, Number(token));
    if (!/^[a-z'"]/iu.test(token)) continue;

    yield { operator: token, operands, lastName };
    operands = [];
  }
}

/** The start of the current line of text, and the distance to the next line. */
type TextPosition = { readonly line: Matrix; readonly leading: number };

function moveText(position: TextPosition, { operator, operands }: Operation): TextPosition {
  const { line, leading } = position;
  const [x = 0, y = 0] = operands;
  switch (operator) {
    case "BT":
      return { line: identity, leading };
    case "Tm":
      return { line: operands, leading };
    case "TL":
      return { line, leading: x };
    case "Td":
      return { line: translate(line, x, y), leading };
    case "TD":
      return { line: translate(line, x, y), leading: -y };
    case "T*":
    case "'":
    case '"':
      return { line: translate(line, 0, -leading), leading };
    default:
      return position;
  }
}

const textOperators = new Set(["Tj", "TJ", "'", '"']);
const pathOperators = new Set(["m", "l", "c", "v", "y"]);

/** A picture fills this rectangle of its own coordinates. */
const unitSquare = [0, 0, 1, 1];

/** Returns where on the page an operation draws text, a path, an inline picture or a shading. */
function findDrawnY({ operator, operands }: Operation, matrix: Matrix, { line }: TextPosition): number | undefined {
  if (textOperators.has(operator)) return toPageY(matrix, line[4] ?? 0, line[5] ?? 0);
  if (pathOperators.has(operator)) return toPageY(matrix, operands.at(-2) ?? 0, operands.at(-1) ?? 0);
  if (operator === "re") return findLowestY(matrix, operands);
  if (operator === "BI" || operator === "sh") return findLowestY(matrix, unitSquare);
  return undefined;
}

/** Yields what the picture or form with this resource name draws. */
function* iterateObjectMarks(
  name: string,
  resources: ResolvedDictionary | undefined,
  budget: CheckBudget,
  matrix: Matrix,
  seenForms: Set<Resolved>,
): Generator<Mark, undefined> {
  const object = resources?.getDictionary("XObject")?.get(name);
  if (object?.kind !== "stream" || seenForms.has(object)) return;

  const { dictionary, data } = object;
  if (dictionary.getName("Subtype") === "Image") {
    const [a = 1, b = 0, c = 0, d = 1] = matrix;
    yield { y: findLowestY(matrix, unitSquare), pictureArea: Math.abs(a * d - b * c) };
    return;
  }

  const formMatrix = multiply(dictionary.getArray("Matrix")?.numbers() ?? [], matrix);
  const formResources = dictionary.getDictionary("Resources") ?? resources;
  yield* iterateMarks(data.readOperators(), formResources, budget, formMatrix, seenForms.add(object));
}

function findLowestY(matrix: Matrix, [x = 0, y = 0, width = 0, height = 0]: readonly number[]): number {
  return Math.min(
    toPageY(matrix, x, y),
    toPageY(matrix, x + width, y),
    toPageY(matrix, x, y + height),
    toPageY(matrix, x + width, y + height),
  );
}

const toPageY = (matrix: Matrix, x: number, y: number): number => translate(matrix, x, y)[5] ?? 0;

const translate = (matrix: Matrix, x: number, y: number): Matrix => multiply([1, 0, 0, 1, x, y], matrix);
