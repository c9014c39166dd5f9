import type { Deps } from "#functions/ports/deps.ts";
import type { ProducedDocument } from "#schemas/documents/produced-document.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { loadSignedCopies } from "../archive/signed-copies.ts";
import { loadVerifiedDecision, type SignedFileDeps } from "../archive/signed-file.ts";
import { judgeCertificates, type VisitorFileIdentity } from "./recognised-file.rules.ts";

/**
 * Finds out what a visitor's file is. `claimed` is what the file says about itself, which is known only for an upload.
 * Returns undefined if the file is neither on record nor claims anything.
 */
export async function recogniseFile(
  deps: SignedFileDeps & Pick<Deps, "decisions" | "issued">,
  sha256: string,
  claimed?: ProducedDocument,
): Promise<VisitorFileIdentity | undefined> {
  const indexed = await deps.issued.findDocument(sha256);
  const document = indexed ?? (await findStoredDecision(deps, sha256)) ?? claimed;
  if (!document) return undefined;

  const isOnRecord = indexed !== undefined;
  if (!("number" in document)) return { kind: document.kind, isOnRecord };

  const { number, year } = document;
  const stored = await deps.decisions.findByNumber(number, year);
  const verified = await loadVerifiedDecision(deps, number, year, stored);
  const decision = {
    number: formatDecisionNumber(number),
    path: routes.verifyDecision(number, year),
    of: { number, year },
  };

  if (document.kind === "decision") {
    const { current = verified?.file, replacements } = await loadSignedCopies(deps, verified?.paper?.record);
    const hashes = [current?.sha256, ...replacements.map(({ replaces }) => replaces)];
    return { kind: "decision", isOnRecord: hashes.includes(sha256), decision };
  }

  const certificates = judgeCertificates(document, verified?.paper, verified?.amendedBy ?? []);
  return { kind: "certificates", isOnRecord, decision, certificates };
}

/** Decisions of data formats 1 to 3 may not be indexed yet. */
async function findStoredDecision(
  { decisions }: Pick<Deps, "decisions">,
  sha256: string,
): Promise<ProducedDocument | undefined> {
  const { number, date } = (await decisions.findByFileHash(sha256)) ?? {};
  if (number === undefined || date === undefined) return undefined;
  return { kind: "decision", number, year: yearOf(date) };
}
