import type { Verdict } from "#functions/nominations/lifecycle/moves.rules.ts";
import type { EventContent, ReadableEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Session } from "#schemas/votes/session.ts";
import { blocVoteMessages } from "../session/bloc-votes.messages.ts";
import { voteMessages } from "../session/votes.messages.ts";
import { describeResult, resultAward } from "./results.rules.ts";
import type { PublishedResult } from "./secrecy.rules.ts";

/** The effect of a vote result on a nomination: a move or, if it is undecided, only an event. */
type Announcement = Verdict | { readonly name?: undefined; readonly event: EventContent<"undecided"> };

/** Returns whether an event records a session's result. An extension names its session too. */
export const isResultOfSession = ({ kind, facts }: Pick<ReadableEvent, "kind" | "facts">, sessionId: string): boolean =>
  facts.session === sessionId && kind !== "vote-extended";

/**
 * Maps a nominee's vote result to its announcement. Returns undefined if the nominee is frozen, withdrawn or in a
 * second round.
 */
export function buildAnnouncement(
  session: Pick<Session, "id" | "allianceId" | "title" | "body" | "results" | "chairDecision">,
  result: PublishedResult,
): Announcement | undefined {
  const reason = describeResult(result, session.results.length, "vi");
  const commonFacts = {
    stage: session.body === "cluster" ? "cluster-vote" : "council-vote",
    session: session.id,
    title: session.title,
    reason,
  };
  const facts = {
    ...commonFacts,
    ...(!result.withheld && {
      agree: String(result.agree),
      disagree: String(result.disagree),
      returned: String(result.returned),
      abstain: String(result.abstain),
    }),
    recused: String(result.recused),
    absent: String(result.absent),
    basis: String(result.basis),
    needed: String(result.needed),
    ...(result.why === "chair-decided" &&
      session.chairDecision && {
        chair: session.chairDecision.name,
        chairReason: session.chairDecision.reason,
      }),
  };
  switch (result.outcome) {
    case "chosen":
      return { name: "advance", event: { kind: "voted", facts } };
    case "returned": {
      const reasons = result.withheld
        ? [(session.allianceId === undefined ? voteMessages : blocVoteMessages).vi.withheldReturn]
        : result.reasons;
      return {
        name: "return",
        reasons: reasons.map((text) => ({ reason: text })),
        event: { kind: "returned", facts },
      };
    }
    case "not-chosen":
      if (result.why === "withdrawn") return undefined;
      return { name: "pass-over", reason, event: { kind: "not-chosen", facts } };
    case "waiting":
      if (result.why === "frozen") return undefined;
      return {
        event: { kind: "undecided", facts: { ...commonFacts, why: result.why } },
      };
    case "second-round":
      return undefined;
  }
}

/** Returns what a bloc proposes a chosen nominee for. Undefined for any other result. */
export function toBlocResult(
  { allianceId, flagPlaces = 0 }: Session,
  result: PublishedResult,
): Nomination["blocResult"] {
  if (allianceId === undefined || result.outcome !== "chosen") return undefined;
  // A nominee that lost a tie for the last flag no longer shares that rank.
  const rank = Math.max(result.rank ?? 1, result.runnerUp ? flagPlaces + 1 : 1);
  return { rank, award: resultAward(result) };
}
