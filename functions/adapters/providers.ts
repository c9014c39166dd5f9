import { setTimeout as sleep } from "node:timers/promises";
import { once } from "../platform/request-cache.ts";
import { readSetting, readStoreProxyOrigin } from "../platform/setting.ts";
import { createAtFirstCall, provide } from "../platform/inject.ts";
import type { drawDecision as drawDecisionPdf } from "./pdf/draw-decision.ts";
import { openBallotTable } from "./dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "./dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoChangeFeed } from "./dynamodb/dynamo-changes.ts";
import { dynamoDecisions } from "./dynamodb/dynamo-decisions.ts";
import { dynamoWebhooks } from "./dynamodb/messaging/dynamo-hooks.ts";
import { dynamoLinks, storeLink } from "./dynamodb/messaging/dynamo-links.ts";
import { dynamoMailRecords } from "./dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoDataFormat } from "./dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "./dynamodb/migrations/scan-table.ts";
import { dynamoPendingHeads } from "./dynamodb/nominations/dynamo-pending-heads.ts";
import { dynamoNominations } from "./dynamodb/nominations/dynamo-nominations.ts";
import { dynamoLastCheck } from "./dynamodb/ballots/dynamo-last-check.ts";
import { dynamoOperation } from "./dynamodb/dynamo-operation.ts";
import { kmsKeyProbe } from "./kms/probe-keys.ts";
import { dynamoOpinionScans } from "./dynamodb/ballots/dynamo-opinion-scans.ts";
import { dynamoPeopleLists } from "./dynamodb/nominations/dynamo-people-lists.ts";
import { dynamoEarlierAwards } from "./dynamodb/awards/dynamo-earlier-awards.ts";
import { dynamoImportedAwards } from "./dynamodb/awards/dynamo-imported-awards.ts";
import { dynamoRegistry } from "./dynamodb/registry/dynamo-registry.ts";
import { dynamoRegistrySheets } from "./dynamodb/registry/dynamo-registry-sheets.ts";
import { dynamoSeatChanges } from "./dynamodb/seats/dynamo-seat-changes.ts";
import { createRegistryImporter } from "./dynamodb/registry/load-registry-file.ts";
import { dynamoSeating } from "./dynamodb/ballots/dynamo-seating.ts";
import { dynamoSessions } from "./dynamodb/dynamo-sessions.ts";
import { dynamoSubmissions } from "./dynamodb/nominations/dynamo-submissions.ts";
import { dynamoWebSessions } from "./dynamodb/dynamo-web-sessions.ts";
import { dynamoReportSums } from "./dynamodb/report-sums.ts";
import { dynamoWaitingCounts } from "./dynamodb/desk/dynamo-waiting-counts.ts";
import { dynamoTaskSources } from "./dynamodb/desk/dynamo-task-sources.ts";
import { dynamoStalls } from "./dynamodb/desk/dynamo-stalls.ts";
import { inspectFile } from "./inspection/inspect-file.ts";
import { extractWordText } from "./inspection/word-text.ts";
import { sha256Hex } from "./dynamodb/keys.ts";
import { kmsBallotKeys } from "./kms/kms-ballot-keys.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "./kms/kms-record-signing.ts";
import { buildQrCode } from "./pdf/drawing/qr-code.ts";
import { s3ParticipationLog } from "./s3/s3-participation-log.ts";
import { s3Checkpoints } from "./s3/s3-checkpoints.ts";
import { s3DecisionArchive } from "./s3/s3-decision-archive.ts";
import { lockedIssuedIndex, lockedNumberRegister } from "./s3/locked-registers.ts";
import { s3LockedTexts } from "./s3/s3-locked-texts.ts";
import { indexRendered } from "./index-rendered.ts";
import { describeDocumentData } from "../../schemas/rules/decisions/produced-document.rules.ts";
import { s3DossierFiles } from "./s3/s3-dossier-files.ts";
import { s3LockedMarks, type RecordSigning } from "./s3/s3-locked-marks.ts";
import {
  deriveBallotId,
  deriveEntryCode,
  deriveReceipt,
  encryptBallot,
  encryptPendingBallot,
} from "./crypto/encrypt-ballot.ts";
import { transcriptionEncryptor } from "./crypto/encrypt-transcription.ts";
import { sesMailer } from "./ses/ses-mailer.ts";
import { sfnWorkflowClient } from "./sfn/sfn-executions.ts";
import { kmsKeyFingerprintLoader } from "./signature/kms-signer.ts";
import {
  readDecisionData,
  readClaimedDocument as readClaimed,
} from "./signature/read-decision-data.ts";
import { s3SealFilesLoader } from "./signature/s3-seal.ts";
import { kmsBallotSigner } from "./kms/sign-ballots.ts";
import { sendWebhook } from "./send-webhook.ts";
import { systemClock, systemRandom } from "./system.ts";
import { webauthnPasskeys } from "./webauthn-passkeys.ts";
import { dynamoWorkTable } from "./dynamodb/work-table.ts";
import { writeWorkbook } from "./spreadsheets/write-workbook.ts";

/*
 * This file connects ports to adapters. Each port has its own provider function, marked pure, so
 * that tree shaking leaves only the adapters that a handler uses.
 */

const workTable = /* @__PURE__ */ once(() => dynamoWorkTable(readSetting("TABLE_NAME")));
const ballotTable = /* @__PURE__ */ once(() => openBallotTable(readSetting("BALLOT_TABLE_NAME")));

export const clock = /* @__PURE__ */ provide("clock", () => systemClock);
/** Provides the cryptographically secure random generator. */
export const random = /* @__PURE__ */ provide("random", () => systemRandom);
/** Provides a function that sleeps for a number of milliseconds. */
export const pause = /* @__PURE__ */ provide("pause", () => sleep);
/** Provides the SHA-256 hash function. */
export const hasher = /* @__PURE__ */ provide("hasher", () => sha256Hex);
/** Provides the public base URL of the site. */
export const publicUrl = /* @__PURE__ */ provide("publicUrl", () => readSetting("PUBLIC_URL"));

/** Provides the store of organisations, people, seats, clusters and seasons. */
export const registry = /* @__PURE__ */ provide("registry", () =>
  dynamoRegistry(workTable(), systemClock),
);
/**
 * Provides the import of a registry data file. It is separate from `registry` because it recounts
 * the reports' sums, and so needs the schemas of nearly every record.
 */
export const importRegistryFile = /* @__PURE__ */ provide("importRegistryFile", () =>
  createRegistryImporter(workTable(), systemClock, accessSigning),
);
/** Provides the awards from registry files, checked against their signatures. */
export const importedAwards = /* @__PURE__ */ provide("importedAwards", () =>
  dynamoImportedAwards(workTable(), () => accessVerifier()()),
);
/** Provides the store for spreadsheet imports and exports of the registry. */
export const registrySheets = /* @__PURE__ */ provide("registrySheets", () =>
  dynamoRegistrySheets(workTable(), systemClock),
);
/** Provides the pre-aggregated totals for reports. */
export const reportSums = /* @__PURE__ */ provide("reportSums", () =>
  dynamoReportSums(workTable()),
);
/** Provides the store of seat change proposals and the seat log. */
export const seatChanges = /* @__PURE__ */ provide("seatChanges", () =>
  dynamoSeatChanges(workTable()),
);
/** Provides the store of entered earlier awards. */
export const earlierAwards = /* @__PURE__ */ provide("earlierAwards", () =>
  dynamoEarlierAwards(workTable(), systemClock),
);
export const nominations = /* @__PURE__ */ provide("nominations", () =>
  dynamoNominations(workTable()),
);
/** Provides the store of stalled nominations. */
export const stalls = /* @__PURE__ */ provide("stalls", () => dynamoStalls(workTable()));
/** Provides the reads behind a person's list of tasks. */
export const taskSources = /* @__PURE__ */ provide("taskSources", () =>
  dynamoTaskSources(workTable(), systemClock),
);
/** Provides the store for counts of waiting nominations. */
export const waitingCounts = /* @__PURE__ */ provide("waitingCounts", () =>
  dynamoWaitingCounts(workTable()),
);
/** Provides the store for uploaded lists of people to nominate. */
export const peopleLists = /* @__PURE__ */ provide("peopleLists", () =>
  dynamoPeopleLists(workTable()),
);
/** Provides the store of the provinces' submissions. */
export const submissions = /* @__PURE__ */ provide("submissions", () =>
  dynamoSubmissions(workTable()),
);
/** Provides the store of emailed access links. */
export const links = /* @__PURE__ */ provide("links", () =>
  dynamoLinks(workTable(), () => accessVerifier()()),
);
const accessVerifier = /* @__PURE__ */ once(() =>
  kmsRecordVerifierLoader(readSetting("ACCESS_KEY_ID")),
);
const accessSigner = /* @__PURE__ */ once(() => kmsRecordSigner(readSetting("ACCESS_KEY_ID")));
const accessSigning: RecordSigning = {
  stamp: (record) => accessSigner()(record),
  check: () => accessVerifier()(),
};
export const issueLink = /* @__PURE__ */ provide(
  "issueLink",
  () => (link) =>
    storeLink(
      workTable(),
      { clock: systemClock, random: systemRandom, stamp: accessSigning.stamp },
      link,
    ),
);
/** Provides the voting session store. */
export const sessions = /* @__PURE__ */ provide("sessions", () => dynamoSessions(workTable()));
export const ballotBoxes = /* @__PURE__ */ provide("ballotBoxes", () =>
  dynamoBallotBoxes(ballotTable(), readSetting("TABLE_NAME")),
);
/** Provides the store of voters' deputies and successors. */
export const seating = /* @__PURE__ */ provide("seating", () =>
  dynamoSeating(ballotTable(), readSetting("TABLE_NAME")),
);
/** Provides ballot encryption and the derivation of receipts. */
export const ballotEncryptor = /* @__PURE__ */ provide("ballotEncryptor", () => ({
  encrypt: encryptBallot,
  deriveReceipt,
  encryptPending: encryptPendingBallot,
  deriveBallotId,
  deriveEntryCode,
}));
/** Provides encryption for transcriptions of scanned written opinions. */
export const opinionEncryptor = /* @__PURE__ */ provide(
  "opinionEncryptor",
  () => transcriptionEncryptor,
);
/** Provides the KMS-backed service that generates round keys and decrypts ballots. */
export const ballotKeys = /* @__PURE__ */ provide("ballotKeys", () =>
  kmsBallotKeys(readSetting("BALLOT_KEY_ID"), () => ballotVerifier()()),
);
const ballotVerifier = /* @__PURE__ */ once(() =>
  kmsRecordVerifierLoader(readSetting("STAMP_KEY_ID")),
);
/** Provides the function that signs an encrypted ballot with KMS. */
export const signBallot = /* @__PURE__ */ provide("signBallot", () =>
  kmsBallotSigner(readSetting("STAMP_KEY_ID")),
);
/** Provides the write-once log of who voted. */
export const participationLog = /* @__PURE__ */ provide("participationLog", () =>
  s3ParticipationLog(readSetting("DECISION_BUCKET"), {
    stamp: kmsRecordSigner(readSetting("STAMP_KEY_ID")),
    check: kmsRecordVerifierLoader(readSetting("STAMP_KEY_ID")),
  }),
);
export const decisions = /* @__PURE__ */ provide("decisions", () =>
  dynamoDecisions(workTable(), systemClock),
);
/** Provides the Step Functions workflow client. */
export const executions = /* @__PURE__ */ provide("executions", () =>
  sfnWorkflowClient({
    nomination: () => readSetting("NOMINATION_MACHINE_ARN"),
    session: () => readSetting("SESSION_MACHINE_ARN"),
    decision: () => readSetting("DECISION_MACHINE_ARN"),
  }),
);
/** Provides the store of outages, silent votes and whether this installation may send. */
export const operation = /* @__PURE__ */ provide("operation", () =>
  dynamoOperation(workTable(), `${readSetting("INSTALLATION_ID")}/${readSetting("TABLE_NAME")}`),
);
/** Provides the time of the last check, which reveals a restored work table. */
export const lastCheck = /* @__PURE__ */ provide("lastCheck", () => dynamoLastCheck(ballotTable()));
/** Provides the check that the keys which a ballot needs can be used. */
export const probeVotingKeys = /* @__PURE__ */ provide("probeVotingKeys", () =>
  kmsKeyProbe([readSetting("STAMP_KEY_ID"), readSetting("ACCESS_KEY_ID")]),
);
/** Provides the SES mailer with its outbox. */
export const mailer = /* @__PURE__ */ provide("mailer", () =>
  sesMailer(
    workTable(),
    {
      clock: systemClock,
      random: systemRandom,
      stamp: accessSigning.stamp,
      operation: operation.get(),
    },
    {
      from: readSetting("MAIL_FROM"),
      helpLine: readSetting("HELP_LINE"),
    },
  ),
);
/** Provides the store of email delivery records. */
export const mailRecords = /* @__PURE__ */ provide("mailRecords", () =>
  dynamoMailRecords(workTable()),
);
/** Provides the S3 store for uploaded files. */
export const files = /* @__PURE__ */ provide("files", () =>
  s3DossierFiles(readSetting("DOSSIER_BUCKET"), systemRandom, readStoreProxyOrigin()),
);
/** Provides the store for scans of written opinions. */
export const opinionScans = /* @__PURE__ */ provide("opinionScans", () =>
  dynamoOpinionScans(workTable()),
);
/** Provides the function that validates an uploaded file's content. */
export const inspector = /* @__PURE__ */ provide("inspector", () => inspectFile);
/** Provides the function that extracts the text of a Word file. */
export const readWordText = /* @__PURE__ */ provide("readWordText", () => extractWordText);
const lockedTexts = /* @__PURE__ */ once(() =>
  s3LockedTexts(readSetting("DECISION_BUCKET"), systemClock),
);
/** Provides the write-once register of decision numbers. */
export const numbers = /* @__PURE__ */ provide("numbers", () =>
  lockedNumberRegister(lockedTexts()),
);
/** Provides the write-once index of issued files. */
export const issued = /* @__PURE__ */ provide("issued", () => lockedIssuedIndex(lockedTexts()));
/** Provides the function that reads what a PDF says about itself. */
export const readClaimedDocument = /* @__PURE__ */ provide(
  "readClaimedDocument",
  () => readClaimed,
);
const indexPdf = <Content>(render: (content: Content) => Promise<Uint8Array>) =>
  indexRendered<Content>(issued.get, describeDocumentData, render);
// The PDF renderers are by far the largest modules, so they are imported on demand.
export const drawCertificates = /* @__PURE__ */ provide("drawCertificates", () =>
  indexPdf(async (content) =>
    (await import("./pdf/draw-certificates.ts")).drawCertificates(content),
  ),
);
/** Provides the decision PDF renderer, without the organisation's seal images. */
export const drawDecision = /* @__PURE__ */ provide("drawDecision", () => indexPdf(renderDecision));
const renderDecision = async (...args: Parameters<typeof drawDecisionPdf>) =>
  (await import("./pdf/draw-decision.ts")).drawDecision(...args);
/** Provides the QR code encoder. */
export const drawCode = /* @__PURE__ */ provide("drawCode", () => buildQrCode);
/** Provides the PDF renderer for official letters. */
export const drawLetter = /* @__PURE__ */ provide("drawLetter", () =>
  indexPdf(async (content) => (await import("./pdf/draw-letter.ts")).drawLetter(content)),
);
/** Provides the PDF renderer for session minutes. */
export const drawMinutes = /* @__PURE__ */ provide("drawMinutes", () =>
  indexPdf(async (content) => (await import("./pdf/draw-minutes.ts")).drawMinutes(content)),
);
/** Provides the PDF renderer for a province's submission. */
export const drawSubmission = /* @__PURE__ */ provide("drawSubmission", () =>
  indexPdf(async (content) => (await import("./pdf/draw-submission.ts")).drawSubmission(content)),
);
/** Provides the check of a drawn document that was signed with other software. */
export const checkSignedCopy = /* @__PURE__ */ provide(
  "checkSignedCopy",
  () => async (copy) => (await import("./signature/check-signed-copy.ts")).checkSignedCopy(copy),
);
/** Provides the ZIP packer. */
export const packFiles = /* @__PURE__ */ provide(
  "packFiles",
  () => async (entries) => (await import("./office/pack-zip.ts")).packFiles(entries),
);
/** Provides the `.docx` renderer. */
export const makeDocument = /* @__PURE__ */ provide("makeDocument", () =>
  indexRendered(
    issued.get,
    () => ({ kind: "word" }),
    async (document) => (await import("./office/write-document.ts")).writeDocument(document),
  ),
);
/** Provides the `.xlsx` renderer. */
export const makeWorkbook = /* @__PURE__ */ provide("makeWorkbook", () =>
  indexRendered(issued.get, () => ({ kind: "sheet" }), writeWorkbook),
);
/** Provides the seal mode: `configured` for the organisation's real seal, `mock` for the sample. */
export const mode = /* @__PURE__ */ provide("mode", () =>
  isSealConfigured() ? "configured" : "mock",
);
const isSealConfigured = (): boolean => readSetting("SEAL_MODE") === "configured";
const timeAuthorityUrl = (): string => readSetting("TSA_URL");
const sealFiles = /* @__PURE__ */ once(() => s3SealFilesLoader(readSetting("DECISION_BUCKET")));
/**
 * Provides the renderer for issued decisions, which adds the organisation's seal and signature
 * images if they are configured.
 */
export const drawSealedDecision = /* @__PURE__ */ provide(
  "drawDecision",
  () => async (content) =>
    renderDecision(content, content.mode === "configured" ? await loadSealImages() : {}),
);
const loadSealImages = async () => {
  const { seal, signature } = await sealFiles()();
  return { ...(seal && { seal }), ...(signature && { signature }) };
};
/** Provides the function that digitally signs a decision PDF with KMS. */
export const sign = /* @__PURE__ */ provide("sign", () =>
  createAtFirstCall(async () => {
    const { kmsDecisionSigner } = await import("./signature/kms-decision-signer.ts");
    return kmsDecisionSigner(readSetting("SIGNING_KEY_ID"), {
      seal: isSealConfigured() ? sealFiles() : undefined,
      time: timeAuthorityUrl() === "" ? undefined : { url: timeAuthorityUrl(), roots: sealFiles() },
    });
  }),
);
/** Provides the check of the configured seal, or undefined when the sample seal is used. */
export const sealCheck = /* @__PURE__ */ provide("sealCheck", () =>
  isSealConfigured()
    ? createAtFirstCall(async () => {
        const { kmsSealCheck } = await import("./signature/validate-seal.ts");
        return kmsSealCheck(readSetting("SIGNING_KEY_ID"), sealFiles(), timeAuthorityUrl() !== "");
      })
    : undefined,
);
/** Provides the function that verifies a PDF's signature. */
export const readSignature = /* @__PURE__ */ provide("readSignature", () => async (pdf) => {
  const { createSignatureReader: reader } = await import("./signature/read-signature.ts");
  return reader(isSealConfigured() ? sealFiles() : () => Promise.resolve(undefined))(pdf);
});
/** Provides the function that extracts the data embedded in a decision PDF. */
export const extractDecisionData = /* @__PURE__ */ provide(
  "extractDecisionData",
  () => readDecisionData,
);
/** Provides the parser for uploaded spreadsheets. */
export const readTable = /* @__PURE__ */ provide("readTable", () => async (file, search) => {
  const { readSpreadsheet } = await import("./spreadsheets/read-table.ts");
  return readSpreadsheet(file, search);
});
/** Provides the fingerprint of the key that signs decisions. */
export const signingKey = /* @__PURE__ */ provide("signingKey", () =>
  kmsKeyFingerprintLoader(readSetting("SIGNING_KEY_ID")),
);
/** Provides the store of the table's data format version. */
export const dataFormat = /* @__PURE__ */ provide("dataFormat", () =>
  dynamoDataFormat({
    table: workTable(),
    scanner: tableScanner(readSetting("TABLE_NAME")),
    clock: systemClock,
    access: accessSigning,
  }),
);
/** Provides the store of hash chain heads that await the next checkpoint. */
export const pendingHeads = /* @__PURE__ */ provide("pendingHeads", () =>
  dynamoPendingHeads(workTable()),
);
/** Provides the store of signed audit checkpoints. */
export const checkpoints = /* @__PURE__ */ provide("checkpoints", () =>
  s3Checkpoints(readSetting("DECISION_BUCKET"), {
    sign: kmsRecordSigner(readSetting("CHECKPOINT_KEY_ID")),
    check: kmsRecordVerifierLoader(readSetting("CHECKPOINT_KEY_ID")),
  }),
);
/** Provides the fingerprints of the public keys that an audit relies on. */
export const auditKeyFingerprints = /* @__PURE__ */ provide(
  "auditKeyFingerprints",
  () => async () => ({
    decisions: await signingKey.get()(),
    stamps: await kmsKeyFingerprintLoader(readSetting("STAMP_KEY_ID"))(),
    checkpoints: await kmsKeyFingerprintLoader(readSetting("CHECKPOINT_KEY_ID"))(),
  }),
);
/** Provides the write-once archive of issued decision PDFs. */
export const archive = /* @__PURE__ */ provide("archive", () =>
  s3DecisionArchive(readSetting("DECISION_BUCKET")),
);
/** Provides the WebAuthn passkey store. */
export const passkeys = /* @__PURE__ */ provide("passkeys", () =>
  webauthnPasskeys(workTable(), systemClock, readSetting("PUBLIC_URL"), {
    ...accessSigning,
    removals: s3LockedMarks(readSetting("DECISION_BUCKET"), accessSigning),
  }),
);
/** Provides the change feed of nomination events. */
export const changes = /* @__PURE__ */ provide("changes", () => dynamoChangeFeed(workTable()));
/** Provides the webhook subscription store. */
export const hooks = /* @__PURE__ */ provide("hooks", () => dynamoWebhooks(workTable()));
/** Provides the function that sends a signed webhook request. */
export const callHook = /* @__PURE__ */ provide("callHook", () => sendWebhook);
/** Provides the store of browser sessions and other sign-in state. */
export const webSessions = /* @__PURE__ */ provide("webSessions", () =>
  dynamoWebSessions(workTable(), systemClock, systemRandom, accessSigning),
);
