import type { CertificatesPaper } from "../../schemas/papers/certificate-paper.ts";
import type { LetterPaper } from "../../schemas/papers/letter-paper.ts";
import type {
  DecisionPaper,
  MinutesPaper,
  PaperMode,
  ScannedCode,
} from "../../schemas/papers/paper.ts";
import type { Checkpoints, MovedHeads, ProvingKeys } from "./audit.ts";
import type { Links, Passkeys, WebSessions } from "./auth.ts";
import type {
  BallotBoxes,
  BallotKeys,
  BallotSealer,
  BallotStamper,
  CastSeals,
  ReadingSealer,
  Seating,
} from "./ballots.ts";
import type {
  DecisionArchive,
  DecisionSigner,
  Decisions,
  PaperReader,
  SealCheck,
  SignatureReader,
  SigningKey,
} from "./decisions.ts";
import type { Stalls, Standings } from "./desk.ts";
import type { DocumentMaker, PaperMaker, TableReader, WorkbookMaker } from "./documents.ts";
import type { DossierFiles, Inspector, OpinionScans } from "./files.ts";
import type { MailRecords, Mailer } from "./mail.ts";
import type { DataFormatStore } from "./migrations.ts";
import type { Nominations, PeopleLists } from "./nominations.ts";
import type { Registry } from "./registry.ts";
import type { ReportSums } from "./reports.ts";
import type { RegistrySheets, SeatChanges } from "./seat-changes.ts";
import type { Sessions } from "./sessions.ts";
import type { Clock, Digester, Random } from "./system.ts";
import type { Changes, HookCaller, Hooks } from "./webhooks.ts";
import type { Executions } from "./workflows.ts";

/**
 * All that the product needs from outside. An act names the parts that it uses, `Pick<World, "clock" | "links">`,
 * and gets no others.
 */
export type World = {
  readonly archive: DecisionArchive;
  readonly ballotBoxes: BallotBoxes;
  readonly ballotKeys: BallotKeys;
  readonly ballotSealer: BallotSealer;
  readonly callHook: HookCaller;
  readonly castSeals: CastSeals;
  readonly changes: Changes;
  readonly checkpoints: Checkpoints;
  readonly clock: Clock;
  readonly dataFormat: DataFormatStore;
  readonly decisions: Decisions;
  readonly digester: Digester;
  readonly drawCertificates: PaperMaker<CertificatesPaper>;
  readonly drawDecision: PaperMaker<DecisionPaper>;
  readonly drawLetter: PaperMaker<LetterPaper>;
  readonly drawCode: (address: string) => ScannedCode;
  readonly drawMinutes: PaperMaker<MinutesPaper>;
  readonly executions: Executions;
  readonly files: DossierFiles;
  readonly hooks: Hooks;
  readonly inspector: Inspector;
  readonly links: Links;
  readonly mailer: Mailer;
  readonly mailRecords: MailRecords;
  readonly makeDocument: DocumentMaker;
  readonly makeWorkbook: WorkbookMaker;
  /** Whether decisions carry the organisation's own seal, or a sample. */
  readonly mode: PaperMode;
  readonly movedHeads: MovedHeads;
  readonly nominations: Nominations;
  readonly opinionScans: OpinionScans;
  readonly passkeys: Passkeys;
  readonly peopleLists: PeopleLists;
  /** Waits so many milliseconds, where an answer's time would tell something. */
  readonly pause: (milliseconds: number) => Promise<void>;
  /** Where people reach the pages. */
  readonly publicUrl: string;
  readonly provingKeys: ProvingKeys;
  readonly random: Random;
  readonly readPaper: PaperReader;
  readonly readingSealer: ReadingSealer;
  readonly readSignature: SignatureReader;
  readonly readTable: TableReader;
  readonly registry: Registry;
  readonly registrySheets: RegistrySheets;
  /** Absent with the sample seal, which claims nothing. */
  readonly sealCheck: SealCheck | undefined;
  readonly reportSums: ReportSums;
  readonly seatChanges: SeatChanges;
  readonly seating: Seating;
  readonly sessions: Sessions;
  readonly stalls: Stalls;
  readonly standings: Standings;
  readonly sign: DecisionSigner;
  readonly signingKey: SigningKey;
  readonly stampBallot: BallotStamper;
  readonly webSessions: WebSessions;
};
