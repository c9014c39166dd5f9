import { draftDecisions } from "#functions/decisions/draft/draft-decisions.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { announceResult } from "#functions/votes/results/announce-result.handler.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import type { SessionForm } from "#functions/votes/session/open/session-form.rules.ts";
import { openSession } from "#functions/votes/session/open/start-session.ts";
import type { SessionBody } from "#functions/votes/session/session-body.rules.ts";
import { loadWaitingListWithHistory } from "#functions/votes/session/session-nominations.ts";
import { askChair } from "#functions/votes/tie/ask-chair.handler.ts";
import { escalateChair } from "#functions/votes/tie/escalate-chair.handler.ts";
import { findReceipt } from "#infra/scenarios/demo/steps/vote.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { anAcceptedFile, aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { sampleRegistry, provinces } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

/**
 * Creates a voting test fixture: production wiring over the embedded database and keys, plus
 * helpers to nominate, open a session, cast ballots and run workflow steps.
 */
export const voteFixture = async (season: Partial<Season> = {}, through?: DatabaseInterceptor) => {
  const seasons = sampleRegistry.seasons.map((base) => ({ ...base, ...season }));
  const deps = await storedFixture({ ...sampleRegistry, seasons }, through);
  deps.setNow("2022-10-10T01:00:00.000Z");

  const cluster = async (): Promise<SessionBody> => ({
    kind: "cluster",
    cluster: (await deps.registry.findCluster("tay-nguyen", 2022))!,
  });

  /** Returns the token of the latest ballot link emailed to a person. */
  const ballotToken = (personId: string) => deps.mailedTokens("ballot", personId).at(-1) ?? "";

  const ballotRoute = castBallot.bind(undefined, deps);

  /** Opens the ballot page to which a reply redirects, with the reply's cookies. */
  const followRedirect = ({ headers, cookies = [] }: Reply) => {
    const { pathname, searchParams } = new URL(headers?.["location"] ?? "", deps.publicUrl);
    return ballotRoute({
      ...aBallotRequest(pathname.split("/")[2] ?? ""),
      query: searchParams,
      cookies: Object.fromEntries(cookies.map(({ name, value }) => [name, value])),
    });
  };

  const castReplies = new Map<string, Reply>();
  const firstNumbers = new Map<string, number>();
  return Object.assign(deps, {
    ballotToken,
    /** Returns the token of the latest link emailed to the chair. */
    chairToken: () => deps.mailedTokens("chair").at(-1) ?? "",
    ballotRoute,
    cast: async (personId: string, answers: Record<string, string>) => {
      const reply = await ballotRoute(aBallotRequest(ballotToken(personId), { step: "cast", ...answers }));
      if (reply.status === 303) castReplies.set(personId, reply);
      return reply;
    },
    followRedirect,
    /** Reads the receipt from the page to which a person's latest ballot led. */
    readReceipt: async (personId: string) =>
      findReceipt({ html: String((await followRedirect(castReplies.get(personId)!)).body) }) ?? "",
    loadSession: async (number: number) => (await deps.sessions.find(anId("s", number)))!,
    /** Opens a session with all nominations that await the cluster or the council. */
    open: async (number: number, form: Partial<SessionForm> = {}, body: "cluster" | "council" = "cluster") => {
      const season = (await deps.registry.findSeason("nam-2022"))!;
      const sessionBody: SessionBody = body === "council" ? { kind: "council" } : await cluster();
      const waiting = await loadWaitingListWithHistory(deps, season, sessionBody);
      return openSession(deps, {
        id: anId("s", number),
        season,
        body: sessionBody,
        waiting,
        openedBy: "desk",
        form: {
          title: "Bình xét Cờ thi đua 2022",
          note: "",
          agenda: "",
          opensDate: "",
          opensTime: "",
          date: "2022-10-16",
          time: "17:00",
          nominations: waiting.nominations.map(({ id }) => id),
          keptReason: "",
          ...form,
        },
      });
    },
    steps: {
      invite: inviteVoters.bind(undefined, deps),
      tally: tallySession.bind(undefined, deps),
      askChair: askChair.bind(undefined, deps),
      escalateChair: escalateChair.bind(undefined, deps),
      announce: announceResult.bind(undefined, deps),
      draft: draftDecisions.bind(undefined, deps),
    },
    /**
     * Stores a nomination of a province's cooperative that awaits the cluster's vote, unless
     * overridden.
     */
    nominate: async (number: number, province: string, overrides: Partial<Nomination> = {}) => {
      // A ballot refuses one nominee twice, so a province's later dossiers are for its teams.
      const key = `${province} ${overrides.award}`;
      if (!firstNumbers.has(key)) firstNumbers.set(key, number);
      const name = `HTX ${province}${firstNumbers.get(key) === number ? "" : ` tổ ${number}`}`;
      const nomination = aNominationInStage(deps.clock.now(), ["cluster-vote"], {
        id: anId("n", number),
        ownerId: `htx-${province}`,
        allianceId: `lm-${province}`,
        nominee: { kind: "collective", name, organisationId: `htx-${province}` },
        province: provinces[province] ?? province,
        holder: { role: "cluster-voter", organisationId: "lm-lam-dong" },
        due: "2022-11-01T16:59:59.999Z",
        ...overrides,
      });
      return deps.nominations.save({
        after: nomination,
        events: [],
        files: getAward(nomination.award).required.map((slot, index) =>
          anAcceptedFile(nomination.id, slot, { id: anId("f", number * 100 + index) }),
        ),
        stage: stageRecordFor(nomination, "vote"),
      });
    },
  });
};

/** Returns the ballot form fields that agree to the nominations with these numbers. */
export const agreeTo = (...numbers: number[]): Record<string, string> =>
  Object.fromEntries(numbers.map((number) => [`choice-${anId("n", number)}`, "agree"]));
