import type { Language } from "#schemas/primitives.ts";
import { hasRoundFailed, type SessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { sessionMessages } from "../sessions.messages.ts";

const shapes = {
  called: "ring",
  open: "dot",
  tied: "half",
  counted: "half",
  announced: "tick",
  cancelled: "cross",
} as const satisfies Record<SessionDisplayState, string>;

/** Gives the shape and the text of a session's tag. A vote whose last round failed must not look like a success. */
export function describeSessionState(
  session: Pick<SessionSummary, "allianceId" | "results" | "round">,
  state: SessionDisplayState,
  language: Language,
) {
  const { allianceId, results, round } = session;
  const { states, failed } = sessionMessages[language];
  if (state === "announced" && hasRoundFailed(session, round)) {
    const cause = results?.at(-1)?.damage ? failed.damaged : failed.noQuorum;
    return { shape: "alert", text: round > 1 ? failed.inRound(cause, round) : cause } as const;
  }

  // A bloc's tie waits for its province's reviewer, not for the chair.
  const isBlocTie = state === "tied" && allianceId !== undefined;
  return { shape: shapes[state], text: isBlocTie ? blocVoteMessages[language].tie.waiting : states[state] };
}
