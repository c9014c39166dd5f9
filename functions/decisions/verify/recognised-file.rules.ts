import { certificateHeadline, isPrintedName } from "#functions/nominations/letters/certificate.rules.ts";
import type { AmendmentSummary } from "#schemas/decision.ts";
import type { AmendedLine } from "#schemas/documents/amended-line.ts";
import type { NumberInYear, ProducedDocument } from "#schemas/documents/produced-document.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { listSignedAwards } from "../archive/signed-awards.rules.ts";
import type { SignedDocument } from "../archive/signed-record.rules.ts";

/** How certificates compare with their signed decision today. The first that applies is reported. */
const certificateStatuses = ["unconfirmed", "unlisted", "revoked", "corrected", "current"] as const;
type CertificateStatus = (typeof certificateStatuses)[number];

/** Which of the system's documents a file that a visitor compares on `/verify` is, or claims to be. */
export type VisitorFileIdentity = {
  readonly kind: ProducedDocument["kind"];
  /** The system produced exactly these bytes. Otherwise the file only says that it is of this kind. */
  readonly isOnRecord: boolean;
  readonly decision?: { readonly number: string; readonly path: string; readonly of: NumberInYear };
  readonly certificates?: { readonly count: number; readonly status: CertificateStatus };
};

/** Compares the award, names, posts and units on certificates with the signed decision and its amendments. */
export function judgeCertificates(
  { award, holders }: Extract<ProducedDocument, { kind: "certificates" }>,
  paper: SignedDocument | undefined,
  amendedBy: readonly AmendmentSummary[],
): NonNullable<VisitorFileIdentity["certificates"]> {
  const count = holders.length;
  if (!paper) return { count, status: "unconfirmed" };
  if (certificateHeadline(paper.record.award).award !== award) return { count, status: "unlisted" };

  const awards = listSignedAwards(paper, amendedBy, undefined);
  const changes = amendedBy.flatMap((amendment) => amendment.changes);
  const statuses = holders.map(({ name, about = "", rollNumber }): CertificateStatus => {
    // A roll number such as `05.02/2023` holds the position in the decision's list.
    const line = awards[Number(/\.(\d+)\//u.exec(rollNumber)?.[1]) - 1];
    if (!line) return "unlisted";

    const { nominee, amendedLine = {}, revokedBy } = line.row;
    const renames = changes.filter((c) => c.nominationId === line.nominationId && c.part === "name");
    const signedNames = [nominee, ...renames.map(({ to }) => to)];
    if (!signedNames.some((signed) => isPrintedName(name, signed))) return "unlisted";
    if (revokedBy !== undefined) return "revoked";
    return isPrintedName(name, getPresentRowName(line.row)) && printsAmendedParts(about, amendedLine)
      ? "current"
      : "corrected";
  });

  const status = certificateStatuses.find((candidate) => statuses.includes(candidate));
  return { count, status: status ?? "unlisted" };
}

/** `about` is the post and then the place. A file that was recorded before data format 20 has none on record. */
function printsAmendedParts(about: string, { kind, place }: AmendedLine): boolean {
  const hasPost = !kind || `${about},`.startsWith(`${kind.to},`);
  return hasPost && (!place || `, ${about}`.endsWith(`, ${place.to}`));
}
