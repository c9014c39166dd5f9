import type { ConfirmableFact } from "#functions/nominations/achievement-report/writing.rules.ts";
import { listPagesForReaders } from "#functions/nominations/documents/pages/list.rules.ts";
import type { Checklist } from "#functions/nominations/dossier/checklist.rules.ts";
import type { AnsweredObjection } from "#functions/nominations/dossier/objections.rules.ts";
import type { NominationObstacle } from "#functions/nominations/eligibility/eligibility.rules.ts";
import type { OfficeConsultation } from "#functions/nominations/questions/offices.rules.ts";
import { awaitsAnswer, type Question } from "#functions/nominations/questions/questions.rules.ts";
import type { NextNomination } from "#functions/nominations/start/next-nomination.rules.ts";
import type { SubmitAttemptNotice } from "#functions/nominations/submit/timely-attempt.rules.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { AmendmentSummary } from "#schemas/decision.ts";
import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { QrCodeShape } from "#schemas/documents/document.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Pledge } from "#schemas/registry/pledge.ts";
import type { Organisation, Season, SeatHolder } from "#schemas/registry/registry.ts";
import type { NominationTimelineEntry, TimelineNames } from "./timeline/timeline.rules.ts";
import type { Trace } from "./trace/trace.rules.ts";

/** A nomination's current status, with its related records and history. */
export type NominationStatus = {
  readonly nomination: Nomination;
  readonly season: Season;
  /** The season no longer takes this draft: it has closed, or dropped the award. */
  readonly hasMissedSeason: boolean;
  readonly press: SubmitAttemptNotice | undefined;
  readonly owner: Organisation;
  readonly nomineeUnit: Organisation;
  /** The owner's pledge for the year. */
  readonly pledge: Pledge | undefined;
  /** Set if it can no longer be submitted, because its unit has merged or was dissolved. */
  readonly ownerEnded: NominationObstacle | undefined;
  /** Why a draft is waiting for a pledge; empty if none is needed. */
  readonly unpledged: readonly NominationObstacle[];
  /** Questions to the nominating unit. */
  readonly questions: readonly Question[];
  /** Questions to outside offices about the nominee. */
  readonly consulted: readonly OfficeConsultation[];
  /** Public objections that the desk has answered. */
  readonly objections: readonly AnsweredObjection[];
  /** Name of the person who froze the nomination; empty if it is not frozen. */
  readonly frozenBy: string;
  /** A freeze's grounds may name who complained, so the desk does not read them in its own case. */
  readonly showsGrounds: boolean;
  /** Set if the viewer is at the desk and this is their own case: who may act instead. */
  readonly otherDeciders: readonly string[] | undefined;
  readonly trackSteps: readonly TrackStep[];
  readonly checklist: Checklist;
  readonly files: readonly DossierFile[];
  /** Confirmation status of a dossier written on the cooperative's behalf; empty if the cooperative wrote it. */
  readonly facts: readonly ConfirmableFact[];
  /** What the form of a paper declaration or comparison posts. */
  readonly paperDigest: string;
  /** Who may declare it a copy of the signed papers. Set only once its writer no longer may. */
  readonly comparers: readonly SeatHolder[] | undefined;
  readonly versions: readonly DossierVersion[];
  /** Later decisions that amended the award. */
  readonly amended: readonly AmendmentSummary[];
  readonly events: readonly NominationEvent[];
  /** Those whom the events name. */
  readonly names: TimelineNames;
  /** The timeline without emails and routine automatic steps. */
  readonly history: readonly NominationTimelineEntry[];
};

/** The action just completed, passed as `?said=` and shown as a notice on the nomination's page. */
export type NominationNotice =
  | "submitted"
  | "withdrawn"
  | "saved"
  | "noMerit"
  | "sealed"
  | "reminded"
  | "unheld"
  | "enough"
  | "changed"
  | "frozen"
  | "unfrozen"
  | "asked"
  | "nobody"
  | "declared"
  | "compared"
  | "takenOver"
  | "undeclared"
  | "headAsked"
  | "confirmed";

export type NominationView = NominationStatus & {
  readonly now: Instant;
  /** Empty unless the viewer is the desk. */
  readonly mails: readonly MailRecord[];
  /** Undefined for a draft or a closed nomination. */
  readonly trace: Trace | undefined;
  /**
   * The viewer's roles towards the nomination. `owner` is also true for a person who writes it on the cooperative's
   * behalf. A `confirmer` is an officer who is independent of that writer.
   */
  readonly is: Readonly<Record<"owner" | "writer" | "confirmer" | "desk" | "reviewer", boolean>>;
  /** The certificate of an award that stands, and the QR code that verifies it. */
  readonly award?:
    | {
        readonly certificate: CertificatesDocument;
        readonly code: QrCodeShape;
        /** The decision honours others of the officer's unit. */
        readonly hasOthers: boolean;
      }
    | undefined;
  /** Set if the viewer may take it over from its writer. */
  readonly takeOver?: { readonly lacksAppraiser: boolean } | undefined;
  readonly notice: NominationNotice | undefined;
  /** Set for the unit's officer just after a submission. */
  readonly nextNomination?: NextNomination | undefined;
  /** Reminders already sent today to the people whom the desk just tried to remind. */
  readonly remindedBefore: readonly MailRecord[] | undefined;
};

/** Checks whether the viewer answers for the unit, and a question is open. */
export const hasQuestionToAnswer = ({ nomination, questions, is }: NominationView): boolean =>
  is.owner &&
  (!is.writer || isPaperDossier(nomination)) &&
  nomination.state !== "closed" &&
  questions.some(awaitsAnswer);

/** One step of a nomination's progress track. `prepare` is the cooperative's own preparation. */
type TrackStep = {
  readonly stage: StageName | "prepare";
  readonly state: "done" | "current" | "todo" | "stopped";
};

/** Builds the progress track of a nomination along its route, which for a draft is the planned route. */
export function buildProgressTrack(nomination: Nomination, route: readonly StageName[]): readonly TrackStep[] {
  return [
    { stage: "prepare", state: getPreparationState(nomination) },
    ...route.map((stage, index) => ({ stage, state: getStageState(nomination, index) })),
  ];
}

function getPreparationState({ state, dossierVersion }: Nomination): TrackStep["state"] {
  if (state === "draft" || state === "returned") return "current";
  return dossierVersion > 0 ? "done" : "stopped";
}

function getStageState({ state, ending, current, dossierVersion }: Nomination, index: number): TrackStep["state"] {
  const wasSubmitted = dossierVersion > 0;
  if (ending === "decided" || ending === "proposed") return "done";
  if (!wasSubmitted || index > current) return "todo";
  if (index < current) return "done";

  if (state === "closed") return "stopped";
  return state === "returned" ? "todo" : "current";
}

/** Only its authors see a dossier's pages while they are being changed. */
export function listShownFiles(
  { checklist, files, versions }: Pick<NominationStatus, "checklist" | "files" | "versions">,
  isAuthor: boolean,
): AcceptedFile[] {
  if (isAuthor) return checklist.slots.flatMap((entry) => entry.files);
  const pages = listPagesForReaders(files, versions[0]);
  return checklist.slots.flatMap(({ slot }) => pages.filter((page) => page.slot === slot));
}
