import { constants, createInflate, createInflateRaw, inflateRawSync, inflateSync } from "node:zlib";
import { maxDossierFileBytes } from "#schemas/files/dossier.ts";
import { startInspectionTimer, type TimeLimits } from "./inspection-timer.ts";
import { InvalidFile } from "./invalid-file.ts";

/**
 * Resource limits for inspecting one file. A file that exceeds them is rejected: Lambda memory is limited and the user
 * is waiting.
 */
export type InspectionLimits = TimeLimits & {
  readonly bytes: number;
  readonly pages: number;
  /** Maximum width times height of one image. */
  readonly pixels: number;
  /** Maximum decompressed size of all parts of a PDF or Word file together. Images are limited by `pixels` instead. */
  readonly inflatedBytes: number;
  /** Maximum size of a single part that must be held in memory. */
  readonly bufferedBytes: number;
  /** Maximum number of parsed values in a PDF, or of XML tags in a Word file. */
  readonly values: number;
};

/** The default resource limits for inspecting a dossier file. */
export const defaultInspectionLimits: InspectionLimits = {
  bytes: maxDossierFileBytes,
  cpuMs: 4_000,
  wallMs: 45_000,
  retryMs: 45_000,
  pages: 500,
  // The largest phone cameras have 200 megapixels.
  pixels: 210 * 10 ** 6,
  inflatedBytes: 192 * 2 ** 20,
  bufferedBytes: 24 * 2 ** 20,
  values: 3_000_000,
};

/** The budget charged for recording one PDF object's location, in units of one parsed value. */
export const pdfObjectCost = 16;

/** Deflate compresses at most 1,032:1. Legitimate parts above `suspiciousSizeBytes` stay far below this ratio. */
const suspiciousRatio = 500;
const suspiciousSizeBytes = 8 * 2 ** 20;

/**
 * Streams are decompressed in the thread pool, where one file's CPU time cannot be measured. It is estimated from their
 * number and size.
 */
const cpuMsPerStream = 0.2;
const inflatedBytesPerCpuMs = 250_000;

type Format = "zlib" | "raw";

/** Tracks the time, values and decompressed bytes spent on one file. Throws `InvalidFile` when a limit is exceeded. */
export type InspectionBudget = ReturnType<typeof createInspectionBudget>;

/** Creates the resource budget for one file and starts its timer. */
export function createInspectionBudget(limits: InspectionLimits) {
  const timer = startInspectionTimer(limits);
  let values = 0;
  let inflated = 0;

  const spend = (cost = 1) => {
    const before = values;
    values += cost;
    if (values > limits.values) throw new InvalidFile("decompression-bomb", "objects");
    if (before >> 12 !== values >> 12) timer.checkCpu();
  };

  const charge = (compressed: number, decompressed: number) => {
    const ratio = decompressed / Math.max(compressed, 1);
    if (inflated + decompressed > limits.inflatedBytes) throw new InvalidFile("decompression-bomb", "size");
    if (decompressed > suspiciousSizeBytes && ratio > suspiciousRatio)
      throw new InvalidFile("decompression-bomb", "ratio");
  };

  /** Charges bytes that were unpacked by other means than `inflate`. */
  const spendBytes = (length: number): void => {
    timer.checkCpu();
    inflated += length;
    if (inflated > limits.inflatedBytes) throw new InvalidFile("decompression-bomb", "size");
  };

  /** Decompresses a whole part into memory, for parsing. */
  const inflate = (compressed: Uint8Array, format: Format): Buffer => {
    timer.checkCpu();
    const decompress = format === "raw" ? inflateRawSync : inflateSync;
    const ceiling = Math.min(limits.bufferedBytes, limits.inflatedBytes - inflated);
    const decompressed = inflateOrRefuse(() =>
      decompress(compressed, {
        maxOutputLength: Math.max(ceiling, 1),
        finishFlush: constants.Z_SYNC_FLUSH,
      }),
    );
    charge(compressed.length, decompressed.length);
    inflated += decompressed.length;
    return decompressed;
  };

  /**
   * Decompresses a part as a stream without retaining it, and returns its length. Calls `onChunk` with the length so
   * far and each chunk.
   */
  const measure = async (
    compressed: Uint8Array,
    format: Format,
    onChunk: (length: number, chunk: Buffer) => void,
  ): Promise<number> => {
    timer.addCpu(cpuMsPerStream);
    timer.checkCpu();
    const stream = (format === "raw" ? createInflateRaw : createInflate)({
      chunkSize: 2 ** 16,
      finishFlush: constants.Z_SYNC_FLUSH,
    });
    stream.end(compressed);
    const chunks: AsyncIterator<unknown, unknown> = stream[Symbol.asyncIterator]();
    let length = 0;
    try {
      for (;;) {
        const { value: chunk } = await timer.wait(chunks.next());
        if (!Buffer.isBuffer(chunk)) return length;
        length += chunk.length;
        onChunk(length, chunk);
        timer.addCpu(chunk.length / inflatedBytesPerCpuMs);
        timer.checkCpu();
      }
    } catch (error) {
      throw error instanceof InvalidFile ? error : new InvalidFile("damaged", "inflate");
    } finally {
      stream.destroy();
    }
  };

  /** Like `measure`, but also enforces the file's limits on decompressed size and compression ratio. */
  const measureCharged = async (
    compressed: Uint8Array,
    format: Format,
    onChunk?: (chunk: Buffer) => void,
  ): Promise<number> => {
    const length = await measure(compressed, format, (lengthSoFar, chunk) => {
      charge(compressed.length, lengthSoFar);
      onChunk?.(chunk);
    });
    inflated += length;
    return length;
  };

  return { limits, checkCpu: timer.checkCpu, spend, spendBytes, inflate, measure, measureCharged };
}

function inflateOrRefuse(decompress: () => Buffer): Buffer {
  try {
    return decompress();
  } catch (error) {
    const tooLarge = error instanceof RangeError;
    throw tooLarge ? new InvalidFile("decompression-bomb", "size") : new InvalidFile("damaged", "inflate");
  }
}
