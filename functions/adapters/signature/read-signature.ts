import type { X509Certificate } from "node:crypto";
import type { SignatureReader } from "../../ports/decisions.ts";
import {
  getCommonName,
  parsePemCertificates,
  isRootCertificate,
  validateCertificateChain,
} from "./certificates.ts";
import { verifyPdfSignature, type SignatureTimeStamp } from "./check-signature.ts";
import { isSampleCertificate } from "./mock-certificate.ts";
import type { SealFiles } from "./s3-seal.ts";

/**
 * Creates the function that verifies a PDF's last signature and, if a seal is configured, its
 * certificate chains.
 */
export const createSignatureReader =
  (loadSealFiles: () => Promise<SealFiles | undefined>): SignatureReader =>
  async (pdf) => {
    const { certificates, stamp, at: claimed, reason, ...result } = await verifyPdfSignature(pdf);
    const files = await loadSealFiles();
    const roots = (pem: Uint8Array | undefined) =>
      parsePemCertificates(pem)
        .filter(isRootCertificate)
        .map(({ raw }) => raw);
    // Validate the certificate at the time stamp's time, since it may have expired since. Without
    // one, use the time that the signer claims.
    const at = stamp?.valid === true ? stamp.at : new Date(claimed ?? NaN);
    const [leaf] = certificates;
    return {
      ...result,
      reason,
      certificate: leaf
        ? describeCertificate(
            leaf,
            files &&
              validateCertificateChain(certificates, { roots: roots(files.certificate), at }),
          )
        : null,
      stamp: stamp ? describeTimeStamp(stamp, files && roots(files.timeRoots)) : null,
    };
  };

const describeCertificate = (leaf: X509Certificate, faults: readonly string[] = []) => ({
  name: getCommonName(leaf),
  sample: isSampleCertificate(leaf),
  faults: isSampleCertificate(leaf) ? [] : faults,
});

const describeTimeStamp = (
  { valid, at, authority, certificates }: SignatureTimeStamp,
  roots: readonly Uint8Array[] | undefined,
) => ({
  at: at.toISOString(),
  authority,
  faults: [
    ...(valid ? [] : ["the time stamp does not match the signature"]),
    ...(roots ? validateCertificateChain(certificates, { roots, at }) : []),
  ],
});
