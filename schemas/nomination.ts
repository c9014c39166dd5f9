import * as z from "zod";
import { awards, type AwardCode, type NomineeKind } from "./catalogue/awards.ts";
import { slots, type Slot } from "./catalogue/slots.ts";
import { stages, type StageName } from "./catalogue/stages.ts";
import { Freeze } from "./freeze.ts";
import {
  Digest,
  Email,
  Id,
  Instant,
  StoredLine,
  LocalDate,
  StoredProse,
  Slug,
} from "./primitives.ts";
import { Seat } from "./registry.ts";
import { ScoreSheet } from "./scores.ts";
import { TypedReport } from "./typed-report.ts";
import { Writing } from "./writing.ts";

const keys = <Key extends string>(record: Readonly<Record<Key, unknown>>) =>
  z
    .custom<Key>((value) => typeof value === "string" && Object.hasOwn(record, value))
    // What JSON Schema says of it, which cannot look into a function.
    .meta({ type: "string", enum: Object.keys(record) });

export const AwardCodeSchema = keys<AwardCode>(awards);
export const SlotSchema = keys<Slot>(slots);
export const StageNameSchema = keys<StageName>(stages);
export const NomineeKindSchema = z.enum([
  "collective",
  "individual",
]) satisfies z.ZodType<NomineeKind>;

/** Who is proposed. For an individual, `position` says what they are in the organisation. */
export const Nominee = z.object({
  kind: NomineeKindSchema,
  name: z.string().min(1).max(200),
  organisationId: Slug,
  position: z.string().max(200).optional(),
});
export type Nominee = z.infer<typeof Nominee>;

/** What the officer types into the form of the nomination; every part may still be empty. */
export const NominationDetails = z.object({
  nomineeName: StoredLine.pipe(z.string().max(200)),
  position: StoredLine.pipe(z.string().max(200)),
  achievements: StoredProse.pipe(z.string().max(8000)),
  earlierAwards: StoredProse.pipe(z.string().max(4000)),
});
export type NominationDetails = z.infer<typeof NominationDetails>;

/** The head of a unit, who confirms its papers by a mailed link and needs no account; and who asked for it. */
export const UnitHead = z.object({
  name: z.string().min(1).max(120),
  email: Email,
  askedBy: z.string(),
  /** Has confirmed: whoever changes the text after that has to ask again. */
  answered: z.literal(true).optional(),
});
export type UnitHead = z.infer<typeof UnitHead>;

/** One stage of a planned route. */
export const PlannedStage = z.object({
  name: StageNameSchema,
  secondsToAnswer: z.int().positive(),
});
export type PlannedStage = z.infer<typeof PlannedStage>;

/** What is asked of the cooperative when a dossier comes back; without a slot it is about the text. */
export const ReturnReason = z.object({
  slot: SlotSchema.optional(),
  reason: z.string().min(1).max(2000),
});
export type ReturnReason = z.infer<typeof ReturnReason>;

/** What ends a stage. This is also what a workflow's token is answered with. */
export const StageOutcome = z.discriminatedUnion("outcome", [
  z.object({ outcome: z.literal("advanced") }),
  z.object({ outcome: z.literal("returned"), reasons: z.array(ReturnReason).min(1) }),
  z.object({ outcome: z.literal("rejected"), reason: z.string().min(1) }),
  z.object({ outcome: z.literal("not-chosen"), reason: z.string().min(1) }),
  z.object({ outcome: z.literal("withdrawn") }),
  z.object({ outcome: z.literal("lapsed") }),
]);
export type StageOutcome = z.infer<typeof StageOutcome>;

/** What a decision does to an earlier one: mends a slip, says something else, or takes awards back. */
export const AmendingAct = z.enum(["correct", "change", "revoke"]);
export type AmendingAct = z.infer<typeof AmendingAct>;

export const Ending = z.enum(["decided", "rejected", "not-chosen", "withdrawn", "lapsed"]);
export type Ending = z.infer<typeof Ending>;

/**
 * One nominee proposed for one award in one season. `version` guards every write; `eventCount` and
 * `chainHead` are the end of its hash-chained event list.
 */
export const Nomination = z.object({
  id: Id,
  seasonId: Slug,
  award: AwardCodeSchema,
  nominee: Nominee,
  /** The organisation that nominates; its officers own the nomination. */
  ownerId: Slug,
  /** The provincial alliance that appraises, and whose cluster votes. */
  allianceId: Slug,
  province: z.string().min(1),
  clusterId: Slug.optional(),
  /** Made of the answers in `report`, where there are any. */
  achievements: z.string(),
  earlierAwards: z.string(),
  report: TypedReport.optional(),
  /** The list by which it came; after it was sent in, only if it went with the list. */
  listId: Id.optional(),
  /** Who answers for the unit, as its officer has named them. */
  head: UnitHead.optional(),
  /** Only of a dossier that somebody wrote for the cooperative. */
  writing: Writing.optional(),
  state: z.enum(["draft", "in-stage", "returned", "closed"]),
  ending: Ending.optional(),
  endingReason: z.string().optional(),
  route: z.array(PlannedStage),
  /** Index into the route of the stage it stands in (or returned from). */
  current: z.int().nonnegative(),
  /** How many times a stage or a revision was opened; names the stage record. */
  visit: z.int().nonnegative(),
  holder: Seat.optional(),
  since: Instant,
  due: Instant.optional(),
  returnReasons: z.array(ReturnReason),
  /** Number of the submitted dossier version; 0 while a first draft. */
  dossierVersion: z.int().nonnegative(),
  dossierHash: Digest.optional(),
  /** What it was when it was first sent in, for reports. */
  standing: z.object({ firstTime: z.boolean(), cooperative: z.boolean() }).optional(),
  /** Only where its cluster has a scale. */
  scoreSheet: ScoreSheet.optional(),
  /** What the unit had given itself when it was appraised, where its cluster has a scale. */
  ownScore: z.int().min(0).max(100).optional(),
  /** The score given at appraisal, 0–100; breaks a tie in the flag quota. */
  appraisedScore: z.int().min(0).max(100).optional(),
  /** How many offices that were asked about it have something against it. */
  against: z.int().positive().optional(),
  /** Set while a complaint or an inspection is open; it stays on a nomination that ended meanwhile. */
  frozen: Freeze.optional(),
  /** From when until when anybody may read who is nominated, and object. */
  published: z.object({ from: Instant, until: Instant }).optional(),
  /** Since when an objection waits for its answer. */
  objected: Instant.optional(),
  sessionId: Id.optional(),
  decisionId: Id.optional(),
  decisionNumber: z.string().optional(),
  /** What the last decision after that did to its award. */
  amended: z.object({ act: AmendingAct, number: z.string(), date: LocalDate }).optional(),
  /** How many workflows were started for it, where one gave up. */
  runs: z.int().positive().optional(),
  createdAt: Instant,
  updatedAt: Instant,
  version: z.int().nonnegative(),
  eventCount: z.int().nonnegative(),
  chainHead: Digest,
});
export type Nomination = z.infer<typeof Nomination>;

const ofDossier = {
  achievements: true,
  earlierAwards: true,
  report: true,
  scoreSheet: true,
} as const;
/** A nomination as lists have it: maybe without the texts and points of its dossier, which are most of it. */
export const ListedNomination = Nomination.partial(ofDossier);
/** The others. */
export const listedAttributes = (): readonly string[] =>
  Object.keys(Nomination.omit(ofDossier).shape);
export type ListedNomination = z.infer<typeof ListedNomination>;

/** What anybody may read of a nomination while it is published. */
export const Published = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  province: true,
  state: true,
}).extend({ published: z.object({ from: Instant, until: Instant }) });
export type Published = z.infer<typeof Published>;

/** Whom an organisation nominates for what, and what became of it. */
export const Begun = Nomination.pick({
  seasonId: true,
  award: true,
  nominee: true,
  state: true,
  ending: true,
});
export type Begun = z.infer<typeof Begun>;

/** What reports count of a nomination that was sent in. Without an ending it is still on its way. */
export const Nominated = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  allianceId: true,
  province: true,
  standing: true,
  ending: true,
  ownScore: true,
  appraisedScore: true,
});
export type Nominated = z.infer<typeof Nominated>;
