import { createAtFirstCall, provide } from "#functions/platform/inject.ts";
import { once } from "#functions/platform/request-cache.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { s3DecisionArchive } from "../s3/s3-decision-archive.ts";
import { kmsKeyFingerprintLoader, kmsSigner } from "../signature/kms-signer.ts";
import {
  readDecisionData,
  readClaimedDocument as readClaimed,
  readDrawnContent as readDrawn,
} from "../signature/read-decision-data.ts";
import { s3SealFilesLoader } from "../signature/s3-seal.ts";

/** Provides the function that reads what a PDF says about itself. */
export const readClaimedDocument = provide("readClaimedDocument", () => readClaimed);

export const readDrawnContent = provide("readDrawnContent", () => readDrawn);

/** Provides the check of a drawn document that was signed with other software. */
export const checkSignedCopy = provide(
  "checkSignedCopy",
  () => async (copy) => (await import("../signature/check-signed-copy.ts")).checkSignedCopy(copy),
);

const isSealConfigured = (): boolean => readSetting("SEAL_MODE") === "configured";

const timeAuthorityUrl = (): string => readSetting("TSA_URL");

const sealFiles = once(() => s3SealFilesLoader(readSetting("DECISION_BUCKET")));

/**
 * Provides the renderer for issued decisions, which adds the organisation's seal and signature images if they are
 * configured.
 */
export const drawSealedDecision = provide(
  "drawDecision",
  () => async (content) =>
    (await import("../pdf/draw-decision.ts")).drawDecision(
      content,
      content.mode === "configured" ? await loadSealImages() : {},
    ),
);

/** Provides whether the organisation has installed a seal of its own, in whichever mode the system runs now. */
export const hasOwnSeal = provide("hasOwnSeal", () => async () => (await sealFiles()()).certificate !== undefined);

async function loadSealImages() {
  const { seal, signature } = await sealFiles()();
  return { ...(seal && { seal }), ...(signature && { signature }) };
}

/** Provides the function that digitally signs a decision PDF with KMS. */
export const sign = provide("sign", () =>
  createAtFirstCall(async () => {
    const { kmsDecisionSigner } = await import("../signature/kms-decision-signer.ts");
    const signRecordCopy = kmsDecisionSigner(readSetting("SIGNING_KEY_ID"));
    const signDecision = kmsDecisionSigner(readSetting("SIGNING_KEY_ID"), {
      seal: isSealConfigured() ? sealFiles() : undefined,
      time: timeAuthorityUrl() === "" ? undefined : { url: timeAuthorityUrl(), roots: sealFiles() },
    });
    return (pdf) => (pdf.isRecordCopy ? signRecordCopy : signDecision)(pdf);
  }),
);

/** Provides the check of the configured seal, or undefined when the sample seal is used. */
export const sealCheck = provide("sealCheck", () =>
  isSealConfigured()
    ? createAtFirstCall(async () => {
        const { kmsSealCheck } = await import("../signature/validate-seal.ts");
        return kmsSealCheck(readSetting("SIGNING_KEY_ID"), sealFiles(), timeAuthorityUrl() !== "");
      })
    : undefined,
);

export const certificateExpiry = provide("certificateExpiry", () => async () => {
  if (!isSealConfigured()) return undefined;
  const { parsePemCertificates } = await import("../signature/certificates.ts");
  const chain = parsePemCertificates((await sealFiles()()).certificate);
  return chain.map(({ validToDate }) => validToDate.toISOString()).toSorted()[0];
});

export const readSignature = provide("readSignature", () => async (pdf, roots) => {
  const { createSignatureReader: reader } = await import("../signature/read-signature.ts");
  return reader(isSealConfigured() ? sealFiles() : () => Promise.resolve(undefined))(pdf, roots);
});

export const extractDecisionData = provide("extractDecisionData", () => readDecisionData);

/** Provides the fingerprint of the key that signs decisions. */
export const signingKey = provide("signingKey", () => kmsKeyFingerprintLoader(readSetting("SIGNING_KEY_ID")));

export const requestCertificate = provide("requestCertificate", () => async (organisation) => {
  const { createCertificateRequest } = await import("../signature/certificate-request.ts");
  return createCertificateRequest(kmsSigner(readSetting("SIGNING_KEY_ID")), organisation);
});

/** Provides the write-once archive of issued decision PDFs. */
export const archive = provide("archive", () => s3DecisionArchive(readSetting("DECISION_BUCKET")));
