import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { makePdf, makeStream } from "#test/functions/adapters/inspection/make-pdf.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";
import { timeRuns } from "./support/timed.ts";

const subject = "inspection of uploads";
const megabyte = 2 ** 20;
const targetMs = 5_000;
const targetMegabytes = 256;
const Measured = z.object({ megabytes: z.number() });

/** Measures upload inspection of a 10 MB scan and of a complete demo dossier. */
export const measureUploadInspection = async (): Promise<Figure[]> => {
  const scan = scannedPdf();
  const dossier = readSampleDossier(readDemoNominees()[0]?.id ?? "", "FLAG_VCA");
  const ofScan = await timeRuns(10, () => assertAccepted(scan));
  const ofDossier = await timeRuns(20, async () => {
    for (const { bytes } of dossier) await assertAccepted(bytes);
  });
  const time = { subject, unit: "ms", aim: targetMs } as const;
  return [
    { ...time, figure: "a PDF of 10 MB, p50", isHeadline: true, value: median(ofScan) },
    { ...time, figure: `a dossier of ${dossier.length} files, p50`, value: median(ofDossier) },
    {
      subject,
      figure: "a PDF of 10 MB, memory of a process",
      unit: "MB",
      value: await megabytesFor(scan),
      aim: targetMegabytes,
    },
  ];
};

/** Builds a PDF of ten incompressible images, like a scanner's output. */
const scannedPdf = () =>
  makePdf(
    Object.fromEntries(
      Array.from({ length: 10 }, (_, at) => [
        at + 4,
        makeStream("/Type /XObject /Subtype /Image /Filter /DCTDecode", randomBytes(megabyte)),
      ]),
    ),
  );

const assertAccepted = async (bytes: Uint8Array) => {
  const { outcome } = await inspectFile({ bytes, declaredType: "" });
  if (outcome !== "accepted") throw new Error("an honest file was refused");
};

const megabytesFor = async (bytes: Uint8Array): Promise<number> => {
  await using folder = await createTempFolder();
  const file = join(folder.path, "scan.pdf");
  writeFileSync(file, bytes);
  const program = join(import.meta.dirname, "../functions/adapters/inspection/measure-inspection.ts");
  const stdout = execFileSync(process.execPath, [program, file], { encoding: "utf8" });
  return Measured.parse(JSON.parse(stdout)).megabytes;
};
