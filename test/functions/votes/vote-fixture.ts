import { draftDecisions } from "../../../functions/decisions/draft/draft-decisions.ts";
import { announceResult } from "../../../functions/votes/announce/announce-result.ts";
import { castBallot } from "../../../functions/votes/ballot/cast-ballot.ts";
import { tallySession } from "../../../functions/votes/count/tally-session.ts";
import { inviteVoters } from "../../../functions/votes/open/invite-voters.ts";
import type { SessionForm } from "../../../functions/votes/open/session-form.rules.ts";
import { openSession } from "../../../functions/votes/open/start-session.ts";
import type { SessionBody } from "../../../functions/votes/session-body.rules.ts";
import { waitingNominations } from "../../../functions/votes/session-nominations.ts";
import { askChair } from "../../../functions/votes/tie/ask-chair.ts";
import { escalateChair } from "../../../functions/votes/tie/escalate-chair.ts";
import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Season } from "../../../schemas/registry.ts";
import { anAcceptedFile, aWaiting, itsStage } from "../../support/a-nomination.ts";
import { linkVisit } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import type { Through } from "../../support/embedded-stores.ts";
import { invented, provinces } from "../../support/invented.ts";
import { storedWorld } from "../../support/stored-fixture.ts";

/** The parts of a vote joined as the functions join them, over the embedded database and keys. */
export const voteWorld = async (season: Partial<Season> = {}, through?: Through) => {
  const seasons = invented.seasons.map((one) => ({ ...one, ...season }));
  const world = await storedWorld({ ...invented, seasons }, through);
  world.setNow("2022-10-10T01:00:00.000Z");

  const cluster = async (): Promise<SessionBody> => ({
    kind: "cluster",
    cluster: (await world.registry.cluster("tay-nguyen", 2022))!,
  });

  /** The token in the newest ballot link that somebody was mailed. */
  const ballotToken = (personId: string) => world.mailedTokens("ballot", personId).at(-1) ?? "";

  const vote = castBallot(world);

  return Object.assign(world, {
    ballotToken,
    /** The token in the newest link that the chair was mailed. */
    chairToken: () => world.mailedTokens("chair").at(-1) ?? "",
    vote,
    cast: (personId: string, answers: Record<string, string>) =>
      vote(linkVisit(ballotToken(personId), { step: "cast", ...answers })),
    session: async (number: number) => (await world.sessions.find(anId("s", number)))!,
    /** Opens a session over whatever waits for the cluster, or for the council. */
    open: async (
      number: number,
      form: Partial<SessionForm> = {},
      body: "cluster" | "council" = "cluster",
    ) => {
      const season = (await world.registry.season("nam-2022"))!;
      const of: SessionBody = body === "council" ? { kind: "council" } : await cluster();
      const waiting = await waitingNominations(world)(season, of);
      return openSession(world)({
        id: anId("s", number),
        season,
        body: of,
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
      invite: inviteVoters(world),
      tally: tallySession(world),
      askChair: askChair(world),
      escalateChair: escalateChair(world),
      announce: announceResult(world),
      draft: draftDecisions(world),
    },
    /** Puts a nomination of a province's cooperative before a body, its workflow waiting. */
    nominate: async (number: number, province: string, more: Partial<Nomination> = {}) => {
      const nomination = aWaiting(world.clock.now(), ["cluster-vote"], {
        id: anId("n", number),
        ownerId: `htx-${province}`,
        allianceId: `lm-${province}`,
        nominee: { kind: "collective", name: `HTX ${province}`, organisationId: `htx-${province}` },
        province: provinces[province] ?? province,
        holder: { role: "cluster-voter", organisationId: "lm-lam-dong" },
        due: "2022-11-01T16:59:59.999Z",
        ...more,
      });
      return world.nominations.save({
        after: nomination,
        events: [],
        files: awardOf(nomination.award).required.map((slot, at) =>
          anAcceptedFile(nomination.id, slot, { id: anId("f", number * 100 + at) }),
        ),
        stage: itsStage(nomination, "vote"),
      });
    },
  });
};

/** The fields that agree to these nominations. */
export const agreeTo = (...numbers: number[]): Record<string, string> =>
  Object.fromEntries(numbers.map((number) => [`choice-${anId("n", number)}`, "agree"]));
