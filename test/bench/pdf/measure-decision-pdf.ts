import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { signPdf, type SigningRequest } from "#functions/adapters/signature/kms-decision-signer.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { Figure } from "../support/figure.ts";
import { median } from "../support/percentile.ts";
import { timeRuns, timeInterleaved } from "../support/timed.ts";
import { renderDecisionWithPdfkit } from "./pdfkit-decision.ts";

const subject = "decisions on paper";

type Targets = { readonly ms: number; readonly kilobytes?: number };

/**
 * Measures rendering and signing a decision against pdfkit rendering only its text. The two
 * alternate so that machine load affects them equally.
 */
export const measureDecisionPdf = async (
  what: string,
  paper: DecisionDocument,
  times: number,
  signing: Omit<SigningRequest, "pdf">,
  { ms, kilobytes }: Targets,
): Promise<Figure[]> => {
  const pdf = await drawDecision(paper);
  const signed = await signPdf({ pdf, ...signing });
  const drawing = await timeRuns(times, () => drawDecision(paper));
  const [whole = [], other = []] = await timeInterleaved(times, [
    async () => signPdf({ pdf: await drawDecision(paper), ...signing }),
    () => renderDecisionWithPdfkit(paper),
  ]);
  const of = (figure: string) => ({ subject, figure: `${what}: ${figure}` });
  return [
    { ...of("drawing, p50"), value: median(drawing), unit: "ms" },
    { ...of("drawn and signed, p50"), isHeadline: true, value: median(whole), unit: "ms", aim: ms },
    { ...of("pdfkit, its text alone, p50"), value: median(other), unit: "ms" },
    { ...of("ours to pdfkit's"), value: median(whole) / median(other), unit: "×", aim: 1 },
    {
      ...of("signed file"),
      value: signed.length / 1000,
      unit: "KB",
      ...(kilobytes !== undefined && { aim: kilobytes }),
    },
  ];
};

/**
 * Measures the peak memory of a bundled process that renders and signs the longest decision, with
 * the heap limited to 96 MB and unlimited.
 */
export const measurePeakMemory = async (): Promise<Figure[]> => {
  const folder = await mkdtemp(join(tmpdir(), "bench-paper-"));
  const program = join(folder, "papers-memory.mjs");
  await build({
    entryPoints: [join(import.meta.dirname, "papers-memory.ts")],
    outfile: program,
    bundle: true,
    minify: true,
    platform: "node",
    format: "esm",
    banner: { js: "import{createRequire as r}from'node:module';const require=r(import.meta.url);" },
  });
  const taken = async (...flags: readonly string[]) =>
    Number((await promisify(execFile)(process.execPath, [...flags, program])).stdout);
  const held = await taken("--max-old-space-size=96", "--max-semi-space-size=2");
  const free = await taken();
  await rm(folder, { recursive: true });
  const of = (figure: string) => ({ subject, figure: `419 awardees: ${figure}`, unit: "MB" }) as const;
  return [
    { ...of("memory of a process, heap of 96 MB"), value: held, aim: 150 },
    { ...of("memory of a process, heap unlimited"), value: free },
  ];
};
