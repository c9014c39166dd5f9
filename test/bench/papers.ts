import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KMSClient } from "@aws-sdk/client-kms";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { kmsSigner } from "#functions/adapters/signature/kms-signer.ts";
import { fontsFolder } from "#infra/installation.ts";
import { createAccess, operator } from "#infra/local/access.ts";
import { startKms } from "#infra/local/emulators/kms/start-kms.ts";
import { createInMemorySigner } from "#test/functions/adapters/pdf/in-memory-signer.ts";
import { flagDecision, medalDecision } from "#test/functions/adapters/pdf/sample-decisions.ts";
import { measureDecisionPdf, measurePeakMemory } from "./pdf/measure-decision-pdf.ts";
import { measureTimestampedPdf } from "./pdf/timestamped-pdf.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";
import { timeRuns } from "./support/timed.ts";

process.env["FONTS_FOLDER"] = fontsFolder;

const subject = "decisions on paper";
const signing = {
  signer: createInMemorySigner(),
  at: "2023-01-08T03:04:05.000Z",
  reason: "Ban hành Quyết định",
  name: "Liên minh Hợp tác xã Việt Nam",
};

/** Measures rendering and signing a one-page decision and the longest real one (419 awardees). */
export const measurePdfs = async (): Promise<Figure[]> => [
  ...(await measureDecisionPdf("one page", flagDecision(), 30, signing, { ms: 25 })),
  ...(await measureDecisionPdf("419 awardees", medalDecision(419), 10, signing, {
    ms: 300,
    kilobytes: 120,
  })),
  await measureTimestampedPdf("419 awardees", medalDecision(419)),
  ...(await measurePeakMemory()),
  await measureKmsSigning(),
];

/** Measures signing through the KMS emulator over HTTP. Excludes the network latency of AWS. */
const measureKmsSigning = async (): Promise<Figure> => {
  const folder = await mkdtemp(join(tmpdir(), "bench-kms-"));
  const access = createAccess("bench");
  const kms = await startKms({ folder, access });
  const client = new KMSClient({
    endpoint: kms.url,
    region: "local",
    credentials: access.credentialsFor(operator),
  });
  try {
    const signer = kmsSigner("alias/decisions", undefined, client);
    const pdf = await drawDecision(flagDecision());
    await signPdf({ ...signing, pdf, signer });
    const times = await timeRuns(20, () => signPdf({ ...signing, pdf, signer }));
    return { subject, figure: "one page: signing by KMS, p50", value: median(times), unit: "ms" };
  } finally {
    client.destroy();
    await kms.close();
    await rm(folder, { recursive: true });
  }
};
