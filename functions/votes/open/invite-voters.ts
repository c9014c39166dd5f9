import type { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Extension } from "../../../schemas/session-acts.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import { InviteVotersInput, Parked } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import type { World } from "../../ports/deps.ts";
import { ballotAsked } from "../ballot-asked.mails.ts";
import { askingDeputy, ballotAddress, ballotLink } from "../ballot-link.ts";
import { exchangeSeats, tellSuccessor } from "../pass-seats-on.ts";
import { votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { seatMailId } from "../seats.mails.ts";
import { mayNotStandIn } from "../seats.rules.ts";
import { changeSeats, deputiesIn, seatedIn } from "../seats.ts";
import { ballotMailId, ballotReaders } from "../session.mails.ts";
import { tellKeptBack } from "../tell-kept-back.ts";
import { ballotExtended, votersUnreached } from "./invite-voters.mails.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.clock,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Parks the token, opens the round's box under a key of its own, and mails every voter a link, and the
 * deputies of the round before one of their own; of more time, when the round was extended, it tells
 * everyone. Safe to repeat: box, key and mails are made once, and a box that is full meanwhile ends
 * the wait.
 */
export const inviteVoters =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ sessionId, round, taskToken }: InviteVotersInput): Promise<Parked> => {
    const session = await world.sessions.find(sessionId);
    if (!session) throw new NotFound(sessionId);
    if (session.state !== "open" || session.round !== round) {
      await world.executions.resume(taskToken, { outcome: "closed" });
      return { parked: false };
    }
    const listed = await openRound(world, session, taskToken);
    // Whoever holds a passed seat by now votes in a round that opens; who does not is told why.
    for (const exchanged of await exchangeSeats(world)(listed)) {
      if (exchanged.outcome !== "exchanged") await tellSuccessor(world)(listed, exchanged);
    }
    const opened = await seatedIn(world)(listed, round);
    const deputies = await carryDeputies(world, opened);
    const voters = votersOf(opened, round);
    // The places may be gone when the results are out; of other awards that is soon enough.
    if (opened.flagPlaces !== undefined) await tellKeptBack(world)(opened);
    const number = opened.extensions?.length ?? 0;
    const extension = opened.extensions?.at(-1);
    await fewAtOnce(
      voters,
      (voter) => {
        const deputy = deputies.find(({ memberId }) => memberId === voter.personId);
        return extension?.round === round
          ? tellOfMoreTime(world, opened, { voter, deputy }, { ...extension, number })
          : invite(world, opened, voter, deputy);
      },
      5,
    );
    if (extension?.round === round && extension.unreached) {
      await tellWhoRunsIt(world, opened, { ...extension, number });
    }
    const box = await world.ballotBoxes.find(sessionId, round);
    if (box && box.cast >= box.members) {
      await world.executions.resume(taskToken, { outcome: "all-voted" });
    }
    return { parked: true };
  };

/** Opens the box of a round, under a key that is made once. */
const openRound = async (
  { sessions, ballotBoxes, ballotKeys }: Pick<World, "ballotBoxes" | "ballotKeys" | "sessions">,
  session: Session,
  taskToken: string,
): Promise<Session> => {
  const { id, round, closesAt, keys } = session;
  const hasKey = keys.some((key) => key.round === round);
  const opened = await sessions.save({
    ...session,
    taskToken,
    keys: hasKey ? keys : [...keys, await ballotKeys.make(id, round)],
  });
  const members = votersOf(opened, round).length;
  await ballotBoxes.open({ sessionId: id, round, state: "open", closesAt, members, cast: 0 });
  return opened;
};

/**
 * Lets deputies go on in the next round, and answers with those who stand in it. One who may judge
 * nobody of a shorter list stays behind, and the member is asked again. A repeat changes nothing.
 */
const carryDeputies = async (
  world: Pick<World, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">,
  opened: Session,
): Promise<Mandate[]> => {
  const { round } = opened;
  for (const before of round === 1 ? [] : await deputiesIn(world)(opened, round - 1)) {
    // Once the member was asked, a mandate that is not there was taken back.
    if (await world.mailer.has(ballotMailId(opened, before.memberId))) continue;
    await changeSeats(world)(opened, async ({ session, mandates, seen }) => {
      const member = session.electorate.find(({ personId }) => personId === before.memberId);
      const next = { ...before, personId: before.deputyId };
      if (!member || mayNotStandIn({ session, member, next, mandates }, true)) return "left";
      return world.seating.name({ ...before, round }, world.clock.now(), seen);
    });
  }
  return deputiesIn(world)(opened, round);
};

const invite = async (
  { mailer, publicUrl }: Pick<World, "mailer" | "publicUrl">,
  session: Session,
  voter: Voter,
  deputy: Mandate | undefined,
): Promise<void> => {
  if (deputy) await mailer.send(askingDeputy({ publicUrl }, session, voter, deputy));
  // Whoever was told of a seat that passed has the ballot already.
  if (await mailer.has(seatMailId(session, voter.personId))) return;
  await mailer.send({
    ...ballotAsked(session, voter, ballotAddress(publicUrl), deputy),
    link: ballotLink(session, voter),
  });
};

const tellOfMoreTime = async (
  { mailer, ballotBoxes, publicUrl }: Pick<World, "ballotBoxes" | "mailer" | "publicUrl">,
  session: Session,
  { voter, deputy }: { readonly voter: Voter; readonly deputy: Mandate | undefined },
  extension: Extension & { readonly number: number },
): Promise<void> => {
  const voted = await ballotBoxes.hasVoted(session.id, session.round, voter.personId);
  for (const { to, of, mandate } of ballotReaders(voter, deputy)) {
    const go = voted
      ? { session: `${publicUrl}/sessions/${session.id}` }
      : { ballot: ballotAddress(publicUrl) };
    await mailer.send({
      ...ballotExtended(session, to, extension, go, of),
      ...(!voted && { link: ballotLink(session, voter, mandate) }),
    });
  }
};

/** Tells whoever opened the session, and the desk, why it goes on and how to reach those members. */
const tellWhoRunsIt = async (
  {
    mailer,
    registry,
    clock,
    publicUrl,
  }: Pick<World, "clock" | "mailer" | "publicUrl" | "registry">,
  session: Session,
  extension: Extension & { readonly number: number },
): Promise<void> => {
  const seat = { role: "desk", organisationId: nationalAllianceId } as const;
  const desk = await registry.holdersOf(seat, dayOf(clock.now()));
  const opener = await registry.person(session.openedBy);
  const people = [...(opener ? [opener] : []), ...desk.map(({ person }) => person)];
  const url = `${publicUrl}/sessions/${session.id}`;
  // One mail for each: a repeat, as for an opener who is of the desk, is not sent.
  for (const to of people) {
    await mailer.send(votersUnreached(session, to, extension, url));
  }
};

export const handler = step({
  name: "invite-voters",
  input: InviteVotersInput,
  output: Parked,
  run: inject(dependencies, inviteVoters),
});
