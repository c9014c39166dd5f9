import * as z from "zod";
import { signingCapacities, type SigningCapacity } from "../catalogue/documents/signing-capacities.ts";
import { AmendedLine } from "../documents/amended-line.ts";
import { FormerName } from "../nominations/former-name.ts";
import { Id, Instant, LocalDate, Slug, PositiveInt, NonEmptyString } from "../primitives.ts";
import { JoinRecord } from "./joining.ts";

/** A validity period, inclusive at both ends. Without `until` it is open-ended. */
const Validity = z.object({ from: LocalDate, until: LocalDate.optional() });
type Validity = z.infer<typeof Validity>;

export const OrganisationKind = z.enum([
  "cooperative",
  "cooperative-union",
  "credit-fund",
  "unit",
  "provincial-alliance",
  "national-alliance",
]);
export type OrganisationKind = z.infer<typeof OrganisationKind>;

/**
 * The names and addresses that a record had, oldest first, each with the time of the edit that replaced it. Read it
 * through `asOf`.
 */
const FormerFacts = z.array(z.object({ replacedAt: Instant, name: NonEmptyString, place: z.string().optional() }));
export type FormerFacts = z.infer<typeof FormerFacts>;

/**
 * An organisation under the name that it had during its validity. Names are reused after mergers, so the id is its
 * identity, and a successor finds past awards through `predecessors`.
 */
export const Organisation = Validity.extend({
  id: Slug,
  kind: OrganisationKind,
  name: NonEmptyString,
  /** Its former names, under which its earlier awards are still recorded. */
  calledBefore: z.array(z.string()).optional(),
  province: NonEmptyString,
  place: z.string().optional(),
  formerly: FormerFacts.optional(),
  /** Fingerprints of its other former facts. Read them through `isReplacedFact`. */
  replaced: z.array(z.string()).optional(),
  /** As on its registration certificate. */
  registrationNumber: z.string().optional(),
  /** Whom the alliance calls, also while the unit has no officer. Only its managers see these two. */
  representative: z.string().optional(),
  phone: z.string().optional(),
  /** Set only if it was added through a join request. */
  joining: JoinRecord.optional(),
  predecessors: z.array(Slug).default([]),
  /** For a unit that has ended: the successor that lists it in `predecessors`. */
  mergedInto: Slug.optional(),
  /** For a unit whose last day was entered while it had open dossiers: none ends or passes on before this day is over. */
  dossiersKeptUntil: LocalDate.optional(),
  /** For a merged alliance: all its records have been transferred to its successor. */
  followed: z.boolean().optional(),
  /** Fictional demo data, labelled as such on pages. */
  sample: z.boolean().default(false),
});
export type Organisation = z.infer<typeof Organisation>;

/** An organisation's entry in its province's search index. `name` is normalised by `normaliseUnitName`. */
export const UnitName = Validity.extend({
  id: Slug,
  name: z.string(),
  registrationNumber: z.string().optional(),
});
export type UnitName = z.infer<typeof UnitName>;

/**
 * Another person who may control an account, up to and including `until`. Without `until`, that person named the
 * account as their stand-in. See `areIndependent`.
 */
const Affiliation = z.object({ personId: Slug, until: LocalDate.optional() });
export type Affiliation = z.infer<typeof Affiliation>;

/** A natural person. The email address alone identifies them at sign-in. */
export const Person = z.object({
  id: Slug,
  name: NonEmptyString,
  email: z.email(),
  /** Shown only to those who may remind this person. Empty once it has been removed. */
  phone: z.string().max(30).optional(),
  formerly: FormerFacts.optional(),
  ties: z.array(Affiliation).optional(),
  /** API keys are bound to this count, so that one stays ended if the address is changed back. */
  addressChanges: z.int().positive().optional(),
  /** Links, sign-ins and codes from before this are ended. Absent for a change before data format 14. */
  addressChangedAt: Instant.optional(),
});
export type Person = z.infer<typeof Person>;

/** What tells whether two people are independent of each other. */
export const Account = Person.pick({ id: true, name: true, email: true, ties: true }).partial({
  email: true,
});
export type Account = z.infer<typeof Account>;

export const RoleName = z.enum([
  "officer",
  "reviewer",
  "cluster-voter",
  "desk",
  "council-member",
  "council-chair",
  "chairman",
  "administrator",
]);
export type RoleName = z.infer<typeof RoleName>;

/** A role at an organisation. Work is assigned to the seat and passes to its next holder. */
export const Seat = z.object({ role: RoleName, organisationId: Slug });
export type Seat = z.infer<typeof Seat>;

/** The capacity in which the holder of the chairman's seat signs. See `signingCapacities`. */
export const SigningCapacitySchema = z.custom<SigningCapacity>(
  (value) => typeof value === "string" && Object.hasOwn(signingCapacities, value),
);

/**
 * The assignment of a person to a seat for a period. `signsAs` is set for a person who signs in the chairman's place.
 */
export const PersonRole = Validity.extend({
  role: RoleName,
  organisationId: Slug,
  personId: Slug,
  signsAs: SigningCapacitySchema.optional(),
  /** The people who appointed this person, if that was done in the application. */
  givenBy: z.array(Slug).optional(),
  /** The person holds the seat only for another holder's absence. */
  isStandIn: z.literal(true).optional(),
});
export type PersonRole = z.infer<typeof PersonRole>;

export type SeatHolder = { readonly person: Person; readonly role: PersonRole };

/**
 * The provincial alliances that compete and vote together in one year. With `allianceId` it is a bloc, whose members
 * are that province's units.
 */
export const Cluster = z.object({
  id: Slug,
  allianceId: Slug.optional(),
  name: NonEmptyString,
  year: z.int().min(2000).max(2100),
  members: z.array(Slug).min(1),
  /** Members that a merger replaced by their successors. Their awards still count here. */
  mergedMembers: z.array(Slug).optional(),
  leader: Slug,
  deputy: Slug.optional(),
  /** A bloc that was given up. No list has it. */
  dissolved: z.literal(true).optional(),
  /** Who has stopped being a member, leader or deputy in its year. Read it through `hasLostPart`. */
  replaced: z.array(z.string()).optional(),
  formerly: FormerFacts.optional(),
});
export type Cluster = z.infer<typeof Cluster>;

/** An emulation campaign. Nothing can be submitted under an expired one. */
export const Campaign = Validity.extend({ id: Slug, name: NonEmptyString });
export type Campaign = z.infer<typeof Campaign>;

export const SeasonKind = z.enum(["annual", "thematic", "ad-hoc"]);
export type SeasonKind = z.infer<typeof SeasonKind>;

/** One round of nominations with its opening and closing dates, both inclusive. */
export const Season = z.object({
  id: Slug,
  /** The province that runs it. If absent, the season is national. */
  allianceId: Slug.optional(),
  name: NonEmptyString,
  kind: SeasonKind,
  year: z.int().min(2000).max(2100),
  /** A province's own season belongs to no campaign. */
  campaignId: Slug.optional(),
  opens: LocalDate,
  closes: LocalDate,
  awards: z.array(z.string()).min(1),
  /**
   * Titles that a cooperative's own director grants, but for which this season also accepts its nominations. If absent,
   * there are none.
   */
  openToCooperatives: z.array(z.string()).optional(),
  /** The quota of emulation flags per cluster. */
  flagsPerCluster: PositiveInt.default(3),
  /** The places after the flags in each bloc, proposed for the flag's `runnerUp`. */
  meritsPerCluster: PositiveInt.optional(),
  /** The working days for which nominees are published before the council votes. If absent, they are not published. */
  daysPublished: z.int().min(1).max(30).optional(),
  /**
   * Whether flags and titles need the year's signed pledge; they do if this is absent. Article 7 of the 2022 Law no
   * longer lists registration as a ground.
   */
  requiresPledge: z.boolean().optional(),
  /** When its last day was last changed. Reminders start again from then. */
  rescheduledAt: Instant.optional(),
  /** The day on which the council plans to meet. Its vote is not due before then. Only a national season has one. */
  councilMeets: LocalDate.optional(),
  /** The last change of `councilMeets`. It has no `personId` if a registry file made it. */
  councilDayChange: z.object({ at: Instant, personId: Slug.optional() }).optional(),
  /** A season that was opened by mistake. No list has it, but its withdrawn drafts still name it. */
  removed: z.literal(true).optional(),
});
export type Season = z.infer<typeof Season>;

/** A registry file can list awards from long before the first season. */
export const firstImportedYear = 1945;

/** An award already granted, recorded under the nominee's name at the time. */
export const PastAward = z.object({
  organisationId: Slug,
  award: z.string(),
  nominee: NonEmptyString,
  /** See `Nominee.namesake`. */
  namesake: NonEmptyString.optional(),
  year: z.int(),
  citation: z.string().optional(),
  /** The nominee's name as a later decision corrected it. */
  correctedTo: z.string().optional(),
  /** The names that a decision of this system, or a province's corrected line, gave the awardee before. */
  formerNames: z.array(FormerName).optional(),
  /** Of a row that is `decidedHere`. */
  amendedLine: AmendedLine.optional(),
  /** The citation of the decision that revoked the award. A revoked award no longer counts. */
  revokedBy: z.string().optional(),
  /** Written by a decision issued in this system, so data files cannot change it. */
  decidedHere: z.boolean().optional(),
  /** Of a row that is `decidedHere`. `province` is that of the alliance which appraised the dossier. */
  dossier: z
    .object({ id: Id, kind: z.enum(["collective", "individual"]), province: NonEmptyString, decisionId: Id })
    .optional(),
  /** Set if the nominee already had a row for this award and year. Its key then includes its citation. */
  isRepeat: z.literal(true).optional(),
  /** Set if it is a confirmed `EarlierAward`: it counts for eligibility, and is never public. */
  entry: z
    .object({ id: Id, nomineeKind: z.enum(["collective", "individual"]), isExtra: z.literal(true).optional() })
    .optional(),
});
export type PastAward = z.infer<typeof PastAward>;
