import * as z from "zod";
import { Id, Instant, NonNegativeInt, Slug } from "../primitives.ts";
import { Seat } from "../registry/registry.ts";

/** A period in which no ballot could be cast. */
export const Outage = z.object({ from: Instant, to: Instant });
export type Outage = z.infer<typeof Outage>;

/** A vote that too few had answered by half time, or that `closed` without a ballot. */
export const SilentVote = z.object({
  sessionId: Id,
  /** Set for a bloc's vote, of which the desk is not warned. */
  allianceId: Slug.optional(),
  title: z.string(),
  /** The cluster or bloc, because their votes often share a title. Releases before 0.20.0 did not store it. */
  bodyName: z.string().optional(),
  since: Instant,
  closed: z.boolean(),
  /** As of the last check. Releases before 0.20.0 did not store it. */
  closesAt: Instant.optional(),
  /** The closing time, if members do vote, but too few for a result. That is no fault of the system. */
  atRiskUntil: Instant.optional(),
  /** The seat that chairs the vote. */
  chair: Seat.optional(),
});
export type SilentVote = z.infer<typeof SilentVote>;

/** What the product knows about its own operation. Only `watch-operation` writes it. */
export const OperationStatus = z.object({
  /** The installation that may send on behalf of this data. Any other one holds a copy. */
  installation: z.string().optional(),
  /** When a copy was declared live. */
  liveSince: Instant.optional(),
  /** The last check that found voting possible. Absent where the host measures downtime itself. */
  checkedAt: Instant.optional(),
  /** Sorted and without overlaps. */
  outages: z.array(Outage).default([]),
  /** Set while the system runs, but no voter can reach it: its internet line is down, or it is a copy. */
  unreachableSince: Instant.optional(),
  /** The earlier periods of that kind. Unlike `outages`, they are no excuse for an unsent email. */
  unreachablePeriods: z.array(Outage).optional(),
  silentVotes: z.array(SilentVote).default([]),
  /** When the certificate that signs decisions expires. Absent if none is in use. */
  certificateExpiresAt: Instant.optional(),
});
export type OperationStatus = z.infer<typeof OperationStatus>;

/** The period whose work the latest restore lost, and how far people have been told of it. */
export const LostWork = z.object({
  since: Instant,
  until: Instant,
  /** The votes that were open or tied in the restored data. */
  sessionIds: z.array(Id),
  /** The provinces whose officers have been told. */
  toldProvinces: z.array(z.string()),
  isTold: z.boolean(),
  version: NonNegativeInt,
});
export type LostWork = z.infer<typeof LostWork>;

/** How long after a restore pages say that something may have been lost. */
export const restoreNoticeSeconds = 30 * 86_400;

/** A scheduled event, or a message of the operator or the embedded host. */
export const WatchOperationInput = z.object({
  /** Declares the data live, or marks it as a copy that sends nothing. */
  sending: z.enum(["live", "held"]).optional(),
  /** Given by the embedded host. Its clock can jump, so a gap between checks is no outage there. */
  outages: z.array(Outage).optional(),
  /** Given by a server while its internet line is down. */
  lineDownSince: Instant.optional(),
  /** The time of the backup from which the data was restored, with any offset. */
  lost: z.iso.datetime({ offset: true }).optional(),
});
export type WatchOperationInput = z.infer<typeof WatchOperationInput>;

export const WatchOperationOutput = z.object({
  sending: z.enum(["live", "held"]),
  isVotingPossible: z.boolean(),
  /** A server probes its internet line only then. */
  hasOpenVote: z.boolean(),
  extendedVotes: z.int(),
  silentVotes: z.int(),
  oldestUnsentMailSeconds: z.int(),
  /** For the embedded host's health check. */
  certificateExpiresAt: Instant.optional(),
});
export type WatchOperationOutput = z.infer<typeof WatchOperationOutput>;
