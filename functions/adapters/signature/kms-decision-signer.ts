import { createHash, createPublicKey, X509Certificate } from "node:crypto";
import { IllegalMove, Unavailable } from "#functions/platform/pure/errors.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { DecisionSigner } from "#functions/ports/decisions.ts";
import { timeStampRules } from "#schemas/catalogue/documents/time-stamp-rules.ts";
import { parsePemCertificates, isRootCertificate } from "./certificates.ts";
import { createDetachedCmsBuilder, type TimeStamper } from "./detached-cms.ts";
import { kmsSigner, type DigestSigner } from "./kms-signer.ts";
import { getSampleCertificate } from "./mock-certificate.ts";
import type { SealFiles } from "./s3-seal.ts";
import type { SignatureMetadata } from "./signature-facts.ts";
import { addSignaturePlaceholder } from "./signature-placeholder.ts";
import { type TimeAuthority, createTimeAuthorityClient } from "./time-authority.ts";
import { validateSealFiles } from "./validate-seal.ts";

type Options = {
  /** Loads the organisation's seal and certificate. If omitted, a sample certificate is generated. */
  readonly seal?: (() => Promise<SealFiles>) | undefined;
  /** The time-stamping authority's URL and its trusted roots. */
  readonly time?: { readonly url: string; readonly roots: () => Promise<SealFiles> } | undefined;
};

/**
 * Creates the signer that signs decisions for the Alliance with a KMS key. If the configured certificate is invalid it
 * throws, and never falls back to the sample.
 */
export function kmsDecisionSigner(keyId: string, { seal, time }: Options = {}): DecisionSigner {
  const chain = async () =>
    parsePemCertificates((await seal?.())?.certificate)
      .filter((certificate) => !isRootCertificate(certificate))
      .map(({ raw }) => new Uint8Array(raw));
  const signer = kmsSigner(keyId, seal && chain);
  let validatedDay = "";
  const assertSealValid = async (at: string) => {
    const day = at.slice(0, 10);
    if (!seal || validatedDay === day) return;
    const details = {
      publicKey: await signer.publicKey(),
      at: new Date(at),
      hasTimeAuthority: !!time,
    };
    const errors = validateSealFiles(await seal(), details);
    if (errors.length > 0) throw new IllegalMove(`Seal configuration is invalid: ${errors.join("; ")}`);
    validatedDay = day;
  };
  const loadTimeAuthority = async () => {
    if (!time) return undefined;
    const roots = parsePemCertificates((await time.roots()).timeRoots).map(({ raw }) => raw);
    return createTimeAuthorityClient({ url: time.url, roots });
  };
  return async ({ bytes, at, reason }) => {
    await assertSealValid(at);
    const name = "Liên minh Hợp tác xã Việt Nam";
    return signPdf({ pdf: bytes, signer, time: await loadTimeAuthority(), at, reason, name });
  };
}

export type SigningRequest = SignatureMetadata & {
  readonly pdf: Uint8Array;
  readonly signer: DigestSigner;
  /** With a time-stamping authority the signature is PAdES baseline T; without one, baseline B. */
  readonly time?: TimeAuthority | undefined;
  readonly whenSilent?: typeof timeStampRules.onNoResponse;
};

/**
 * Adds the organisation's PAdES signature to a PDF as an incremental update. The input remains a byte-for-byte prefix
 * of the output, so earlier signatures stay valid.
 */
export async function signPdf(request: SigningRequest): Promise<Uint8Array> {
  const { time, whenSilent = timeStampRules.onNoResponse, ...untimed } = request;
  if (!time) return embedSignature(untimed);
  try {
    const at = new Date(request.at);
    return await embedSignature(untimed, (signature) => time(signature, at));
  } catch (error) {
    if (!(error instanceof Unavailable) || whenSilent === "wait") throw error;
    reportFailure(error, { metric: "TimestampFailures", operation: "Timestamp signature" });
    return embedSignature({ ...untimed, reason: `${request.reason}${missingTimeStampNote}` });
  }
}

/** Appended to the signature's reason to explain that the time-stamping authority did not respond. */
const missingTimeStampNote = "; không có dấu thời gian vì cơ quan cấp dấu thời gian không trả lời";

/** Space reserved for a typical time stamp. If it is larger, the PDF is signed again with more space. */
const timeStampReserveBytes = 6 * 1024;
/** The same authority's next time stamp may be a few bytes longer. */
const slackBytes = 64;

async function embedSignature(
  { pdf, signer, ...details }: Omit<SigningRequest, "time" | "whenSilent">,
  timeStamper?: TimeStamper,
): Promise<Uint8Array> {
  const chain = (await signer.certificate?.()) ?? [await getSampleCertificate(signer)];
  const keyLength = await getSignatureLength(signer, chain);

  // The CMS length does not depend on the signature value, so measure it with zeros.
  const zeros = () => Promise.resolve(new Uint8Array(keyLength));
  const cms = createDetachedCmsBuilder(chain);
  const blank = await cms(new Uint8Array(32), zeros);

  const signWithReserve = async (reservedBytes: number): Promise<Uint8Array> => {
    const { bytes, contentsRange } = await addSignaturePlaceholder(pdf, details, reservedBytes);
    const covered = createHash("sha256")
      .update(bytes.subarray(0, contentsRange.start))
      .update(bytes.subarray(contentsRange.end));
    const signature = await cms(covered.digest(), signer.sign, timeStamper);
    if (timeStamper && signature.length > reservedBytes) return signWithReserve(signature.length + slackBytes);
    if (signature.length > reservedBytes) throw new RangeError("Signature is longer than the space reserved for it");
    bytes.set(Buffer.from(Buffer.from(signature).toString("hex"), "latin1"), contentsRange.start + 1);
    return bytes;
  };
  return signWithReserve(timeStamper ? blank.length + timeStampReserveBytes : blank.length);
}

/** Returns the key's signature length in bytes. Throws if the key does not match the certificate. */
async function getSignatureLength(signer: DigestSigner, [leaf]: readonly Uint8Array[]): Promise<number> {
  const key = createPublicKey({
    key: Buffer.from(await signer.publicKey()),
    format: "der",
    type: "spki",
  });
  if (leaf && !new X509Certificate(leaf).publicKey.equals(key)) {
    throw new TypeError("Certificate belongs to another key than the signing key");
  }
  const bits = key.asymmetricKeyDetails?.modulusLength;
  if (bits === undefined) throw new TypeError("Signing key is not an RSA key");
  return bits / 8;
}
