import type { X509Certificate } from "node:crypto";
import type { SignatureReader } from "../../ports/decisions.ts";
import { certificateName, certificatesIn, isRoot, trustFaults } from "./certificates.ts";
import { checkSignature, type Stamp } from "./check-signature.ts";
import { isSample } from "./mock-certificate.ts";
import type { SealFiles } from "./s3-seal.ts";

/** Checks the last signature of a PDF: an addition to a signed file comes after it. */
export const readSignature =
  (seal: () => Promise<SealFiles | undefined>): SignatureReader =>
  async (pdf) => {
    const { certificates, stamp, at: claimed, reason, ...found } = await checkSignature(pdf);
    const files = await seal();
    const roots = (pem: Uint8Array | undefined) =>
      certificatesIn(pem)
        .filter(isRoot)
        .map(({ raw }) => raw);
    // With a stamp the certificate may have expired since; without one the signer's word must do.
    const at = stamp?.valid === true ? stamp.at : new Date(claimed ?? NaN);
    const [own] = certificates;
    return {
      ...found,
      reason,
      certificate: own
        ? certified(
            own,
            files && trustFaults(certificates, { roots: roots(files.certificate), at }),
          )
        : null,
      stamp: stamp ? stamped(stamp, files && roots(files.timeRoots)) : null,
    };
  };

const certified = (own: X509Certificate, faults: readonly string[] = []) => ({
  name: certificateName(own),
  sample: isSample(own),
  faults: isSample(own) ? [] : faults,
});

const stamped = (
  { valid, at, authority, certificates }: Stamp,
  roots: readonly Uint8Array[] | undefined,
) => ({
  at: at.toISOString(),
  authority,
  faults: [
    ...(valid ? [] : ["the time stamp does not fit the signature"]),
    ...(roots ? trustFaults(certificates, { roots, at }) : []),
  ],
});
