import * as z from "zod";
import type { StoredFacts } from "../nominations/event-facts.ts";
import { Actor } from "../nominations/event.ts";
import { Digest, Id, Instant, LocalDate, Slug, NonNegativeInt, PositiveInt, NonEmptyString } from "../primitives.ts";
import { VoteRegulation } from "../votes/vote-regulation.ts";
import { Organisation, Seat, SigningCapacitySchema } from "./registry.ts";
import type { SeatEventFacts } from "./seat-event-facts.ts";

/** An open session in which the person whom a proposal concerns has a ballot. */
const OpenVote = z.object({ title: z.string(), closesAt: Instant });
export type OpenVote = z.infer<typeof OpenVote>;

/**
 * A proposed change to a deciding seat, a voter, a merger or a vote regulation, or a proposed refusal. It takes effect
 * only when a second person approves it.
 */
export const Proposal = z.object({
  id: Id,
  seat: Seat,
  /** The outgoing holder. Absent if a holder is being added. */
  from: Slug.optional(),
  /** The incoming holder, who may not be in the registry yet. */
  to: z.object({ personId: Slug, name: NonEmptyString, email: z.email() }),
  /** The number of an appointee, who may have no record until the proposal is agreed. */
  phone: z.string().optional(),
  signsAs: SigningCapacitySchema.optional(),
  /** Instead of a handover: removes all passkeys of a holder who has lost them. */
  removes: z.literal("passkeys").optional(),
  /** Instead of a handover: corrects the holder's name and email from these values to `to`. */
  corrects: z.object({ name: z.string(), email: z.email() }).optional(),
  /** The added holder only stands in, for these dates. */
  standsIn: z.object({ from: LocalDate, until: LocalDate }).optional(),
  /** The holder leaves the seat after this date, without a successor. */
  ends: LocalDate.optional(),
  /** The first day of the stand-in's term that ends, which may not have begun. Without it, the term in force ends. */
  endsTermFrom: LocalDate.optional(),
  /** Instead of a handover: merges the alliances named in `before` into `heir`. */
  merges: z
    .object({
      heir: Organisation,
      before: z.array(z.string()),
      /** Reverses a merger that was already approved. */
      undone: z.literal(true).optional(),
    })
    .optional(),
  /** Instead of a handover: a regulation that changes the vote rules. */
  regulates: VoteRegulation.optional(),
  /** Instead of a handover: refuses a dossier that one person may not end. `recused` may not approve that. */
  refuses: z.object({ nominationId: Id, dossier: z.string(), proposerSeat: Seat, recused: z.array(Slug) }).optional(),
  /** Makes the approval urgent. */
  duringVote: OpenVote.optional(),
  reason: NonEmptyString,
  by: z.object({ personId: Slug, name: z.string(), email: z.email() }),
  at: Instant,
  /** A refusal never lapses. For it, this is the due date. */
  expires: Instant,
  /**
   * `allowed`: it is renewed if it lapses unanswered. `heads` or `council`: it was renewed, and these are asked too. A
   * proposal of an earlier release lacks this and stays lapsed.
   */
  renewal: z.enum(["allowed", "heads", "council"]).optional(),
  answer: z
    .object({
      given: z.enum(["agreed", "refused", "withdrawn"]),
      by: z.object({ personId: Slug, name: z.string() }),
      at: Instant,
    })
    .optional(),
  version: NonNegativeInt,
});
export type Proposal = z.infer<typeof Proposal>;

/**
 * The kinds of event in the log of seats, organisations and seasons. `begun` (the log's start) and `loaded` (a registry
 * file) record the holders of all deciding seats.
 */
const SeatEventKind = z.enum([
  "begun",
  "loaded",
  "proposed",
  "refused",
  "proposal-renewed",
  "proposal-withdrawn",
  "passed",
  "passkeys-removed",
  /** A second person agreed to refuse a dossier. The facts hold only ids. */
  "refusal-approved",
  /** A person left a role without a successor. */
  "ended",
  /** A person was appointed to a role without replacing anyone. */
  "appointed",
  "added",
  "corrected",
  "season-removed",
  /** Contact data was erased on request. The facts name at most the person's id. */
  "erased",
  /** A spreadsheet import of cooperatives was committed. */
  "listed",
  /** Alliances merge on a given date. */
  "merged",
  /** A merger was reversed before its date. */
  "unmerged",
  /** A vote regulation was entered or withdrawn. */
  "regulated",
  "withdrawn",
  /** A row of the legal register was saved or removed. */
  "law-changed",
  "day-off-entered",
  "deadline-entered",
  "deadline-removed",
  /** The steps of an earlier award that was entered with its scan. */
  "award-entered",
  "award-confirmed",
  "award-refused",
  "award-withdrawn",
  /** The office said whose a former name is, for a line without a dossier. */
  "name-answered",
]);
type SeatEventKind = z.infer<typeof SeatEventKind>;

/**
 * One entry in the hash-chained log of seat and registry changes. `hash` covers the previous hash and all other fields.
 */
export const SeatEvent = z.object({
  number: PositiveInt,
  kind: SeatEventKind,
  at: Instant,
  actor: Actor,
  facts: z.record(z.string(), z.string()),
  previous: Digest,
  hash: Digest,
});
export type SeatEvent = Omit<z.infer<typeof SeatEvent>, "facts"> & { facts: StoredFacts<SeatEventFacts> };

/** A kind of event with its actor and the facts that it must have. */
export type SeatEventContent<Kind extends SeatEventKind = SeatEventKind> = {
  [K in Kind]: { kind: K; actor: Actor; facts: SeatEventFacts[K] };
}[Kind];

/** A seat event before it is numbered and hashed into the log. */
export type NewSeatEvent = SeatEventContent & { at: Instant };

/** The head of the seat log: its number of events (`version`) and the hash of the last one. */
export const SeatLogHead = z.object({
  version: NonNegativeInt,
  chainHead: Digest,
  /** The last import of an earlier release. It must be fully written before anything else is logged. */
  sheet: Id.optional(),
  /** The imports that may be incomplete. Each is finished before a change that may touch its provinces. */
  sheets: z.array(z.object({ id: Id, provinces: z.array(z.string()) })).optional(),
});
export type SeatLogHead = z.infer<typeof SeatLogHead>;

/** Whether all who were asked learn a proposal's answer: others can then decide about the seat of somebody who is away. */
export const isResultAnnounced = ({ renewal, standsIn }: Proposal): boolean =>
  renewal === "heads" || renewal === "council" || standsIn !== undefined;
