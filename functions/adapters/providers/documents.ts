import { provide } from "#functions/platform/inject.ts";
import { once } from "#functions/platform/request-cache.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { describeDocumentData } from "#schemas/rules/decisions/produced-document.rules.ts";
import { indexRendered } from "../index-rendered.ts";
import { kmsRecordSigner, kmsRecordVerifierLoader } from "../kms/kms-record-signing.ts";
import { lockedFileReceipts } from "../s3/locked-file-receipts.ts";
import { lockedIssuedIndex, lockedNumberRegister } from "../s3/locked-registers.ts";
import { s3LockedTexts } from "../s3/s3-locked-texts.ts";
import { systemClock } from "../system.ts";

const lockedTexts = once(() => s3LockedTexts(readSetting("DECISION_BUCKET"), systemClock));

/** Provides the write-once register of decision numbers. */
export const numbers = provide("numbers", () => lockedNumberRegister(lockedTexts()));

/** Provides the write-once index of issued files. */
export const issued = provide("issued", () => lockedIssuedIndex(lockedTexts()));

export const receipts = provide("receipts", () =>
  lockedFileReceipts(lockedTexts(), {
    sign: kmsRecordSigner(readSetting("CHECKPOINT_KEY_ID")),
    check: kmsRecordVerifierLoader(readSetting("CHECKPOINT_KEY_ID")),
  }),
);

const indexPdf = <Content>(render: (content: Content) => Promise<Uint8Array>) =>
  indexRendered<Content>(issued.get, describeDocumentData, render);

// The PDF renderers are by far the largest modules, so they are imported on demand.
export const drawCertificates = provide("drawCertificates", () =>
  indexPdf(async (content) => (await import("../pdf/draw-certificates.ts")).drawCertificates(content)),
);

/** Provides the decision PDF renderer, without the organisation's seal images. */
export const drawDecision = provide("drawDecision", () =>
  indexPdf(async (content) => (await import("../pdf/draw-decision.ts")).drawDecision(content)),
);

export const drawLetter = provide("drawLetter", () =>
  indexPdf(async (content) => (await import("../pdf/draw-letter.ts")).drawLetter(content)),
);

/** For a function that may write nothing. */
export const drawUnindexedMinutes = provide(
  "drawMinutes",
  () => async (content) => (await import("../pdf/draw-minutes.ts")).drawMinutes(content),
);

export const drawMinutes = provide("drawMinutes", () => indexPdf(drawUnindexedMinutes.get()));

export const drawSubmission = provide("drawSubmission", () =>
  indexPdf(async (content) => (await import("../pdf/draw-submission.ts")).drawSubmission(content)),
);
