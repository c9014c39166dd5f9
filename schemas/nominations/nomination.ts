import * as z from "zod";
import { AwardCodeSchema, SlotSchema, StageNameSchema, NomineeKindSchema } from "../catalogue-codes.ts";
import { AmendedLine } from "../documents/amended-line.ts";
import {
  Digest,
  Id,
  Instant,
  LocalDate,
  Slug,
  NonNegativeInt,
  PositiveInt,
  NonEmptyString,
  Salutation,
  Score,
} from "../primitives.ts";
import { Seat, Account } from "../registry/registry.ts";
import { GrantorAnswer, NumberAndDate, SubmissionReference } from "../submissions/submission-reference.ts";
import { WaitHistory } from "../values/wait.ts";
import { AchievementReportInput } from "./achievement-report.ts";
import { AssistedWriting } from "./assisted-writing.ts";
import { Concern, EarlierNomination, PapersOfOneFile } from "./concern.ts";
import { DossierTexts, type ProseField } from "./dossier-texts.ts";
import { historySummaryFields } from "./event.ts";
import { FormerName } from "./former-name.ts";
import { Freeze } from "./freeze.ts";
import { ProposedScore, ScoreSheet } from "./scores.ts";
import { SubmitAttempt } from "./submit-attempt.ts";
import { UnitHead } from "./unit-head.ts";

/** The unit or individual proposed for an award. `position` is an individual's job title. */
export const Nominee = z.object({
  kind: NomineeKindSchema,
  name: z.string().min(1).max(200),
  organisationId: Slug,
  position: z.string().max(200).optional(),
  /**
   * Identifies a person who is not the unit's first of that name: the position that they held when first told apart. It
   * stays when their position changes.
   */
  namesake: z.string().min(1).max(200).optional(),
  /** How a certificate addresses the person. */
  salutation: Salutation.optional(),
});
export type Nominee = z.infer<typeof Nominee>;

/** The officer's input on the nomination form. Any field may still be empty. */
export type NominationDetails = Record<"nomineeName" | "position" | ProseField, string>;

/** How a cluster voted for a nominee that it chose. Never stored if the counts are secret. */
export const ClusterVotes = z.object({
  agree: NonNegativeInt,
  basis: NonNegativeInt,
  /** Set if the votes were cast in a meeting. */
  meetingId: Id.optional(),
});

export const PlannedStage = z.object({
  name: StageNameSchema,
  secondsToAnswer: PositiveInt,
});
export type PlannedStage = z.infer<typeof PlannedStage>;

/** A correction requested when a dossier is returned. Without `slot` it concerns the text. */
export const ReturnReason = z.object({
  slot: SlotSchema.optional(),
  reason: z.string().min(1).max(2000),
});
export type ReturnReason = z.infer<typeof ReturnReason>;

/** The result of a stage, also sent to the workflow as the task token's output. */
export const StageOutcome = z.discriminatedUnion("outcome", [
  z.object({ outcome: z.literal("advanced") }),
  z.object({ outcome: z.literal("returned"), reasons: z.array(ReturnReason).min(1) }),
  z.object({ outcome: z.literal("rejected"), reason: NonEmptyString }),
  z.object({ outcome: z.literal("not-chosen"), reason: NonEmptyString }),
  z.object({ outcome: z.literal("withdrawn") }),
  z.object({ outcome: z.literal("lapsed") }),
]);
export type StageOutcome = z.infer<typeof StageOutcome>;

/** What an amending decision does to an earlier one: correct a clerical error, change its content, or revoke awards. */
export const AmendingAct = z.enum(["correct", "change", "revoke"]);
export type AmendingAct = z.infer<typeof AmendingAct>;

/** The final outcome of a closed nomination. */
export const NominationEnding = z.enum([
  "decided",
  "rejected",
  "not-chosen",
  "withdrawn",
  "lapsed",
  /** Sent to a grantor who decides on paper. */
  "proposed",
]);
export type NominationEnding = z.infer<typeof NominationEnding>;
/** The endings of the national Alliance's own awards. */
export const NationalEnding = NominationEnding.exclude(["proposed"]);

/**
 * One nominee proposed for one award in one season. `version` is the optimistic lock; `eventCount` and `chainHead` are
 * the head of its audit chain.
 */
export const Nomination = z.object({
  id: Id,
  /** Such as `26-0412`. The store copies it from a row of its own, and no hash covers it. */
  reference: z.string().optional(),
  seasonId: Slug,
  award: AwardCodeSchema,
  nominee: Nominee,
  /** The organisation that nominates; its officers own the nomination. */
  ownerId: Slug,
  /** The provincial alliance that appraises, and whose cluster votes. */
  allianceId: Slug,
  province: NonEmptyString,
  clusterId: Slug.optional(),
  ...DossierTexts.shape,
  report: AchievementReportInput.optional(),
  /** The people list that created it. Retained after submission only if it was submitted with that list. */
  listId: Id.optional(),
  /** Of the API request that created it, so that a repeat still finds it after the nominee was corrected. */
  requestDigest: Digest.optional(),
  /** Set from a submit attempt during a scan until the dossier is submitted. */
  press: SubmitAttempt.optional(),
  /** The head of the unit, as named by its officer. */
  head: UnitHead.optional(),
  /** Set only if the dossier was written on the cooperative's behalf. */
  writing: AssistedWriting.optional(),
  state: z.enum(["draft", "in-stage", "returned", "closed"]),
  ending: NominationEnding.optional(),
  endingReason: z.string().optional(),
  /** Its cluster or bloc had no place left when it lapsed. Absent before data format 15. */
  lapsedWithoutPlace: z.literal(true).optional(),
  route: z.array(PlannedStage),
  /** The index in `route` of the current stage, or of the stage that returned it. */
  current: NonNegativeInt,
  /** The stage sequence number: how many stages and revisions have been opened. It identifies the stage record. */
  visit: NonNegativeInt,
  holder: Seat.optional(),
  since: Instant,
  due: Instant.optional(),
  wait: WaitHistory.optional(),
  returnReasons: z.array(ReturnReason),
  /** The stage to which it was last resubmitted. */
  resubmittedTo: StageNameSchema.optional(),
  renominates: EarlierNomination.optional(),
  /** Of the submitted version, so that a list need not read its files. Absent if none, or before data format 19. */
  papersOfOneFile: PapersOfOneFile.optional(),
  /** Number of the submitted dossier version; 0 while a first draft. */
  dossierVersion: NonNegativeInt,
  dossierHash: Digest.optional(),
  /** The nominee's classification at first submission, for reports. */
  standing: z.object({ firstTime: z.boolean(), cooperative: z.boolean() }).optional(),
  /** Set only if its cluster has a scoring scale. */
  scoreSheet: ScoreSheet.optional(),
  /** The unit's self-assessed score at the time of appraisal, if its cluster has a scale. */
  ownScore: Score.optional(),
  /** The score given at appraisal, 0–100; breaks a tie in the flag quota. */
  appraisedScore: Score.optional(),
  /** A correction of that score, while it awaits a second person. Its bloc neither votes nor meets until then. */
  proposedScore: ProposedScore.optional(),
  /** The number of consulted offices that raised a concern. */
  against: PositiveInt.optional(),
  /**
   * The concerns that other records cause, copied here so that a list of hundreds need not read those. No hash covers
   * it. Read it through `listConcerns`.
   */
  noted: z.array(Concern).optional(),
  /** Set while a complaint or inspection is open. It remains if the nomination ends in the meantime. */
  frozen: Freeze.optional(),
  /** The rivals that the desk has found to be about another person. Each is a `Rival.id`. */
  distinctFrom: z.array(NonEmptyString).optional(),
  /** The period in which the public may see the nominee and object. */
  published: z.object({ from: Instant, until: Instant }).optional(),
  /** Since when an objection has been awaiting an answer. */
  objected: Instant.optional(),
  /** The proposal to refuse it, while that awaits its second person. It remains if the nomination ends. */
  refusal: z
    .object({
      proposalId: Id,
      at: Instant,
      lacksApprover: z.literal(true).optional(),
      /** Who is asked to approve it. Absent before data format 15, until the next sweep. */
      approvers: z.array(Seat.extend({ personId: Slug })).optional(),
    })
    .optional(),
  /** The province's submission that lists it. */
  provinceSubmission: SubmissionReference.optional(),
  /**
   * The corrected number and date of that submission. No hash covers this copy, so `verify` compares it with the chain.
   * Read it through `citeProvinceSubmission`.
   */
  renumbered: NumberAndDate.extend({ revision: PositiveInt }).optional(),
  grantorAnswer: GrantorAnswer.optional(),
  /**
   * That answer's corrected number and date, while it grants nothing. No hash covers this copy, so `verify` recomputes
   * it. Read it through `citeGrantorAnswer`.
   */
  renumberedAnswer: NumberAndDate.optional(),
  /** The earlier award that the answer created, once it is refused or withdrawn as a mistake. */
  voidedGrantId: Id.optional(),
  clusterVotes: ClusterVotes.optional(),
  /** The meeting record that lists it, while that awaits a person who is not among its authors. */
  blocMeeting: z.object({ id: Id, authorIds: z.array(Slug), authors: z.array(Account).optional() }).optional(),
  /**
   * Set once its bloc has chosen it. The nomination's own `award` remains the flag, even if it wins a certificate.
   * `meetingId` is set if the bloc decided in a meeting.
   */
  blocResult: z.object({ rank: PositiveInt, award: AwardCodeSchema, meetingId: Id.optional() }).optional(),
  sessionId: Id.optional(),
  decisionId: Id.optional(),
  decisionNumber: z.string().optional(),
  /** The name that its decision prints, if the desk corrected a typo. `nominee` stays as submitted. */
  correctedName: z.string().optional(),
  /** The latest amendment of its award. */
  amended: z.object({ act: AmendingAct, number: z.string(), date: LocalDate }).optional(),
  /**
   * The name and award as an amendment or a province's confirmed correction last gave them, and the `paper` if it
   * differs from `grantorAnswer`. No hash covers this copy, so `verify` recomputes it. Read it through `awardStanding`.
   */
  correction: z.object({ name: NonEmptyString, award: AwardCodeSchema, paper: NumberAndDate.optional() }).optional(),
  /** Repeats the amendments of its decision, so `verify` recomputes it too. Read the post through `printedNominee`. */
  amendedLine: AmendedLine.optional(),
  /** Repeats those of its award's row. Read them through `listClaimants`. */
  formerNames: z.array(FormerName).optional(),
  /** How many times its workflow was started. Set if an execution failed. */
  runs: PositiveInt.optional(),
  createdAt: Instant,
  updatedAt: Instant,
  version: NonNegativeInt,
  eventCount: NonNegativeInt,
  chainHead: Digest,
  ...historySummaryFields,
});
export type Nomination = z.infer<typeof Nomination>;

const dossierFields = {
  achievements: true,
  earlierAwards: true,
  report: true,
  scoreSheet: true,
} as const;
/**
 * A nomination as list queries return it. The dossier's texts and scores, which are most of its size, may be missing.
 */
export const ListedNomination = Nomination.partial(dossierFields);
/** Returns the attribute names that list queries read for a `ListedNomination`. */
export const listedNominationAttributes = (): readonly string[] =>
  Object.keys(Nomination.omit({ ...dossierFields, participants: true, eventKinds: true }).shape);
export type ListedNomination = z.infer<typeof ListedNomination>;

/** The fields that show whom an organisation has nominated for which award, drafts included, and the outcome. */
export const NominationSummary = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  correctedName: true,
  state: true,
  dossierVersion: true,
  ending: true,
  blocResult: true,
  grantorAnswer: true,
  voidedGrantId: true,
  amended: true,
  correction: true,
  formerNames: true,
});
export type NominationSummary = z.infer<typeof NominationSummary>;
