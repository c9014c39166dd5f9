import * as z from "zod";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { classifyResult, finalResults, describeResult } from "#functions/votes/results/results.rules.ts";
import { loadVisibleSession } from "#functions/votes/session/find-session.ts";
import { NationalAwardCodeSchema } from "#schemas/catalogue-codes.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import { Id, Instant, type Language } from "#schemas/primitives.ts";
import {
  hasLimitedPlaces,
  withdrawnIds,
  roundCandidates,
  sessionDisplayState,
} from "#schemas/rules/votes/rounds.rules.ts";
import { SessionCancellation } from "#schemas/votes/session-actions.ts";
import { Candidate, CandidateResult, type Session, SessionSummary, SessionResult } from "#schemas/votes/session.ts";
import { describeFields } from "./json-schema.ts";
import { languageParam } from "./language-param.ts";
import { defineOperation } from "./operation.ts";

/** API operation that returns one voting session to a caller who may see it. */
export const showSession = (deps: Pick<Deps, "ballotBoxes" | "clock" | "registry" | "sessions">) =>
  defineOperation({
    name: "showSession",
    method: "GET",
    path: "/sessions/{id}",
    summary: {
      vi: "Một phiên bỏ phiếu: khi đang mở chỉ có số phiếu đã nhận; kết quả có sau khi công bố; không bao giờ có ai bầu gì",
      en: "Returns one voting session: only the turnout while it is open, and the result once it is announced. Individual votes are never included",
    },
    for: "signed-in",
    params: z.strictObject({ id: Id, language: languageParam("each `sentence`") }),
    answer: SessionResponse,
    act: async ({ id, language }, viewer) => {
      const { session, season } = await loadVisibleSession(deps, viewer, id);
      if (season.allianceId !== undefined) throw new NotFound(`Session ${id} is not national`);
      const box = await deps.ballotBoxes.find(session.id, session.round);
      const { electorate, agenda = [], cancelled } = session;
      const withdrawn = withdrawnIds(session);
      return {
        ...session,
        state: sessionDisplayState(session, deps.clock.now()),
        agenda,
        cancelled,
        members: electorate.length,
        turnout: { cast: box?.cast ?? 0, of: box?.members ?? electorate.length },
        nominees: roundCandidates(session, session.state === "announced" ? 1 : session.round)
          .filter(isPublished)
          .map((nominee) => ({
            ...nominee,
            ...(withdrawn.has(nominee.nominationId) && { withdrawn: true as const }),
          })),
        result: session.state === "announced" ? buildResult(session, language) : undefined,
      };
    },
  });

/** The council also votes on State awards, which the API does not describe. */
const isPublished = ({ award }: Pick<Candidate, "award">) => isNationalAward(award);

function findRanking({ candidates, rules }: Session): "least-dissent" | "most-votes" | undefined {
  const flag = candidates.find(hasLimitedPlaces);
  return flag && (rules?.[flag.award]?.ranking ?? "most-votes");
}

const buildResult = (session: Session, language: Language) => ({
  rounds: session.results,
  ranking: findRanking(session),
  nominees: finalResults(session)
    .filter(isPublished)
    .map((result) => ({
      ...result,
      // Programs know a nominee on hold as `waiting`.
      outcome: classifyResult(result) === "withdrawn" ? ("withdrawn" as const) : result.outcome,
      sentence: describeResult(result, session.results.length, language),
    })),
});

const sessionTexts = {
  title: "The title that the voters see",
  body: "Who votes: a cluster of provincial alliances, or the national council",
  bodyName: "The voting body's name in documents",
  seasonId: "The season's id, as in `/seasons`",
  opensAt: "When voting starts",
  closesAt: "When the current round ends",
  round: "The round's number, from 1",
  state: "`called`: the invitations are sent, but voting has not begun. `tied`: the chair must break a tie",
  next: "Pass it as `after` for the next page. Absent on the last page",
};

const commonFields = {
  ...SessionSummary.pick({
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

/** Response of `GET /sessions`: the sessions visible to the caller, grouped by season, newest first. */
export const SessionsResponse = describeFields(
  z.object({
    items: z.array(z.object(commonFields)),
    next: z.string().optional(),
  }),
  sessionTexts,
);
export type SessionsResponse = z.infer<typeof SessionsResponse>;

/** A nominee's result. Holds totals only, never voters or individual ballots. */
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
    why: true,
  }).shape,
  award: NationalAwardCodeSchema,
  outcome: z.enum([...CandidateResult.shape.outcome.options, "withdrawn"]),
  withheld: z.literal(true).optional(),
  sentence: z.string(),
});

const resultTexts = {
  ...sessionTexts,
  note: "The organiser's note to the voters",
  agenda: "The meeting's agenda, one item each",
  members: "The number of members of the voting body",
  turnout: "How many have voted in the current round",
  cast: "The ballots received",
  of: "The members who were invited",
  nominees: "The nominees of national awards",
  nominationId: "The id in `/nominations/{id}`",
  award: "The award's code, as in `/awards`",
  province: "The province of the nominating unit",
  withdrawn: "Set if the nominee has left the vote",
  cancelled: "Set if the session was cancelled",
  at: "When it was cancelled",
  result: "Present once it is announced",
  rounds: "The counted rounds, oldest first",
  present: "The members who voted",
  mayVote: "The members who could vote",
  quorum: "The members who had to vote",
  quorate: "Whether enough did",
  digest: "The SHA-256 of the count, which the decision prints",
  countedAt: "When the round was counted",
  ranking: "Whether fewer ballots that do not agree, or more that do, rank higher. Absent without limited places",
  rank: "The position among those who compete for limited places, from 1",
  agree: "The ballots in favour",
  disagree: "The ballots against",
  returned: "The ballots that ask for a revised dossier",
  abstain: "The ballots that abstain",
  recused: "The members who may not vote on this nominee",
  absent: "The members who cast no ballot",
  basis: "The number of members of which the required share is taken",
  needed: "The ballots in favour that were needed",
  outcome: "`waiting` means that nothing was decided, and a later session votes again. `withdrawn`: it left the vote",
  why: "The code of the outcome's cause",
  withheld:
    "Set if the counts are secret and given as 0: there was no quorum, fewer than three ballots voted on it, or it waits because members were silent or it was on hold at the count",
  sentence: "The outcome and its cause, in the requested language",
};

/** Response of `GET /sessions/{id}`: the turnout while the session is open, and the result once it is announced. */
export const SessionResponse = describeFields(
  z.object({
    ...commonFields,
    note: z.string(),
    agenda: z.array(z.string()),
    members: z.int().nonnegative(),
    turnout: z.object({ cast: z.int().nonnegative(), of: z.int().nonnegative() }),
    nominees: z.array(
      Candidate.pick({ nominationId: true, name: true, award: true, province: true }).extend({
        award: NationalAwardCodeSchema,
        withdrawn: z.literal(true).optional(),
      }),
    ),
    cancelled: z.object({ at: Instant, reason: SessionCancellation.shape.reason }).optional(),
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
        ranking: z.enum(["least-dissent", "most-votes"]).optional(),
        nominees: z.array(NomineeResult),
      })
      .optional(),
  }),
  resultTexts,
);
export type SessionResponse = z.infer<typeof SessionResponse>;
