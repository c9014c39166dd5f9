import { decodePDFRawStream, PDFArray, PDFDict, PDFName, PDFNumber, type PDFPage, PDFRawStream } from "pdf-lib";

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

export const readOperators = (stream: PDFRawStream): string =>
  Buffer.from(decodePDFRawStream(stream).decode()).toString("latin1");

export function listContentStreams({ doc, node }: PDFPage): PDFRawStream[] {
  const contents = node.Contents();
  return (contents instanceof PDFArray ? contents.asArray() : [contents]).map((entry) => {
    const stream = doc.context.lookup(entry);
    if (!(stream instanceof PDFRawStream)) throw new TypeError("Page content is not a stream");
    return stream;
  });
}

/** Follows the operators of ISO 32000-1, chapters 8 and 9. A form is read once, which also ends a circle of forms. */
export function listMarks(
  operators: string,
  resources: PDFDict | undefined,
  start: Matrix = identity,
  seenForms = new Set<PDFRawStream>(),
): Mark[] {
  const marks: Mark[] = [];
  const saved: Matrix[] = [];
  let [matrix, line, leading, name] = [start, identity, 0, ""];
  let operands: number[] = [];
  const yOf = (x: number, y: number) => multiply([1, 0, 0, 1, x, y], matrix)[5] ?? 0;
  const lowestOf = (x: number, y: number, width: number, height: number) =>
    Math.min(yOf(x, y), yOf(x + width, y), yOf(x, y + height), yOf(x + width, y + height));
  const drawObject = () => {
    const object = resources?.lookupMaybe(PDFName.of("XObject"), PDFDict)?.lookup(PDFName.of(name));
    if (!(object instanceof PDFRawStream) || seenForms.has(object)) return;
    const [a = 1, b = 0, c = 0, d = 1] = matrix;
    if (object.dict.lookup(PDFName.of("Subtype")) === PDFName.of("Image")) {
      marks.push({ y: lowestOf(0, 0, 1, 1), pictureArea: Math.abs(a * d - b * c) });
      return;
    }
    const entries = object.dict.lookupMaybe(PDFName.of("Matrix"), PDFArray)?.asArray() ?? [];
    const own = entries.map((entry) => (entry instanceof PDFNumber ? entry.asNumber() : 0));
    const inner = object.dict.lookupMaybe(PDFName.of("Resources"), PDFDict) ?? resources;
    for (const mark of listMarks(readOperators(object), inner, multiply(own, matrix), seenForms.add(object)))
      marks.push(mark);
  };
  for (const [token] of operators.matchAll(tokenPattern)) {
    if (token.startsWith("/")) name = token.slice(1);
    if (/^[-+.\d]/u.test(token)) operands.push(Number(token));
    if (!/^[a-z'"]/iu.test(token)) continue;
    const [x = 0, y = 0, width = 0, height = 0] = operands;
    if (token === "q") saved.push(matrix);
    if (token === "Q") matrix = saved.pop() ?? start;
    if (token === "cm") matrix = multiply(operands, matrix);
    if (token === "BT" || token === "Tm") line = token === "BT" ? identity : operands;
    if (token === "TL" || token === "TD") leading = token === "TL" ? x : -y;
    if (token === "Td" || token === "TD") line = multiply([1, 0, 0, 1, x, y], line);
    if (["T*", "'", '"'].includes(token)) line = multiply([1, 0, 0, 1, 0, -leading], line);
    if (["Tj", "TJ", "'", '"'].includes(token)) marks.push({ y: yOf(line[4] ?? 0, line[5] ?? 0) });
    if (["m", "l", "c", "v", "y"].includes(token)) marks.push({ y: yOf(operands.at(-2) ?? 0, operands.at(-1) ?? 0) });
    if (token === "re") marks.push({ y: lowestOf(x, y, width, height) });
    if (token === "BI" || token === "sh") marks.push({ y: lowestOf(0, 0, 1, 1) });
    if (token === "Do") drawObject();
    operands = [];
  }
  return marks;
}
