import type { Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { findSeenSession, namesOf } from "../find-session.ts";
import { pendingOf } from "../pending-ballots.ts";
import { toldOf, type ToldOpinion } from "../opinion/opinion-story.rules.ts";
import { shownState, votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import { deputiesIn } from "../seats.ts";
import { mayRunSession, opinionReader } from "../session-body.rules.ts";
import { unreachedIn } from "../unreached.rules.ts";
import { SessionPage, type SessionAct } from "./session.page.tsx";

type SessionVisit = Pick<SignedInVisit, "params" | "query" | "frame" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/** One session as a page. */
export const showSession =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ params, query, frame, viewer }: SessionVisit): Promise<Reply> => {
    const { session, season, clusters } = await findSeenSession(world)(viewer, params["id"]);
    const mayRun = mayRunSession(viewer, session, clusters);
    const [box, opinions, mandates, run, mails] = await Promise.all([
      world.ballotBoxes.find(session.id, session.round),
      opinionsOf(world, session),
      shownDeputies(world, session),
      mayRun && session.state === "open" ? pendingOf(world)(session) : undefined,
      mayRun ? world.mailRecords.about(session.id) : [],
    ]);
    const names = await namesOf(world, session, opinions);
    return show(
      SessionPage({
        frame,
        session,
        seasonName: season.name,
        box,
        names,
        openedBy: names.get(session.openedBy) ?? session.openedBy,
        run,
        unreached: mayRun ? unreachedIn(session, mails, world.clock.now()) : [],
        said: saidIn(query),
        shown: shownState(session, world.clock.now()),
        mandates,
        opinions,
        readsOpinions: opinionReader(viewer, session, clusters) !== undefined,
      }),
    );
  };

/** The papers that were typed in for absent members: of the open round, or of all that were counted. */
const opinionsOf = async (
  { ballotBoxes }: Pick<World, "ballotBoxes">,
  session: Session,
): Promise<ToldOpinion[]> => {
  const { id, round, state, results } = session;
  const ended = results.flatMap(({ opinions = [] }) => opinions);
  if (state !== "open") return state === "announced" ? ended : [];
  const found = await Promise.all(
    votersOf(asHeld(session), round).map(({ personId }) =>
      ballotBoxes.opinion(id, round, personId),
    ),
  );
  return found.flatMap((opinion) => (opinion ? toldOf(opinion) : []));
};

/**
 * While a round is open nothing is told of a seat that was passed on: a deputy who is gone, or one
 * who is new, would tell whether a ballot had been cast for it.
 */
const shownDeputies = async (world: Pick<World, "seating">, session: Session) => {
  if (session.state !== "open") return session.results.at(-1)?.mandates ?? [];
  const passed = new Set(
    (session.passed ?? []).flatMap(({ memberId, personId }) => [memberId, personId]),
  );
  const standing = await deputiesIn(world)(session, session.round);
  return standing.filter(({ memberId }) => !passed.has(memberId));
};

const acts = ["extend", "remind", "close", "cancel", "elsewhere"] as const;

const saidIn = (query: URLSearchParams): SessionAct | undefined =>
  acts.find((act) => act === query.get("said"));

export const handler = page({
  name: "show-session",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.sessions.get().find(id),
  run: inject(dependencies, showSession),
});
