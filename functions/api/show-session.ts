import * as z from "zod";
import { Id, Instant, Language } from "../../schemas/primitives.ts";
import { Cancellation } from "../../schemas/session-acts.ts";
import {
  Candidate,
  CandidateResult,
  type Session,
  SessionHead,
  SessionResult,
} from "../../schemas/session.ts";
import { findSeenSession } from "../votes/find-session.ts";
import { finalResults, resultSentence } from "../votes/results.rules.ts";
import { candidatesOf, shownState } from "../../schemas/rules/rounds.rules.ts";
import type { World } from "../ports/deps.ts";
import { operation } from "./operation.ts";

/** One session, for those who may see it. */
export const showSession = (
  world: Pick<World, "ballotBoxes" | "clock" | "registry" | "sessions">,
) =>
  operation({
    name: "showSession",
    method: "GET",
    path: "/sessions/{id}",
    summary: {
      vi: "Một phiên bỏ phiếu: khi đang mở chỉ có số phiếu đã nhận; kết quả có sau khi công bố; không bao giờ có ai bầu gì",
      en: "One session: only how many have voted while it is open, the result once it is announced, and never who voted what",
    },
    for: "signed-in",
    params: z.strictObject({ id: Id, language: Language.default("vi") }),
    answer: SessionAnswer,
    act: async ({ id, language }, viewer) => {
      const { session } = await findSeenSession(world)(viewer, id);
      const box = await world.ballotBoxes.find(session.id, session.round);
      const { electorate, agenda = [], cancelled } = session;
      return {
        ...session,
        state: shownState(session, world.clock.now()),
        agenda,
        cancelled,
        members: electorate.length,
        turnout: { cast: box?.cast ?? 0, of: box?.members ?? electorate.length },
        nominees: candidatesOf(session, session.state === "announced" ? 1 : session.round),
        result: session.state === "announced" ? resultOf(session, language) : undefined,
      };
    },
  });

const resultOf = (session: Session, language: Language) => ({
  rounds: session.results,
  nominees: finalResults(session).map((result) => ({
    ...result,
    sentence: resultSentence(result, session.results.length, language),
  })),
});

/** A session as lists show it; `called`: the mails are out, no ballot is taken yet. */
const row = {
  ...SessionHead.pick({
    id: true,
    title: true,
    body: true,
    bodyName: true,
    seasonId: true,
    opensAt: true,
    closesAt: true,
    round: true,
  }).shape,
  state: z.enum(["called", "open", "tied", "counted", "announced", "cancelled"]),
};

/** The sessions that somebody may see, by season, the newest first in each. */
export const SessionsAnswer = z.object({
  items: z.array(z.object(row)),
  /** Where the next part begins; missing at the end. */
  next: z.string().optional(),
});
export type SessionsAnswer = z.infer<typeof SessionsAnswer>;

/** What a nominee came to: sums only, never who voted or what a ballot said. */
const NomineeResult = z.object({
  ...CandidateResult.pick({
    nominationId: true,
    name: true,
    award: true,
    rank: true,
    agree: true,
    disagree: true,
    returned: true,
    abstain: true,
    recused: true,
    absent: true,
    basis: true,
    needed: true,
    outcome: true,
    why: true,
  }).shape,
  /**
   * Set where the round had no quorum or fewer than three ballots answered on the nominee. `agree`,
   * `disagree`, `returned` and `abstain` are then 0 whatever the ballots say.
   */
  withheld: z.literal(true).optional(),
  /** Why, in one sentence, in the language that was asked for. */
  sentence: z.string(),
});

/** One session: how many have voted while it is open, the result once it is announced. */
export const SessionAnswer = z.object({
  ...row,
  note: z.string(),
  agenda: z.array(z.string()),
  members: z.int().nonnegative(),
  turnout: z.object({ cast: z.int().nonnegative(), of: z.int().nonnegative() }),
  nominees: z.array(
    Candidate.pick({ nominationId: true, name: true, award: true, province: true }),
  ),
  cancelled: z.object({ at: Instant, reason: Cancellation.shape.reason }).optional(),
  result: z
    .object({
      rounds: z.array(
        SessionResult.pick({
          round: true,
          present: true,
          mayVote: true,
          quorum: true,
          quorate: true,
          digest: true,
          countedAt: true,
        }),
      ),
      nominees: z.array(NomineeResult),
    })
    .optional(),
});
export type SessionAnswer = z.infer<typeof SessionAnswer>;
