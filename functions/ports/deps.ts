import type { NewLink } from "#schemas/auth/link.ts";
import type { PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { DecisionDocument, DocumentMode, QrCodeShape } from "#schemas/documents/document.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import type { MinutesDocument } from "#schemas/documents/minutes-document.ts";
import type { SubmissionDocument } from "#schemas/documents/submission-document.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { CheckpointStore, PendingHeadStore, AuditKeyFingerprintLoader } from "./audit.ts";
import type { ApiKeyStore, LinkStore, PasskeyStore, WebSessionStore } from "./auth.ts";
import type {
  ClaimedDocumentReader,
  DecisionArchive,
  DecisionSigner,
  DecisionStore,
  DecisionDataReader,
  IssuedIndex,
  NumberRegister,
  SealCheck,
  SignatureReader,
  SigningKeyFingerprintLoader,
  FileReceiptStore,
  SignedCopyArchive,
} from "./decisions.ts";
import type {
  ArchivePacker,
  DocxRenderer,
  DrawnContentReader,
  PdfRenderer,
  SpreadsheetReader,
  WorkbookRenderer,
} from "./documents.ts";
import type {
  DossierFileStore,
  DownloadSigner,
  FileInspector,
  OpinionScanStore,
  UploadInbox,
  WordTextReader,
} from "./files.ts";
import type { MailRecordStore, Mailer } from "./mail.ts";
import type { DataFormatStore } from "./migrations.ts";
import type { NominationStore, PeopleListStore } from "./nominations/nominations.ts";
import type { SignedCopyChecker, SubmissionStore } from "./nominations/submissions.ts";
import type { LastCheckStore, LostWorkStore, OperationStore, OwnAllianceStore, VotingKeyProbe } from "./operation.ts";
import type { AwardRegister } from "./registry/award-register.ts";
import type { EarlierAwardStore } from "./registry/earlier-awards.ts";
import type { PersonalDataStore } from "./registry/personal-data.ts";
import type { ImportedAwardStore, Registry, RegistryImporter } from "./registry/registry.ts";
import type { RegistrySheetStore, SeatChangeStore } from "./registry/seat-changes.ts";
import type { ReportSumStore } from "./reports.ts";
import type { Clock, CalendarStore, Hasher, Random } from "./system.ts";
import type {
  BallotBoxStore,
  BallotKeys,
  BallotEncryptor,
  BallotSigner,
  ParticipationLog,
  TranscriptionEncryptor,
  SeatingStore,
} from "./votes/ballots.ts";
import type { SessionStore } from "./votes/sessions.ts";
import type { ChangeFeed, WebhookSender, WebhookStore } from "./webhooks.ts";
import type { StallStore, WaitingCountStore } from "./work/desk.ts";
import type { FollowUpStore } from "./work/follow-ups.ts";
import type { TaskSources } from "./work/task-sources.ts";
import type { WorkflowClient } from "./workflows.ts";

/**
 * All external dependencies of the application. Each function declares the ones that it uses, such as
 * `Pick<Deps, "clock" | "links">`, and receives no others.
 */
export type Deps = {
  readonly apiKeys: ApiKeyStore;
  readonly archive: DecisionArchive;
  readonly ballotBoxes: BallotBoxStore;
  readonly ballotKeys: BallotKeys;
  readonly ballotEncryptor: BallotEncryptor;
  readonly callWebhook: WebhookSender;
  readonly participationLog: ParticipationLog;
  /** When the first certificate of the configured chain expires. Undefined if none is in use. */
  readonly certificateExpiry: () => Promise<Instant | undefined>;
  readonly changes: ChangeFeed;
  readonly checkSignedCopy: SignedCopyChecker;
  readonly checkpoints: CheckpointStore;
  readonly clock: Clock;
  readonly dataFormat: DataFormatStore;
  readonly readFormatMarker: DataFormatStore["readMarker"];
  readonly calendar: CalendarStore;
  readonly decisions: DecisionStore;
  readonly hasher: Hasher;
  readonly drawCertificates: PdfRenderer<PrintedCertificates>;
  readonly drawDecision: PdfRenderer<DecisionDocument>;
  readonly drawLetter: PdfRenderer<LetterDocument>;
  readonly drawCode: (url: string) => QrCodeShape;
  readonly drawMinutes: PdfRenderer<MinutesDocument>;
  readonly drawSubmission: PdfRenderer<SubmissionDocument>;
  readonly awardRegister: AwardRegister;
  readonly earlierAwards: EarlierAwardStore;
  readonly executions: WorkflowClient;
  readonly followUps: FollowUpStore;
  readonly lostWork: LostWorkStore;
  readonly files: DossierFileStore;
  readonly uploadInbox: UploadInbox;
  readonly webhooks: WebhookStore;
  readonly importedAwards: ImportedAwardStore;
  readonly inspector: FileInspector;
  readonly issued: IssuedIndex;
  readonly links: LinkStore;
  /** Stores a link that is opened at once instead of being emailed, and returns its token. */
  readonly issueLink: (link: NewLink) => Promise<string>;
  readonly mailer: Mailer;
  readonly mailRecords: MailRecordStore;
  readonly makeDocument: DocxRenderer;
  readonly makeWorkbook: WorkbookRenderer;
  /** Whether decisions carry the organisation's real seal or a sample, or are signed elsewhere. */
  readonly mode: DocumentMode;
  readonly pendingHeads: PendingHeadStore;
  readonly nominations: NominationStore;
  readonly numbers: NumberRegister;
  readonly lastCheck: LastCheckStore;
  readonly operation: OperationStore;
  readonly ownAlliance: OwnAllianceStore;
  readonly probeVotingKeys: VotingKeyProbe;
  readonly opinionScans: OpinionScanStore;
  readonly passkeys: PasskeyStore;
  readonly packFiles: ArchivePacker;
  readonly personalData: PersonalDataStore;
  readonly peopleLists: PeopleListStore;
  /** Sleeps for the given time. Used where the response time would otherwise leak information. */
  readonly pause: (milliseconds: number) => Promise<void>;
  /** The public base URL of the site. */
  readonly publicUrl: string;
  readonly auditKeyFingerprints: AuditKeyFingerprintLoader;
  readonly random: Random;
  readonly extractDecisionData: DecisionDataReader;
  readonly opinionEncryptor: TranscriptionEncryptor;
  readonly readClaimedDocument: ClaimedDocumentReader;
  readonly readDrawnContent: DrawnContentReader;
  readonly readSignature: SignatureReader;
  readonly readTable: SpreadsheetReader;
  readonly readWordText: WordTextReader;
  readonly receipts: FileReceiptStore;
  readonly registry: Registry;
  readonly importRegistryFile: RegistryImporter;
  readonly registrySheets: RegistrySheetStore;
  readonly hasOwnSeal: () => Promise<boolean>;
  /** Undefined with the sample seal, which needs no validation. */
  readonly sealCheck: SealCheck | undefined;
  /** Returns a PKCS #10 request for the key that signs decisions, in PEM. */
  readonly requestCertificate: (organisation: string) => Promise<string>;
  readonly reportSums: ReportSumStore;
  readonly seatChanges: SeatChangeStore;
  readonly seating: SeatingStore;
  readonly sessions: SessionStore;
  readonly stalls: StallStore;
  readonly submissions: SubmissionStore;
  readonly taskSources: TaskSources;
  readonly waitingCounts: WaitingCountStore;
  readonly sign: DecisionSigner;
  readonly signDownload: DownloadSigner;
  readonly signedCopies: SignedCopyArchive;
  readonly signingKey: SigningKeyFingerprintLoader;
  readonly signBallot: BallotSigner;
  readonly webSessions: WebSessionStore;
};
