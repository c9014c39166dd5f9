import type { Link } from "../../../schemas/link.ts";
import type { Person } from "../../../schemas/registry.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { IllegalMove } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import type { World } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry.ts";
import type { Precondition } from "../../ports/seat-log.ts";
import { askNewcomer } from "../ask-newcomer.ts";
import { type Correction, followCorrection, writeCorrection } from "../correct-record.ts";
import { endSeat } from "../end-seat.ts";
import { giveRoles } from "../give-roles.ts";
import { followPassing, passSeat, seatFacts } from "../pass-seat.ts";
import { loadProposalState } from "../proposal-state.ts";
import { namedInLog } from "../propose-change.ts";
import { regulationAgreed } from "../regulation.mails.ts";
import { regulationFacts } from "../regulate/regulation.rules.ts";
import { passkeysRemoved } from "../seat-changes.mails.ts";
import { revokeForeignPasskeys } from "./revoke-foreign-passkeys.ts";

/** What the second word on a proposal takes. */
export type Answering = Pick<
  World,
  | "ballotBoxes"
  | "clock"
  | "decisions"
  | "links"
  | "mailer"
  | "mailRecords"
  | "digester"
  | "nominations"
  | "passkeys"
  | "publicUrl"
  | "registry"
  | "seatChanges"
  | "seating"
  | "sessions"
>;

const nextOf = ({ to }: SeatProposal): Person => ({
  id: to.personId,
  name: to.name,
  email: to.email,
});

/** Writes what a proposal comes to that was agreed to, with the answer. */
export const carryOut = async (
  world: Pick<World, "clock" | "mailer" | "passkeys" | "publicUrl" | "registry" | "seatChanges">,
  proposal: SeatProposal,
  link: Link,
  holding: SeatHolder | undefined,
): Promise<void> => {
  const { answer: _answer, ...unanswered } = proposal;
  const precondition = async () => {
    const state = await loadProposalState(world, unanswered);
    if (state !== "waiting") throw new IllegalMove(`Proposal ${proposal.id} is ${state}`);
  };
  const word = { actor: actorIn(link), proposal, precondition };
  if (proposal.removes === "passkeys") {
    return recordAnswer(world, "passkeys-removed", proposal, link, holding?.person, precondition);
  }
  if (proposal.corrects) {
    return writeCorrection(world)(correctionIn(proposal, proposal.corrects), word);
  }
  const named = { ...namedInLog(proposal), proposal: proposal.id };
  if (proposal.merges) {
    const { heir, undone } = proposal.merges;
    const told = { ...word, facts: { ...named, proposedBy: proposal.by.name } };
    return undone ? world.registry.unmerge(heir.id, told) : world.registry.merge(heir, told);
  }
  if (proposal.regulates) {
    const regulation = { ...proposal.regulates, proposal: proposal.id };
    const facts = { ...named, ...regulationFacts(regulation), proposedBy: proposal.by.name };
    return world.registry.regulate(regulation, { ...word, facts });
  }
  if (proposal.ends !== undefined) {
    if (!holding) throw new IllegalMove("nobody leaves");
    return endSeat(world)({ holding, until: proposal.ends, reason: proposal.reason, ...word });
  }
  const next = nextOf(proposal);
  await revokeForeignPasskeys(world, next, proposal.id);
  // A leaver who only consents has not chosen the successor; a proposer always has.
  const givenBy = [
    proposal.by.personId,
    ...(link.personId === proposal.from ? [] : [link.personId]),
  ];
  const { signsAs, seat, reason } = proposal;
  if (!holding)
    return giveRoles(world)({ ...seat, roles: [seat.role], next, reason, givenBy, ...word });
  await passSeat(world)({ holding, next, signsAs, occasion: proposal.id, givenBy, ...word });
};

const correctionIn = (
  proposal: SeatProposal,
  was: NonNullable<SeatProposal["corrects"]>,
): Correction => ({
  was,
  now: nextOf(proposal),
  reason: proposal.reason,
  by: proposal.by.name,
  occasion: proposal.id.slice(2),
});

/** Writes an answer by which nothing in the registry changes. */
export const recordAnswer = (
  { seatChanges }: Pick<World, "seatChanges">,
  kind: "refused" | "passkeys-removed",
  proposal: SeatProposal,
  link: Link,
  from: Person | undefined,
  precondition?: Precondition,
): Promise<void> =>
  seatChanges.save(
    proposal,
    {
      kind,
      at: proposal.answer?.at ?? proposal.at,
      actor: actorIn(link),
      facts: {
        ...(namedInLog(proposal) ?? seatFacts(proposal.seat, from, nextOf(proposal))),
        proposal: proposal.id,
        ...(proposal.corrects && { fromEmail: proposal.corrects.email }),
        ...(proposal.ends !== undefined && { until: proposal.ends }),
      },
    },
    [],
    precondition,
  );

/** Tells both people, and asks the next for everything that waits, as long as that one holds the seat. */
export const followAnswer = async (
  world: Answering,
  proposal: SeatProposal,
  from: Person | undefined,
): Promise<void> => {
  const { answer, id, seat, to, corrects } = proposal;
  // What follows from a merger is done on its day; from a seat that has ended, nothing does.
  if (answer?.given !== "agreed" || proposal.merges || proposal.ends !== undefined) return;
  if (proposal.regulates) {
    const proposer = await world.registry.person(proposal.by.personId);
    if (proposer) await world.mailer.send(regulationAgreed({ proposal }, proposer, answer.by.name));
    return;
  }
  if (!from) return askNewcomer(world)(seat.organisationId, [seat.role], nextOf(proposal));
  if (corrects) return followCorrection(world)(correctionIn(proposal, corrects));
  if (proposal.removes === "passkeys") {
    const lost = (await world.passkeys.of(from.id)).filter(({ addedAt }) => addedAt < answer.at);
    if (lost.length === 0) return;
    await world.passkeys.remove(lost);
    const names = lost.map(({ name }) => name).join("; ");
    return world.mailer.send(passkeysRemoved(from, names, id));
  }
  const holders = await world.registry.holdersOf(seat, dayOf(world.clock.now()));
  const next = holders.find(({ person }) => person.id === to.personId)?.person;
  if (!next) return;
  await followPassing(world)({ seat, from, next, by: answer.by.personId, occasion: id });
};
