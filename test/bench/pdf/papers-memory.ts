import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { createInMemorySigner } from "#test/functions/adapters/pdf/in-memory-signer.ts";
import { medalDecision } from "#test/functions/adapters/pdf/sample-decisions.ts";

/**
 * Standalone script: renders and signs the longest decision twice and prints its peak memory in MB.
 */
const signer = createInMemorySigner();
for (const at of ["2023-01-08T03:04:05.000Z", "2023-01-08T03:04:06.000Z"]) {
  const pdf = await drawDecision(medalDecision(419));
  await signPdf({ pdf, signer, at, reason: "Ban hành Quyết định", name: "Liên minh" });
}
process.stdout.write(String(process.resourceUsage().maxRSS / 1000));
