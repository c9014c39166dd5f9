import type { X509Certificate } from "node:crypto";
import type { SignatureReader } from "#functions/ports/decisions.ts";
import type { TrustedRoots } from "#schemas/audit/signing-keys.ts";
import { getCommonName, parsePemCertificates, isRootCertificate, validateCertificateChain } from "./certificates.ts";
import { verifyPdfSignature, type SignatureTimeStamp } from "./check-signature.ts";
import { isSampleCertificate } from "./mock-certificate.ts";
import type { SealFiles } from "./s3-seal.ts";

/** Creates the function that verifies a PDF's last signature and, if a seal is configured, its certificate chains. */
export const createSignatureReader =
  (loadSealFiles: () => Promise<SealFiles | undefined>): SignatureReader =>
  async (pdf, givenRoots) => {
    const { certificates, stamp, at: claimed, reason, ...result } = await verifyPdfSignature(pdf);
    const trusted = givenRoots ?? listRoots(await loadSealFiles());
    const [signerRoots, timeRoots] = [trusted.signer, trusted.timestamp].map((roots) =>
      roots?.map((root) => Buffer.from(root, "base64")),
    );
    // Validate the certificate at the time stamp's time, since it may have expired since. Without one, use the time
    // that the signer claims.
    const at = stamp?.valid === true ? stamp.at : new Date(claimed ?? NaN);
    const [leaf] = certificates;
    const problems = signerRoots && validateCertificateChain(certificates, { roots: signerRoots, at });
    const timestamp = stamp ? describeTimeStamp(stamp, timeRoots) : null;
    return {
      ...result,
      reason,
      certificate: leaf ? describeCertificate(leaf, problems) : null,
      stamp: timestamp,
      roots: {
        ...(problems?.length === 0 && { signer: trusted.signer }),
        ...(timestamp?.problems.length === 0 && { timestamp: trusted.timestamp }),
      },
    };
  };

function listRoots(files: SealFiles | undefined): TrustedRoots {
  const rootsIn = (pem: Uint8Array | undefined) =>
    parsePemCertificates(pem)
      .filter(isRootCertificate)
      .map(({ raw }) => raw.toString("base64"));
  return files ? { signer: rootsIn(files.certificate), timestamp: rootsIn(files.timeRoots) } : {};
}

const describeCertificate = (leaf: X509Certificate, problems: readonly string[] = []) => ({
  name: getCommonName(leaf),
  sample: isSampleCertificate(leaf),
  problems: isSampleCertificate(leaf) ? [] : problems,
});

const describeTimeStamp = (
  { valid, at, authority, certificates }: SignatureTimeStamp,
  roots: readonly Uint8Array[] | undefined,
) => ({
  at: at.toISOString(),
  authority,
  problems: [
    ...(valid ? [] : ["the time stamp does not match the signature"]),
    ...(roots ? validateCertificateChain(certificates, { roots, at }) : []),
  ],
});
