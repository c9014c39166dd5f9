import { expect, it } from "vitest";
import { checkArchivedPdf, type InspectedPdf } from "#functions/audit/checks/check-pdf.rules.ts";
import type { Decision } from "#schemas/decision.ts";

const at = "2022-10-20T03:00:00.000Z";
const digest = "a".repeat(64);
const decision = { number: 1, file: { sha256: digest, size: 100 }, approval: { at } } as Decision;
const pdf: InspectedPdf = {
  digest,
  size: 100,
  valid: true,
  coversWholeFile: true,
  signedBy: "the system's key",
  hasReceipt: false,
  reason: `01/QĐ-LMHTXVN, ${at}`,
  certificate: null,
  stamp: null,
};

it.each<[string, Partial<InspectedPdf>, string[]]>([
  ["nothing", {}, []],
  ["another size", { size: 101 }, ["bytes of the PDF: the record says 100, but it is 101"]],
  [
    "a problem of the certificate",
    { certificate: { name: "Liên minh", sample: false, problems: ["expired"] } },
    ["expired"],
  ],
  ["a problem of the timestamp", { stamp: { at, authority: "TSA", problems: ["untrusted"] } }, ["untrusted"]],
])("reports %s in an archived PDF", (_what, change, findings) => {
  const checks = checkArchivedPdf(decision, { ...pdf, ...change }, "the system's key");
  expect(checks.flatMap(({ differences }) => differences)).toEqual(findings);
});
