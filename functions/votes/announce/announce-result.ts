import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { NewEvent } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { CandidateResult, Session } from "../../../schemas/session.ts";
import { AnnounceResultInput, AnnounceResultOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import { sealHeadsNow } from "../../platform/seal-heads.ts";
import { answerStage } from "../../nominations/answer-stage.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import type { World } from "../../ports/deps.ts";
import { finalResults } from "../results.rules.ts";
import { votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { asCounted } from "../seats.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import type { SessionReader } from "../session.mails.ts";
import { tellKeptBack } from "../tell-kept-back.ts";
import { announcedAs } from "./announced-as.rules.ts";
import { resultTold, sessionAnnounced, sessionCancelled } from "./results.mails.ts";

const dependencies = [
  providers.checkpoints,
  providers.clock,
  providers.digester,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.movedHeads,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/**
 * Gives every nomination its result and resumes its workflow. Those that nothing was decided about,
 * and those that are frozen now, go on waiting for a later session. Whoever opened the session, its
 * voters, their deputies and whoever was left off its list are told; of a cancelled one, that it was.
 * Safe to repeat: a stage keeps its first answer, and nobody is told twice.
 */
export const announceResult =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ sessionId }: AnnounceResultInput): Promise<AnnounceResultOutput> => {
    const counted = await world.sessions.find(sessionId);
    if (!counted) throw new NotFound(sessionId);
    if (counted.state === "cancelled") {
      await tellOfCancelling(world, counted);
      return { chosen: 0 };
    }
    const session = await holdBackFrozen(world, counted);
    const results = finalResults(session);
    await fewAtOnce(results, (result) => announce(world, session, result));
    const announced =
      session.state === "announced"
        ? session
        : await world.sessions.save({ ...session, state: "announced" });
    await tellOpener(world, announced);
    await fewAtOnce(
      votersBesides(announced.openedBy, announced),
      (voter) => world.mailer.send(resultTold(announced, voter, world.publicUrl)),
      5,
    );
    await tellKeptBack(world)(announced);
    await sealHeadsNow(world);
    return { chosen: results.filter(({ outcome }) => outcome === "chosen").length };
  };

/**
 * Voids the links of a cancelled session and tells its voters, whoever opened it, and the desk. The
 * token is let go last, so that the sweep comes back until everybody was told.
 */
const tellOfCancelling = async (
  world: Pick<World, "clock" | "links" | "mailer" | "publicUrl" | "registry" | "sessions">,
  session: Session,
): Promise<void> => {
  const { mailer, publicUrl } = world;
  await world.links.void(session.id, "cancelled", { purpose: "ballot" });
  const { round } = session;
  const voters = [...votersOf(session, round), ...votersOf(asHeld(session), round)];
  const readers = [...voters, ...(await officials(world, session))];
  const seen = new Set<string>();
  const once = readers.filter(({ personId }) => !seen.has(personId) && seen.add(personId));
  await fewAtOnce(once, (to) => mailer.send(sessionCancelled(session, to, publicUrl)), 5);
  const { taskToken, ...told } = session;
  if (taskToken !== undefined) await world.sessions.save(told);
};

const officials = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  { openedBy }: Session,
): Promise<SessionReader[]> => {
  const opener = await registry.person(openedBy);
  const seat = { role: "desk", organisationId: nationalAllianceId } as const;
  const desk = await registry.holdersOf(seat, dayOf(clock.now()));
  return [...(opener ? [opener] : []), ...desk.map(({ person }) => person)].map(
    ({ id, name, email }) => ({ personId: id, name, email }),
  );
};

/**
 * Notes on a session, before its results are given out, who was frozen since the count: they wait for a
 * later one. Noted once; whoever has the result already keeps it.
 */
const holdBackFrozen = async (
  world: Pick<World, "clock" | "nominations" | "sessions">,
  session: Session,
): Promise<Session> => {
  if (session.state === "announced" || session.heldBack) return session;
  const at = world.clock.now();
  const visits = new Map(session.candidates.map((one) => [one.nominationId, one.visit]));
  const answered = finalResults(session)
    .filter(({ outcome, why }) => outcome !== "waiting" && why !== "withdrawn")
    .map(({ nominationId }) => nominationId);
  const frozen = (await world.nominations.findMany(answered)).filter(
    (nomination) => isFrozen(nomination) && nomination.visit === visits.get(nomination.id),
  );
  const stages = await world.nominations.stagesOf(frozen);
  const told = new Set(stages.flatMap(({ answer, nominationId }) => (answer ? nominationId : [])));
  const nominationIds = frozen.map(({ id }) => id).filter((id) => !told.has(id));
  return nominationIds.length === 0
    ? session
    : world.sessions.save({ ...session, heldBack: { at, nominationIds } });
};

const announce = async (
  world: Pick<World, "clock" | "executions" | "nominations">,
  session: Session,
  result: CandidateResult,
): Promise<void> => {
  const { nominationId } = result;
  const visit = session.candidates.find((one) => one.nominationId === nominationId)?.visit;
  const announcement = announcedAs(session, result);
  if (visit === undefined || !announcement) return;
  const nomination = await world.nominations.find(nominationId);
  // Withdrawn or lapsed since the list was fixed: what ended it stands.
  if (nomination?.visit !== visit) return;
  const { outcome, event } = announcement;
  const actor = { kind: "body", name: session.bodyName } as const;
  if (!outcome) return noteUndecided(world, nomination, { ...event, actor });
  await answerStage(world)({
    nominationId,
    visit,
    outcome,
    event,
    actor,
    alter: (before) => ({ ...before, sessionId: session.id }),
  });
};

/** Says once in the story of a nomination that a session decided nothing about it. */
const noteUndecided = async (
  { clock, nominations }: Pick<World, "clock" | "nominations">,
  nomination: Nomination,
  event: Omit<NewEvent, "at">,
): Promise<void> => {
  const told = await nominations.events(nomination.id);
  const isTold = told.some(({ facts }) => facts["session"] === event.facts["session"]);
  if (isTold || nomination.state !== "in-stage") return;
  const at = clock.now();
  const after = { ...nomination, updatedAt: at };
  await nominations.save({ before: nomination, after, events: [{ ...event, at }] });
};

const tellOpener = async (
  { registry, mailer, publicUrl }: Pick<World, "mailer" | "publicUrl" | "registry">,
  session: Session,
): Promise<void> => {
  const opener = await registry.person(session.openedBy);
  if (!opener) return;
  const to = { personId: opener.id, name: opener.name, email: opener.email };
  await mailer.send(sessionAnnounced(session, to, publicUrl));
};

/** Everybody who was asked for a ballot in any round, once; the opener has a mail that says more. */
const votersBesides = (openedBy: string, session: Session): SessionReader[] => {
  const deputies = session.results
    .flatMap(({ mandates = [] }) => mandates)
    .map(({ deputyId, name, email }) => ({ personId: deputyId, name, email }));
  const voters = session.results.flatMap((result) =>
    votersOf(asCounted(session, { ...result, mandates: [] }), result.round),
  );
  const holders = votersOf(asHeld(session), 1);
  const readers = [...holders, ...voters, ...deputies];
  return [...new Map(readers.map((one) => [one.personId, one])).values()].filter(
    ({ personId }) => personId !== openedBy,
  );
};

export const handler = step({
  name: "announce-result",
  input: AnnounceResultInput,
  output: AnnounceResultOutput,
  run: inject(dependencies, announceResult),
});
