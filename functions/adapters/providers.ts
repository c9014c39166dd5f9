import { setTimeout as sleep } from "node:timers/promises";
import { once } from "../platform/once.ts";
import { setting } from "../platform/setting.ts";
import { provide } from "../platform/inject.ts";
import type { drawDecision as decisionMaker } from "./pdf/draw-decision.ts";
import { dynamoBallotBoxes } from "./dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoChanges } from "./dynamodb/dynamo-changes.ts";
import { dynamoDecisions } from "./dynamodb/dynamo-decisions.ts";
import { dynamoHooks } from "./dynamodb/dynamo-hooks.ts";
import { dynamoLinks } from "./dynamodb/dynamo-links.ts";
import { dynamoMailRecords } from "./dynamodb/dynamo-mail-records.ts";
import { dynamoDataFormat } from "./dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "./dynamodb/migrations/scan-table.ts";
import { dynamoMovedHeads } from "./dynamodb/dynamo-moved-heads.ts";
import { dynamoNominations } from "./dynamodb/dynamo-nominations.ts";
import { dynamoOpinionScans } from "./dynamodb/ballots/dynamo-opinion-scans.ts";
import { dynamoPeopleLists } from "./dynamodb/dynamo-people-lists.ts";
import { dynamoRegistry } from "./dynamodb/registry/dynamo-registry.ts";
import { dynamoRegistrySheets } from "./dynamodb/registry/dynamo-registry-sheets.ts";
import { dynamoSeatChanges } from "./dynamodb/registry/dynamo-seat-changes.ts";
import { dynamoSeating } from "./dynamodb/ballots/dynamo-seating.ts";
import { dynamoSessions } from "./dynamodb/dynamo-sessions.ts";
import { dynamoWebSessions } from "./dynamodb/dynamo-web-sessions.ts";
import { dynamoReportSums } from "./dynamodb/report-sums.ts";
import { dynamoStandings } from "./dynamodb/desk/dynamo-standings.ts";
import { dynamoStalls } from "./dynamodb/desk/dynamo-stalls.ts";
import { inspectFile } from "./inspection/inspect-file.ts";
import { digest } from "./dynamodb/keys.ts";
import { kmsBallotKeys } from "./kms/kms-ballot-keys.ts";
import { kmsEllipticCheck, kmsEllipticSigner } from "./kms/kms-elliptic-key.ts";
import { codeOf } from "./pdf/code-of.ts";
import { readTable as tableReader } from "./spreadsheets/read-table.ts";
import { s3CastSeals } from "./s3/s3-cast-seals.ts";
import { s3Checkpoints } from "./s3/s3-checkpoints.ts";
import { s3DecisionArchive } from "./s3/s3-decision-archive.ts";
import { s3DossierFiles } from "./s3/s3-dossier-files.ts";
import { s3LockedMarks, type Stamping } from "./s3/s3-locked-marks.ts";
import { ballotId, entryCode, receiptOf, sealBallot, wrapBallot } from "./crypto/seal-ballot.ts";
import { readingSealer as sealer } from "./crypto/seal-reading.ts";
import { sesMailer } from "./ses/ses-mailer.ts";
import { sfnExecutions } from "./sfn/sfn-executions.ts";
import { kmsDecisionSigner } from "./signature/kms-decision-signer.ts";
import { kmsSigningKey } from "./signature/kms-signer.ts";
import { readPaper as paperReader } from "./signature/read-paper.ts";
import { s3Seal } from "./signature/s3-seal.ts";
import { kmsSealCheck } from "./signature/seal-faults.ts";
import { kmsBallotStamper } from "./kms/stamp-ballots.ts";
import { callHook as hookCaller } from "./call-hook.ts";
import { systemClock, systemRandom } from "./system.ts";
import { webauthnPasskeys } from "./webauthn-passkeys.ts";
import { dynamoWorkTable } from "./dynamodb/work-table.ts";
import { writeWorkbook } from "./spreadsheets/write-workbook.ts";

/*
 * The only file that knows both sides. Each port is a function of its own, marked pure, so that a
 * bundle holds the adapters which its handler names and no others.
 */

const workTable = /* @__PURE__ */ once(() => dynamoWorkTable(setting("TABLE_NAME")));

export const clock = /* @__PURE__ */ provide("clock", () => systemClock);
export const random = /* @__PURE__ */ provide("random", () => systemRandom);
export const pause = /* @__PURE__ */ provide("pause", () => sleep);
export const digester = /* @__PURE__ */ provide("digester", () => digest);
export const publicUrl = /* @__PURE__ */ provide("publicUrl", () => setting("PUBLIC_URL"));

export const registry = /* @__PURE__ */ provide("registry", () =>
  dynamoRegistry(workTable(), systemClock),
);
export const registrySheets = /* @__PURE__ */ provide("registrySheets", () =>
  dynamoRegistrySheets(workTable(), systemClock),
);
export const reportSums = /* @__PURE__ */ provide("reportSums", () =>
  dynamoReportSums(workTable()),
);
export const seatChanges = /* @__PURE__ */ provide("seatChanges", () =>
  dynamoSeatChanges(workTable()),
);
export const nominations = /* @__PURE__ */ provide("nominations", () =>
  dynamoNominations(workTable()),
);
export const stalls = /* @__PURE__ */ provide("stalls", () => dynamoStalls(workTable()));
export const standings = /* @__PURE__ */ provide("standings", () => dynamoStandings(workTable()));
export const peopleLists = /* @__PURE__ */ provide("peopleLists", () =>
  dynamoPeopleLists(workTable()),
);
export const links = /* @__PURE__ */ provide("links", () =>
  dynamoLinks(workTable(), () => accessCheck()()),
);
const accessCheck = /* @__PURE__ */ once(() => kmsEllipticCheck(setting("ACCESS_KEY_ID")));
const accessStamp = /* @__PURE__ */ once(() => kmsEllipticSigner(setting("ACCESS_KEY_ID")));
const accessStamping: Stamping = {
  stamp: (thing) => accessStamp()(thing),
  check: () => accessCheck()(),
};
export const sessions = /* @__PURE__ */ provide("sessions", () => dynamoSessions(workTable()));
export const ballotBoxes = /* @__PURE__ */ provide("ballotBoxes", () =>
  dynamoBallotBoxes(setting("BALLOT_TABLE_NAME"), setting("TABLE_NAME")),
);
export const seating = /* @__PURE__ */ provide("seating", () =>
  dynamoSeating(setting("BALLOT_TABLE_NAME"), setting("TABLE_NAME")),
);
export const ballotSealer = /* @__PURE__ */ provide("ballotSealer", () => ({
  seal: sealBallot,
  receipt: receiptOf,
  wrap: wrapBallot,
  id: ballotId,
  code: entryCode,
}));
export const readingSealer = /* @__PURE__ */ provide("readingSealer", () => sealer);
export const ballotKeys = /* @__PURE__ */ provide("ballotKeys", () =>
  kmsBallotKeys(setting("BALLOT_KEY_ID"), () => stampCheck()()),
);
const stampCheck = /* @__PURE__ */ once(() => kmsEllipticCheck(setting("STAMP_KEY_ID")));
export const stampBallot = /* @__PURE__ */ provide("stampBallot", () =>
  kmsBallotStamper(setting("STAMP_KEY_ID")),
);
export const castSeals = /* @__PURE__ */ provide("castSeals", () =>
  s3CastSeals(setting("DECISION_BUCKET"), {
    stamp: kmsEllipticSigner(setting("STAMP_KEY_ID")),
    check: kmsEllipticCheck(setting("STAMP_KEY_ID")),
  }),
);
export const decisions = /* @__PURE__ */ provide("decisions", () =>
  dynamoDecisions(workTable(), systemClock),
);
export const executions = /* @__PURE__ */ provide("executions", () =>
  sfnExecutions({
    nomination: () => setting("NOMINATION_MACHINE_ARN"),
    session: () => setting("SESSION_MACHINE_ARN"),
    decision: () => setting("DECISION_MACHINE_ARN"),
  }),
);
export const mailer = /* @__PURE__ */ provide("mailer", () =>
  sesMailer(
    workTable(),
    { clock: systemClock, random: systemRandom, stamp: accessStamping.stamp },
    {
      from: setting("MAIL_FROM"),
      helpLine: setting("HELP_LINE"),
    },
  ),
);
export const mailRecords = /* @__PURE__ */ provide("mailRecords", () =>
  dynamoMailRecords(workTable()),
);
export const files = /* @__PURE__ */ provide("files", () =>
  s3DossierFiles(setting("DOSSIER_BUCKET"), systemRandom),
);
export const opinionScans = /* @__PURE__ */ provide("opinionScans", () =>
  dynamoOpinionScans(workTable()),
);
export const inspector = /* @__PURE__ */ provide("inspector", () => inspectFile);
// What draws is larger than all else, and loaded by whoever asks for a paper.
export const drawCertificates = /* @__PURE__ */ provide(
  "drawCertificates",
  () => async (paper) => (await import("./pdf/draw-certificates.ts")).drawCertificates(paper),
);
export const drawDecision = /* @__PURE__ */ provide("drawDecision", () => makeDecision);
const makeDecision = async (...given: Parameters<typeof decisionMaker>) =>
  (await import("./pdf/draw-decision.ts")).drawDecision(...given);
export const drawCode = /* @__PURE__ */ provide("drawCode", () => codeOf);
export const drawLetter = /* @__PURE__ */ provide(
  "drawLetter",
  () => async (paper) => (await import("./pdf/draw-letter.ts")).drawLetter(paper),
);
export const drawMinutes = /* @__PURE__ */ provide(
  "drawMinutes",
  () => async (paper) => (await import("./pdf/draw-minutes.ts")).drawMinutes(paper),
);
export const makeDocument = /* @__PURE__ */ provide(
  "makeDocument",
  () => async (document) => (await import("./office/write-document.ts")).writeDocument(document),
);
export const makeWorkbook = /* @__PURE__ */ provide("makeWorkbook", () => writeWorkbook);
export const mode = /* @__PURE__ */ provide("mode", () => (sealed() ? "configured" : "mock"));
const sealed = (): boolean => setting("SEAL_MODE") === "configured";
const timeUrl = (): string => setting("TSA_URL");
const sealFiles = /* @__PURE__ */ once(() => s3Seal(setting("DECISION_BUCKET")));
/** Draws what is issued: with the organisation's own seal and signature where they are configured. */
export const drawSealedDecision = /* @__PURE__ */ provide(
  "drawDecision",
  () => async (paper) => makeDecision(paper, paper.mode === "configured" ? await stamps() : {}),
);
const stamps = async () => {
  const { seal, signature } = await sealFiles()();
  return { ...(seal && { seal }), ...(signature && { signature }) };
};
export const sign = /* @__PURE__ */ provide("sign", () =>
  kmsDecisionSigner(setting("SIGNING_KEY_ID"), {
    seal: sealed() ? sealFiles() : undefined,
    time: timeUrl() === "" ? undefined : { url: timeUrl(), roots: sealFiles() },
  }),
);
/** The samples have no fault: they claim nothing. */
export const sealCheck = /* @__PURE__ */ provide("sealCheck", () =>
  sealed() ? kmsSealCheck(setting("SIGNING_KEY_ID"), sealFiles(), timeUrl() !== "") : undefined,
);
export const readSignature = /* @__PURE__ */ provide("readSignature", () => async (pdf) => {
  const { readSignature: reader } = await import("./signature/read-signature.ts");
  return reader(sealed() ? sealFiles() : () => Promise.resolve(undefined))(pdf);
});
export const readPaper = /* @__PURE__ */ provide("readPaper", () => paperReader);
export const readTable = /* @__PURE__ */ provide("readTable", () => tableReader);
export const signingKey = /* @__PURE__ */ provide("signingKey", () =>
  kmsSigningKey(setting("SIGNING_KEY_ID")),
);
export const dataFormat = /* @__PURE__ */ provide("dataFormat", () =>
  dynamoDataFormat({
    table: workTable(),
    scanner: tableScanner(setting("TABLE_NAME")),
    clock: systemClock,
    signAccess: accessStamping.stamp,
  }),
);
export const movedHeads = /* @__PURE__ */ provide("movedHeads", () =>
  dynamoMovedHeads(workTable()),
);
export const checkpoints = /* @__PURE__ */ provide("checkpoints", () =>
  s3Checkpoints(setting("DECISION_BUCKET"), {
    sign: kmsEllipticSigner(setting("CHECKPOINT_KEY_ID")),
    check: kmsEllipticCheck(setting("CHECKPOINT_KEY_ID")),
  }),
);
export const provingKeys = /* @__PURE__ */ provide("provingKeys", () => async () => ({
  decisions: await signingKey.get()(),
  stamps: await kmsSigningKey(setting("STAMP_KEY_ID"))(),
  checkpoints: await kmsSigningKey(setting("CHECKPOINT_KEY_ID"))(),
}));
export const archive = /* @__PURE__ */ provide("archive", () =>
  s3DecisionArchive(setting("DECISION_BUCKET")),
);
export const passkeys = /* @__PURE__ */ provide("passkeys", () =>
  webauthnPasskeys(workTable(), systemClock, setting("PUBLIC_URL"), {
    ...accessStamping,
    removals: s3LockedMarks(setting("DECISION_BUCKET"), accessStamping),
  }),
);
export const changes = /* @__PURE__ */ provide("changes", () => dynamoChanges(workTable()));
export const hooks = /* @__PURE__ */ provide("hooks", () => dynamoHooks(workTable()));
export const callHook = /* @__PURE__ */ provide("callHook", () => hookCaller);
export const webSessions = /* @__PURE__ */ provide("webSessions", () =>
  dynamoWebSessions(workTable(), systemClock, systemRandom, accessStamping),
);
