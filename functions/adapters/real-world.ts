import { setTimeout as sleep } from "node:timers/promises";
import { once } from "../frame/once.ts";
import { setting } from "../frame/setting.ts";
import type * as ports from "../world.ts";
import type { drawDecision as decisionMaker } from "./paper/draw-decision.ts";
import { dynamoBallotBoxes } from "./ballots/dynamo-ballot-boxes.ts";
import { dynamoChanges } from "./dynamo-changes.ts";
import { dynamoDecisions } from "./dynamo-decisions.ts";
import { dynamoHooks } from "./dynamo-hooks.ts";
import { dynamoLinks } from "./dynamo-links.ts";
import { dynamoMailRecords } from "./mail/dynamo-mail-records.ts";
import { dynamoDataFormat } from "./migrations/dynamo-data-format.ts";
import { tableScanner } from "./migrations/scan-table.ts";
import { dynamoMovedHeads } from "./dynamo-moved-heads.ts";
import { dynamoNominations } from "./dynamo-nominations.ts";
import { dynamoOpinionScans } from "./ballots/dynamo-opinion-scans.ts";
import { dynamoPeopleLists } from "./dynamo-people-lists.ts";
import { dynamoRegistry } from "./registry/dynamo-registry.ts";
import { dynamoRegistrySheets } from "./registry/dynamo-registry-sheets.ts";
import { dynamoSeatChanges } from "./registry/dynamo-seat-changes.ts";
import { dynamoSeating } from "./ballots/dynamo-seating.ts";
import { dynamoSessions } from "./dynamo-sessions.ts";
import { dynamoWebSessions } from "./dynamo-web-sessions.ts";
import { dynamoReportSums } from "./report-sums.ts";
import { dynamoStandings } from "./desk/dynamo-standings.ts";
import { dynamoStalls } from "./desk/dynamo-stalls.ts";
import { inspectFile } from "./inspection/inspect-file.ts";
import { digest } from "./keys.ts";
import { kmsBallotKeys } from "./ballots/kms-ballot-keys.ts";
import { kmsEllipticCheck, kmsEllipticSigner } from "./kms-elliptic-key.ts";
import { codeOf } from "./paper/code-of.ts";
import { readTable as tableReader } from "./read-table.ts";
import { s3CastSeals } from "./ballots/s3-cast-seals.ts";
import { s3Checkpoints } from "./s3-checkpoints.ts";
import { s3DecisionArchive } from "./s3-decision-archive.ts";
import { s3DossierFiles } from "./s3-dossier-files.ts";
import { s3LockedMarks, type Stamping } from "./s3-locked-marks.ts";
import { ballotId, entryCode, receiptOf, sealBallot, wrapBallot } from "./ballots/seal-ballot.ts";
import { readingSealer as sealer } from "./ballots/seal-reading.ts";
import { sesMailer } from "./mail/ses-mailer.ts";
import { sfnExecutions } from "./sfn-executions.ts";
import { kmsDecisionSigner } from "./signature/kms-decision-signer.ts";
import { kmsSigningKey } from "./signature/kms-signer.ts";
import { readPaper as paperReader } from "./signature/read-paper.ts";
import { s3Seal } from "./signature/s3-seal.ts";
import { kmsSealCheck } from "./signature/seal-faults.ts";
import { kmsBallotStamper } from "./ballots/stamp-ballots.ts";
import { callHook as hookCaller } from "./call-hook.ts";
import { systemClock, systemRandom } from "./system.ts";
import { webauthnPasskeys } from "./webauthn-passkeys.ts";
import { dynamoWorkTable } from "./work-table.ts";
import { writeWorkbook } from "./write-workbook.ts";

/*
 * The only file that knows both sides. Each port is a function of its own, marked pure, so that a
 * bundle holds the adapters which its handler names and no others.
 */

const workTable = /* @__PURE__ */ once(() => dynamoWorkTable(setting("TABLE_NAME")));

export const clock = (): ports.Clock => systemClock;
export const random = (): ports.Random => systemRandom;
export const pause = (): ports.World["pause"] => sleep;
export const digester = (): ports.Digester => digest;
export const publicUrl = (): string => setting("PUBLIC_URL");

export const registry = /* @__PURE__ */ once((): ports.Registry =>
  dynamoRegistry(workTable(), systemClock),
);
export const registrySheets = /* @__PURE__ */ once((): ports.RegistrySheets =>
  dynamoRegistrySheets(workTable(), systemClock),
);
export const reportSums = /* @__PURE__ */ once((): ports.ReportSums =>
  dynamoReportSums(workTable()),
);
export const seatChanges = /* @__PURE__ */ once((): ports.SeatChanges =>
  dynamoSeatChanges(workTable()),
);
export const nominations = /* @__PURE__ */ once((): ports.Nominations =>
  dynamoNominations(workTable()),
);
export const stalls = /* @__PURE__ */ once((): ports.Stalls => dynamoStalls(workTable()));
export const standings = /* @__PURE__ */ once((): ports.Standings => dynamoStandings(workTable()));
export const peopleLists = /* @__PURE__ */ once((): ports.PeopleLists =>
  dynamoPeopleLists(workTable()),
);
export const links = /* @__PURE__ */ once((): ports.Links =>
  dynamoLinks(workTable(), () => accessCheck()()),
);
const accessCheck = /* @__PURE__ */ once(() => kmsEllipticCheck(setting("ACCESS_KEY_ID")));
const accessStamp = /* @__PURE__ */ once(() => kmsEllipticSigner(setting("ACCESS_KEY_ID")));
const accessStamping: Stamping = {
  stamp: (thing) => accessStamp()(thing),
  check: () => accessCheck()(),
};
export const sessions = /* @__PURE__ */ once((): ports.Sessions => dynamoSessions(workTable()));
export const ballotBoxes = /* @__PURE__ */ once((): ports.BallotBoxes =>
  dynamoBallotBoxes(setting("BALLOT_TABLE_NAME"), setting("TABLE_NAME")),
);
export const seating = /* @__PURE__ */ once((): ports.Seating =>
  dynamoSeating(setting("BALLOT_TABLE_NAME"), setting("TABLE_NAME")),
);
export const ballotSealer = (): ports.BallotSealer => ({
  seal: sealBallot,
  receipt: receiptOf,
  wrap: wrapBallot,
  id: ballotId,
  code: entryCode,
});
export const readingSealer = (): ports.ReadingSealer => sealer;
export const ballotKeys = /* @__PURE__ */ once((): ports.BallotKeys =>
  kmsBallotKeys(setting("BALLOT_KEY_ID"), () => stampCheck()()),
);
const stampCheck = /* @__PURE__ */ once(() => kmsEllipticCheck(setting("STAMP_KEY_ID")));
export const stampBallot = /* @__PURE__ */ once((): ports.BallotStamper =>
  kmsBallotStamper(setting("STAMP_KEY_ID")),
);
export const castSeals = /* @__PURE__ */ once((): ports.CastSeals =>
  s3CastSeals(setting("DECISION_BUCKET"), {
    stamp: kmsEllipticSigner(setting("STAMP_KEY_ID")),
    check: kmsEllipticCheck(setting("STAMP_KEY_ID")),
  }),
);
export const decisions = /* @__PURE__ */ once((): ports.Decisions =>
  dynamoDecisions(workTable(), systemClock),
);
export const executions = /* @__PURE__ */ once((): ports.Executions =>
  sfnExecutions({
    nomination: () => setting("NOMINATION_MACHINE_ARN"),
    session: () => setting("SESSION_MACHINE_ARN"),
    decision: () => setting("DECISION_MACHINE_ARN"),
  }),
);
export const mailer = /* @__PURE__ */ once((): ports.Mailer =>
  sesMailer(
    workTable(),
    { clock: systemClock, random: systemRandom, stamp: accessStamping.stamp },
    {
      from: setting("MAIL_FROM"),
      helpLine: setting("HELP_LINE"),
    },
  ),
);
export const mailRecords = /* @__PURE__ */ once((): ports.MailRecords =>
  dynamoMailRecords(workTable()),
);
export const files = /* @__PURE__ */ once((): ports.DossierFiles =>
  s3DossierFiles(setting("DOSSIER_BUCKET"), systemRandom),
);
export const opinionScans = /* @__PURE__ */ once((): ports.OpinionScans =>
  dynamoOpinionScans(workTable()),
);
export const inspector = (): ports.Inspector => inspectFile;
// What draws is larger than all else, and loaded by whoever asks for a paper.
export const drawCertificates = (): ports.World["drawCertificates"] => async (paper) =>
  (await import("./paper/draw-certificates.ts")).drawCertificates(paper);
export const drawDecision = (): ports.World["drawDecision"] => makeDecision;
const makeDecision = async (...given: Parameters<typeof decisionMaker>) =>
  (await import("./paper/draw-decision.ts")).drawDecision(...given);
export const drawCode = (): ports.World["drawCode"] => codeOf;
export const drawLetter = (): ports.World["drawLetter"] => async (paper) =>
  (await import("./paper/draw-letter.ts")).drawLetter(paper);
export const drawMinutes = (): ports.World["drawMinutes"] => async (paper) =>
  (await import("./paper/draw-minutes.ts")).drawMinutes(paper);
export const makeDocument = (): ports.DocumentMaker => async (document) =>
  (await import("./write-document.ts")).writeDocument(document);
export const makeWorkbook = (): ports.WorkbookMaker => writeWorkbook;
export const mode = (): ports.World["mode"] => (sealed() ? "configured" : "mock");
const sealed = (): boolean => setting("SEAL_MODE") === "configured";
const timeUrl = (): string => setting("TSA_URL");
const sealFiles = /* @__PURE__ */ once(() => s3Seal(setting("DECISION_BUCKET")));
/** Draws what is issued: with the organisation's own seal and signature where they are configured. */
export const drawSealedDecision = (): ports.World["drawDecision"] => async (paper) =>
  makeDecision(paper, paper.mode === "configured" ? await stamps() : {});
const stamps = async () => {
  const { seal, signature } = await sealFiles()();
  return { ...(seal && { seal }), ...(signature && { signature }) };
};
export const sign = /* @__PURE__ */ once((): ports.DecisionSigner =>
  kmsDecisionSigner(setting("SIGNING_KEY_ID"), {
    seal: sealed() ? sealFiles() : undefined,
    time: timeUrl() === "" ? undefined : { url: timeUrl(), roots: sealFiles() },
  }),
);
/** The samples have no fault: they claim nothing. */
export const sealCheck = /* @__PURE__ */ once((): ports.SealCheck | undefined =>
  sealed() ? kmsSealCheck(setting("SIGNING_KEY_ID"), sealFiles(), timeUrl() !== "") : undefined,
);
export const readSignature = (): ports.SignatureReader => async (pdf) => {
  const { readSignature: reader } = await import("./signature/read-signature.ts");
  return reader(sealed() ? sealFiles() : () => Promise.resolve(undefined))(pdf);
};
export const readPaper = (): ports.PaperReader => paperReader;
export const readTable = (): ports.TableReader => tableReader;
export const signingKey = /* @__PURE__ */ once((): ports.SigningKey =>
  kmsSigningKey(setting("SIGNING_KEY_ID")),
);
export const dataFormat = /* @__PURE__ */ once((): ports.DataFormatStore =>
  dynamoDataFormat({
    table: workTable(),
    scanner: tableScanner(setting("TABLE_NAME")),
    clock: systemClock,
    signAccess: accessStamping.stamp,
  }),
);
export const movedHeads = /* @__PURE__ */ once((): ports.MovedHeads =>
  dynamoMovedHeads(workTable()),
);
export const checkpoints = /* @__PURE__ */ once((): ports.Checkpoints =>
  s3Checkpoints(setting("DECISION_BUCKET"), {
    sign: kmsEllipticSigner(setting("CHECKPOINT_KEY_ID")),
    check: kmsEllipticCheck(setting("CHECKPOINT_KEY_ID")),
  }),
);
export const provingKeys = (): ports.ProvingKeys => async () => ({
  decisions: await signingKey()(),
  stamps: await kmsSigningKey(setting("STAMP_KEY_ID"))(),
  checkpoints: await kmsSigningKey(setting("CHECKPOINT_KEY_ID"))(),
});
export const archive = /* @__PURE__ */ once((): ports.DecisionArchive =>
  s3DecisionArchive(setting("DECISION_BUCKET")),
);
export const passkeys = /* @__PURE__ */ once((): ports.Passkeys =>
  webauthnPasskeys(workTable(), systemClock, setting("PUBLIC_URL"), {
    ...accessStamping,
    removals: s3LockedMarks(setting("DECISION_BUCKET"), accessStamping),
  }),
);
export const changes = /* @__PURE__ */ once((): ports.Changes => dynamoChanges(workTable()));
export const hooks = /* @__PURE__ */ once((): ports.Hooks => dynamoHooks(workTable()));
export const callHook = (): ports.HookCaller => hookCaller;
export const webSessions = /* @__PURE__ */ once((): ports.WebSessions =>
  dynamoWebSessions(workTable(), systemClock, systemRandom, accessStamping),
);
