import { checkSignedCopy } from "#functions/adapters/signature/check-signed-copy.ts";
import type { SignedCopyRequest } from "#functions/ports/nominations/submissions.ts";
import { judgeUploads } from "#functions/submissions/signed-copy.rules.ts";

/** Checks a PDF and judges it as a province's signed paper, which is drawn and filed at `at`. */
export function judgeCopy({ at, ...request }: SignedCopyRequest & { readonly at: string }) {
  const upload = { type: "pdf", copyFacts: checkSignedCopy(request) } as const;
  const { problem, signatures } = judgeUploads({ createdAt: at }, [upload], at);
  if (signatures?.doubts) return { outcome: problem ?? "unconfirmed", doubts: signatures.doubts };
  return { outcome: problem ?? "verified", ...signatures };
}

export const findProblem = (signed: Uint8Array, { isBlank = false } = {}) =>
  checkSignedCopy({ signed, isBlank }).problem;
