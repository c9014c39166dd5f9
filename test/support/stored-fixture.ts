import { createHash, generateKeyPairSync, randomBytes } from "node:crypto";
import {
  deriveBallotId,
  deriveEntryCode,
  deriveReceipt,
  encryptBallot,
  encryptPendingBallot,
} from "#functions/adapters/crypto/encrypt-ballot.ts";
import { transcriptionEncryptor } from "#functions/adapters/crypto/encrypt-transcription.ts";
import { dynamoAwardRegister } from "#functions/adapters/dynamodb/awards/dynamo-award-register.ts";
import { dynamoEarlierAwards } from "#functions/adapters/dynamodb/awards/dynamo-earlier-awards.ts";
import { dynamoImportedAwards } from "#functions/adapters/dynamodb/awards/dynamo-imported-awards.ts";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoLastCheck } from "#functions/adapters/dynamodb/ballots/dynamo-last-check.ts";
import { dynamoOpinionScans } from "#functions/adapters/dynamodb/ballots/dynamo-opinion-scans.ts";
import { dynamoSeating } from "#functions/adapters/dynamodb/ballots/dynamo-seating.ts";
import { dynamoStalls } from "#functions/adapters/dynamodb/desk/dynamo-stalls.ts";
import { dynamoTaskSources } from "#functions/adapters/dynamodb/desk/dynamo-task-sources.ts";
import { dynamoWaitingCounts } from "#functions/adapters/dynamodb/desk/dynamo-waiting-counts.ts";
import { dynamoApiKeys } from "#functions/adapters/dynamodb/dynamo-api-keys.ts";
import { dynamoChangeFeed } from "#functions/adapters/dynamodb/dynamo-changes.ts";
import { dynamoDecisions } from "#functions/adapters/dynamodb/dynamo-decisions.ts";
import { dynamoOperation } from "#functions/adapters/dynamodb/dynamo-operation.ts";
import { dynamoSessions } from "#functions/adapters/dynamodb/dynamo-sessions.ts";
import { dynamoWebSessions } from "#functions/adapters/dynamodb/dynamo-web-sessions.ts";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoFollowUps } from "#functions/adapters/dynamodb/messaging/dynamo-follow-ups.ts";
import { dynamoLinks, issueMailLink, storeLink } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { dynamoWebhooks } from "#functions/adapters/dynamodb/messaging/dynamo-webhooks.ts";
import { dynamoLostWork } from "#functions/adapters/dynamodb/nominations/dynamo-lost-work.ts";
import { dynamoNominations } from "#functions/adapters/dynamodb/nominations/dynamo-nominations.ts";
import { dynamoPendingHeads } from "#functions/adapters/dynamodb/nominations/dynamo-pending-heads.ts";
import { dynamoPeopleLists } from "#functions/adapters/dynamodb/nominations/dynamo-people-lists.ts";
import { dynamoSubmissions } from "#functions/adapters/dynamodb/nominations/dynamo-submissions.ts";
import { dynamoPersonalData } from "#functions/adapters/dynamodb/personal-data/dynamo-personal-data.ts";
import { dynamoCalendar } from "#functions/adapters/dynamodb/registry/dynamo-calendar.ts";
import { dynamoOwnAlliance } from "#functions/adapters/dynamodb/registry/dynamo-own-alliance.ts";
import { dynamoRegistrySheets } from "#functions/adapters/dynamodb/registry/dynamo-registry-sheets.ts";
import { dynamoRegistry } from "#functions/adapters/dynamodb/registry/dynamo-registry.ts";
import { createRegistryImporter } from "#functions/adapters/dynamodb/registry/load-registry-file.ts";
import { dynamoReportSums } from "#functions/adapters/dynamodb/report-sums.ts";
import { dynamoSeatChanges } from "#functions/adapters/dynamodb/seats/dynamo-seat-changes.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsBallotKeys } from "#functions/adapters/kms/kms-ballot-keys.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { kmsKeyProbe } from "#functions/adapters/kms/probe-keys.ts";
import { kmsBallotSigner } from "#functions/adapters/kms/sign-ballots.ts";
import { lockedFileReceipts } from "#functions/adapters/s3/locked-file-receipts.ts";
import { lockedIssuedIndex, lockedNumberRegister } from "#functions/adapters/s3/locked-registers.ts";
import { sendWebhook } from "#functions/adapters/send-webhook.ts";
import { withCurrentAddress } from "#functions/adapters/ses/current-address.ts";
import {
  readClaimedDocument,
  readDecisionData,
  readDrawnContent,
} from "#functions/adapters/signature/read-decision-data.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import { webauthnPasskeys } from "#functions/adapters/webauthn-passkeys.ts";
import { once } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Clock } from "#functions/ports/system.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { LinkPurpose, NewLink } from "#schemas/auth/link.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import { lockedTextsInMemory, marksInMemory, memoryArchive, participationLogInMemory } from "./bucket-in-memory.ts";
import { startEmbeddedStores, type DatabaseInterceptor } from "./embedded-stores.ts";
import { keyPairSigner } from "./key-pair-signer.ts";
import { storedMailQueue } from "./mail-queue.ts";
import { filesInMemory } from "./officer-fixture.ts";
import { fakeOutbox } from "./outbox.ts";
import { sampleRegistry } from "./sample-registry.ts";
import { stubDeps } from "./stub-deps.ts";
import { uploadInboxInMemory } from "./upload-inbox.ts";

export type StoredFixture = Awaited<ReturnType<typeof storedFixture>>;

/**
 * Creates a fixture over the embedded DynamoDB and KMS, loaded with the sample registry. PDFs are
 * really rendered; emails and workflows are faked and recorded.
 */
export const storedFixture = async (registry: RegistryFile = sampleRegistry, intercept?: DatabaseInterceptor) => {
  const stores = await startEmbeddedStores(intercept);
  let now = "2022-10-10T03:00:00.000Z";
  const clock = { now: () => now };
  const table = dynamoWorkTable(localConfig.tables.work);
  const linkDeps = { clock, random: systemRandom, sign: kmsRecordSigner(localConfig.keys.access) };
  const prepareMail = async (mail: Mail) => {
    const linked = await issueMailLink(table, linkDeps, mail);
    if (!linked) throw new Error("a newer link has arrived");
    if (linked.revocations.length > 0) await table.write(linked.revocations);
    return linked.mail;
  };
  const {
    parts,
    keep: snapshotOutbox,
    ...outboxState
  } = fakeOutbox(clock, storedMailQueue(table, clock), async (mail) =>
    prepareMail(await withCurrentAddress(table, mail)),
  );
  const { archive, kept } = memoryArchive();
  const { texts, stored: lockedTexts } = lockedTextsInMemory();
  const casts = new Set<string>();
  const deps = stubDeps({
    ...realStores(clock),
    ...parts,
    archive,
    numbers: lockedNumberRegister(texts),
    receipts: lockedFileReceipts(texts, {
      sign: kmsRecordSigner(localConfig.keys.checkpoints),
      check: kmsRecordVerifierLoader(localConfig.keys.checkpoints),
    }),
    issued: lockedIssuedIndex(texts),
    readClaimedDocument,
    readDrawnContent,
    participationLog: participationLogInMemory(casts),
    pause: () => Promise.resolve(),
    ...pdfAdapters,
  });
  await stores.fill(JSON.stringify(registry), () => deps.importRegistryFile(registry));
  return Object.assign(deps, outboxState, {
    uploadInbox: uploadInboxInMemory(),
    kept,
    lockedTexts,
    databaseFile: stores.databaseFile,
    setNow: (instant: string) => {
      now = instant;
    },
    /**
     * Returns the tokens of the emailed links with a purpose, oldest first, optionally for one
     * person.
     */
    mailedTokens: (page: LinkPurpose, personId?: string, about = "") =>
      outboxState.mails
        .filter(({ to }) => personId === undefined || to.personId === personId)
        .filter((mail) => about === "" || mail.about.includes(about))
        .flatMap(({ text }) => new RegExp(`/${page}/([\\w-]{43})`).exec(text)?.[1] ?? []),
    /** Issues a link without sending an email, and returns its token. */
    tokenOf: async (link: NewLink): Promise<string> => {
      const to = { personId: link.personId, name: "", email: link.email };
      const mail: Mail = {
        id: "mail-of-a-test",
        kind: "reminder",
        subject: "-",
        about: [],
        to,
        text: linkTokenPlaceholder,
        html: "",
        link,
      };
      return (await prepareMail(mail)).text;
    },
    /** Takes a snapshot of the whole fixture and returns a function that restores it. */
    keep: () => {
      const restorers = [stores.keep(), snapshotOutbox()];
      const [files, locked, voted, instant] = [[...kept], [...lockedTexts], [...casts], now];
      return () => {
        for (const restore of restorers) restore();
        kept.clear();
        for (const [name, file] of files) kept.set(name, file);
        lockedTexts.clear();
        for (const [key, text] of locked) lockedTexts.set(key, text);
        casts.clear();
        for (const cast of voted) casts.add(cast);
        now = instant;
      };
    },
    /** Takes a snapshot of the tables alone and returns a function that restores it. */
    keepTables: stores.keep,
    holdIndexes: stores.holdIndexes,
    releaseIndexes: stores.releaseIndexes,
    close: stores.close,
  });
};

/** Creates the real DynamoDB and KMS adapters, using the endpoints in the environment. */
export const realStores = (clock: Clock) => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const ballots = openBallotTable(localConfig.tables.ballots);
  const access = {
    sign: kmsRecordSigner(localConfig.keys.access),
    check: kmsRecordVerifierLoader(localConfig.keys.access),
  };
  return {
    clock,
    random: systemRandom,
    hasher: sha256Hex,
    apiKeys: dynamoApiKeys(table, clock, dynamoOperation(table, "test"), access),
    callWebhook: sendWebhook,
    changes: dynamoChangeFeed(table),
    webhooks: dynamoWebhooks(table),
    pendingHeads: dynamoPendingHeads(table),
    nominations: dynamoNominations(table),
    peopleLists: dynamoPeopleLists(table, clock),
    personalData: dynamoPersonalData(table, clock),
    registry: dynamoRegistry(table, clock),
    importRegistryFile: createRegistryImporter(table, clock, access),
    importedAwards: dynamoImportedAwards(table, access.check),
    registrySheets: dynamoRegistrySheets(table, clock),
    reportSums: dynamoReportSums(table),
    seatChanges: dynamoSeatChanges(table),
    submissions: dynamoSubmissions(table),
    lostWork: dynamoLostWork(table),
    followUps: dynamoFollowUps(table),
    stalls: dynamoStalls(table),
    taskSources: dynamoTaskSources(table, clock, dynamoOwnAlliance(table)),
    waitingCounts: dynamoWaitingCounts(table),
    passkeys: webauthnPasskeys(table, clock, "https://suyton.example", {
      ...access,
      removals: marksInMemory(),
    }),
    links: dynamoLinks(table, kmsRecordVerifierLoader(localConfig.keys.access)),
    issueLink: (link: NewLink) => storeLink(table, { clock, random: systemRandom, sign: access.sign }, link),
    sessions: dynamoSessions(table),
    decisions: dynamoDecisions(table, clock),
    mailRecords: dynamoMailRecords(table),
    awardRegister: dynamoAwardRegister(table),
    earlierAwards: dynamoEarlierAwards(table, clock),
    lastCheck: dynamoLastCheck(ballots),
    operation: dynamoOperation(table, "test"),
    calendar: dynamoCalendar(table),
    ownAlliance: dynamoOwnAlliance(table),
    probeVotingKeys: kmsKeyProbe([localConfig.keys.stamps, localConfig.keys.access]),
    opinionScans: dynamoOpinionScans(table),
    ballotBoxes: dynamoBallotBoxes(ballots, localConfig.tables.work),
    seating: dynamoSeating(ballots, localConfig.tables.work),
    webSessions: dynamoWebSessions(table, clock, systemRandom, access),
    ballotKeys: kmsBallotKeys(localConfig.keys.ballots, kmsRecordVerifierLoader(localConfig.keys.stamps)),
    signBallot: kmsBallotSigner(localConfig.keys.stamps),
    ballotEncryptor: {
      encrypt: encryptBallot,
      encryptPending: encryptPendingBallot,
      deriveReceipt,
      deriveBallotId,
      deriveEntryCode,
    },
    opinionEncryptor: transcriptionEncryptor,
    mode: "mock" as const,
    hasOwnSeal: () => Promise.resolve(false),
    sealCheck: undefined,
    certificateExpiry: () => Promise.resolve(undefined),
    publicUrl: "https://suyton.example",
    uploadInbox: uploadInboxInMemory(),
    files: { createUploadForm: filesInMemory().createUploadForm },
  };
};

const signer = once(() => keyPairSigner(generateKeyPairSync("rsa", { modulusLength: 2048 })));

/** PDF adapters are imported lazily, because they load slowly and few tests need them. */
const pdfAdapters: Pick<
  Deps,
  | "checkSignedCopy"
  | "drawCertificates"
  | "drawDecision"
  | "drawLetter"
  | "drawMinutes"
  | "sign"
  | "signingKey"
  | "extractDecisionData"
  | "readSignature"
> = {
  checkSignedCopy: async (copy) =>
    (await import("#functions/adapters/signature/check-signed-copy.ts")).checkSignedCopy(copy),
  sign: async ({ bytes, at, reason }) => {
    const { signPdf } = await import("#functions/adapters/signature/kms-decision-signer.ts");
    // Makes every signature differ, so that a test can detect a second file.
    const name = `Liên minh ${randomBytes(8).toString("hex")}`;
    return signPdf({ pdf: bytes, signer: signer(), at, reason, name });
  },
  signingKey: async () =>
    createHash("sha256")
      .update(await signer().publicKey())
      .digest("hex"),
  extractDecisionData: readDecisionData,
  readSignature: async (pdf) =>
    (await import("#functions/adapters/signature/read-signature.ts")).createSignatureReader(() =>
      Promise.resolve(undefined),
    )(pdf),
  drawCertificates: async (paper) =>
    (await import("#functions/adapters/pdf/draw-certificates.ts")).drawCertificates(paper),
  drawDecision: async (paper) => (await import("#functions/adapters/pdf/draw-decision.ts")).drawDecision(paper),
  drawLetter: async (paper) => (await import("#functions/adapters/pdf/draw-letter.ts")).drawLetter(paper),
  drawMinutes: async (paper) => (await import("#functions/adapters/pdf/draw-minutes.ts")).drawMinutes(paper),
};
