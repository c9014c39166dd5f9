import { InvalidFile } from "../../inspection/invalid-file.ts";
import { findDecryptedObjects, listTrailers, openObjectStreams } from "../../inspection/pdf/open-pdf.ts";
import { type ObjectLocation, type PdfObjects, readStreamData } from "../../inspection/pdf/pdf-objects.ts";
import { getDictValue, type PdfValue } from "../../inspection/pdf/pdf-reader.ts";
import type { PdfStream } from "../../inspection/pdf/pdf-streams.ts";
import type { CheckBudget } from "./check-budget.ts";
import { listOneOrMany, type Resolved, ResolvedArray, ResolvedDictionary, type Resolver } from "./resolved-objects.ts";
import { createStreamData, type StreamData } from "./stream-data.ts";

/** A PDF that is scanned once for all its revisions. */
export type OpenedPdf = {
  /** The file from its header on, to which its offsets refer. */
  readonly bytes: Buffer;
  readonly headerOffset: number;
  readonly objects: PdfObjects;
  readonly isEncrypted: boolean;
  readonly budget: CheckBudget;
  readonly streamsByStart: ReadonlyMap<number, PdfStream>;
  /** What one revision has read already, for the others. */
  readonly values: Map<ObjectLocation, PdfValue | undefined>;
  readonly streamData: Map<string, StreamData>;
};

/** The file as it was at an earlier length, with each object's last definition until then. */
export type Revision = {
  readonly file: OpenedPdf;
  readonly bytes: Buffer;
  /** The last trailer's reference to the catalog. */
  readonly root: PdfValue | undefined;
  readonly locate: (number: number) => ObjectLocation | undefined;
  readonly resolve: Resolver;
};

/** Throws `InvalidFile` if the PDF is damaged or exceeds the budget. */
export function openPdf(pdf: Uint8Array, budget: CheckBudget): OpenedPdf {
  const whole = Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length);
  const headerOffset = whole.indexOf("%PDF-");
  if (headerOffset < 0) throw new InvalidFile("damaged", "header");

  const bytes = whole.subarray(headerOffset);
  const { objects, isEncrypted } = findDecryptedObjects(bytes, budget.passing);
  openObjectStreams(objects, budget.passing);
  const streamsByStart = new Map(objects.streams.map((stream) => [stream.start, stream]));
  return {
    bytes,
    headerOffset,
    objects,
    isEncrypted,
    budget,
    streamsByStart,
    values: new Map(),
    streamData: new Map(),
  };
}

/** Reads the file's first `length` bytes, or all of it. An object that ends after them does not belong to them. */
export function readRevision(file: OpenedPdf, length = Infinity): Revision {
  const bytes = file.bytes.subarray(0, Math.max(length - file.headerOffset, 0));
  const locate = (number: number): ObjectLocation | undefined => {
    const locations = file.objects.locations(number);
    file.budget.passing.spend(locations.length);
    let last: ObjectLocation | undefined;
    for (const one of locations) if (one.end <= bytes.length && one.end >= (last?.end ?? 0)) last = one;
    return last;
  };

  const root = listTrailers(file.objects)
    .filter(({ start }) => start < bytes.length)
    .toSorted((a, b) => b.start - a.start)
    .values()
    .map(({ dictionary }) => getDictValue(dictionary, "Root"))
    .find((value) => value !== undefined);
  return { file, bytes, root, locate, resolve: createResolver({ file, bytes, locate }) };
}

/** Returns the stream that is defined at a location, if that holds one. */
export const findStreamAt = ({ streamsByStart }: OpenedPdf, { start, index }: ObjectLocation): PdfStream | undefined =>
  index === undefined ? streamsByStart.get(start) : undefined;

type RevisionSource = Pick<Revision, "bytes" | "file" | "locate">;

function createResolver(source: RevisionSource): Resolver {
  const { file, locate } = source;
  const known = new Map<PdfValue | PdfStream, Resolved>();
  const remember = (key: PdfValue | PdfStream, create: () => Resolved): Resolved => {
    const resolved = known.get(key) ?? create();
    known.set(key, resolved);
    return resolved;
  };

  const resolveStream = (stream: PdfStream): Resolved => {
    const dictionary = new ResolvedDictionary(stream.dictionary, resolve);
    return { kind: "stream", dictionary, data: loadStreamData(source, stream, dictionary) };
  };

  const resolveObject = (number: number): Resolved | undefined => {
    const location = locate(number);
    if (!location) return undefined;
    const stream = findStreamAt(file, location);
    if (stream) return remember(stream, () => resolveStream(stream));

    if (!file.values.has(location)) file.values.set(location, file.objects.read(number, location, file.budget.kept));
    return resolve(file.values.get(location));
  };

  const resolve: Resolver = (value) => {
    file.budget.passing.spend();
    if (value?.kind === "reference") return resolveObject(value.number);
    if (value?.kind === "array") return remember(value, () => new ResolvedArray(value.items, resolve));
    if (value?.kind === "dictionary") return remember(value, () => new ResolvedDictionary(value, resolve));
    return value?.kind === "word" && value.text === "null" ? undefined : value;
  };
  return resolve;
}

/** The length and the filters may stand in other objects, which a later revision can define again. */
function loadStreamData(
  { file, bytes }: RevisionSource,
  stream: PdfStream,
  dictionary: ResolvedDictionary,
): StreamData {
  const length = dictionary.get("Length");
  const stored =
    file.isEncrypted || length?.kind !== "number" ? stream.data : readStreamData(bytes, stream.dataStart, length.value);
  const filters = listOneOrMany(dictionary.get("Filter")).map((one) => (one?.kind === "name" ? one.text : ""));
  file.budget.passing.spend(stored.length >> 12);

  const created = createStreamData(stored, filters, file.budget.kept);
  const key = `${stream.start} ${stored.length} ${filters.join()}`;
  const data = file.streamData.get(key) ?? created;
  file.streamData.set(key, data);
  return data;
}
