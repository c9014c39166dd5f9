import { buildNoReviewerAlerts } from "#functions/nominations/dossier/recipients.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { applyReassignment } from "#functions/nominations/stages/reassignment.rules.ts";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { mapInBatches, splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { assertUnchanged, assertUncorrected } from "#functions/registry/assert-unchanged.ts";
import {
  type SuccessorMap,
  planSeatMoves,
  type MovedSeat,
  nominationAfterMergers,
  seatAfterMergers,
} from "#functions/registry/merge/mergers.rules.ts";
import { type ReissueDeps, resendLinksOfSeat } from "#functions/registry/people/resend-moved-links.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, PersonRole } from "#schemas/registry/registry.ts";
import { dayBefore, toLocalDate, isCurrentOrFuture } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { seatMergedMail } from "./merged.mails.ts";

export type MergerDeps = ReissueDeps;

const nominationsPerStep = 50;

/**
 * Transfers seats, units, seasons, drafts and closed nominations from merged alliances, given in merger order, to their
 * successor. Returns whether nothing is left to transfer.
 */
export async function transferAlliances(
  deps: MergerDeps,
  successor: Organisation,
  predecessors: readonly Organisation[],
  openVotes: readonly Session[],
  isOutOfTime: () => boolean,
): Promise<boolean> {
  const today = toLocalDate(deps.clock.now());
  const { areAllMoved } = await moveSeats(deps, successor, predecessors, openVotes, today);
  await moveUnits(deps, successor, predecessors, today);
  for (const predecessor of predecessors) await moveSeasons(deps, predecessor, successor);

  const { isFinished } = await moveInactiveNominations(deps, successor, predecessors, isOutOfTime);
  return areAllMoved && isFinished;
}

/** While one of the merged alliances votes in an open session, their cluster voters keep their seats. */
async function moveSeats(
  deps: MergerDeps,
  successor: Organisation,
  predecessors: readonly Organisation[],
  openVotes: readonly Session[],
  today: LocalDate,
): Promise<{ readonly areAllMoved: boolean }> {
  const loadSeats = async ({ id }: Organisation) =>
    (await deps.registry.listSeatsByOrganisation(id)).filter((seat) => isCurrentOrFuture(seat, today));

  const seats = (await mapInBatches(predecessors, loadSeats)).flat();
  const hasOpenVote = seats.some((seat) => isVotingSeat(seat, openVotes));
  const moving = hasOpenVote ? seats.filter(({ role }) => role !== "cluster-voter") : seats;

  const moves = planSeatMoves(moving, await loadSeats(successor), successor.id, today);
  for (const move of moves) await moveSeat(deps, move, successor, predecessors);
  return { areAllMoved: !hasOpenVote };
}

/**
 * Moves the units, also dissolved ones, and the applicants of each province that is left without an alliance to the
 * successor's province.
 */
async function moveUnits(
  { registry }: MergerDeps,
  successor: Organisation,
  predecessors: readonly Organisation[],
  today: LocalDate,
): Promise<void> {
  for (const province of new Set(predecessors.map((predecessor) => predecessor.province))) {
    if (await registry.findAllianceByProvince(province, today)) continue;

    const applicants = (await registry.listOpenJoinRequests()).filter((unit) => unit.province === province);
    const listed = await registry.listOrganisations(province, today, { includesEnded: true });
    // A merged alliance keeps its province, by which its former name is found.
    const units = [...listed.filter(({ kind }) => kind !== "provincial-alliance"), ...applicants];
    await registry.saveMergerEffects(units.map((unit) => ({ ...unit, province: successor.province })));
  }
}

/** Moves the alliances' own drafts and closed nominations. The sweep's main scan moves the open ones. */
async function moveInactiveNominations(
  deps: MergerDeps,
  successor: Organisation,
  predecessors: readonly Organisation[],
  isOutOfTime: () => boolean,
): Promise<{ readonly isFinished: boolean }> {
  const successors = new Map(predecessors.map(({ id }) => [id, successor]));
  const move = (before: Nomination) =>
    saveEdit(deps, { before, after: nominationAfterMergers(before, successors), events: [] });

  for (const { id } of predecessors) {
    const owned = await deps.nominations.listAllByOwner(id);
    const inactive = owned.filter(({ state }) => state === "draft" || state === "closed");

    for (const [index, batch] of splitIntoBatches(inactive, nominationsPerStep).entries()) {
      if (index > 0 && isOutOfTime()) return { isFinished: false };
      await mapInBatches(batch, move);
    }
  }
  return { isFinished: true };
}

/** Dossiers of a season may still be in progress two years later. Older seasons stay as history. */
async function moveSeasons(
  { registry, clock }: MergerDeps,
  predecessor: Organisation,
  successor: Organisation,
): Promise<void> {
  const firstYear = Number(toLocalDate(clock.now()).slice(0, 4)) - 2;
  const seasons = await registry.listSeasons(predecessor.id);
  for (const season of seasons.filter(({ year }) => year >= firstYear)) {
    const facts = {
      name: season.name,
      season: season.id,
      ownedBy: successor.id,
      reason: mergerReason(predecessor, successor),
    };
    const precondition = assertUnchanged(season, () => registry.findSeason(season.id));
    await registry.saveEdit(
      { seasons: [{ ...season, allianceId: successor.id }] },
      { kind: "corrected", actor: { kind: "system" }, facts, precondition },
    );
  }
}

const isVotingSeat = ({ role, organisationId }: PersonRole, openVotes: readonly Session[]): boolean =>
  openVotes.some(({ electorate }) =>
    electorate.some((voter) => voter.role === role && voter.organisationId === organisationId),
  );

async function moveSeat(
  deps: MergerDeps,
  moved: MovedSeat,
  successor: Organisation,
  merged: readonly Organisation[],
): Promise<void> {
  const { registry, mailer, clock } = deps;
  const { from, to } = moved;
  const [holder, next] = [await registry.findPerson(from.personId), await registry.findPerson(to.personId)];
  const predecessor = merged.find(({ id }) => id === from.organisationId);
  if (!holder || !next || !predecessor) return;

  // First, because an interrupted sweep comes back only to a seat that has not moved.
  const mergedIds = merged.map(({ id }) => id);
  if (holder.id === next.id) await resendLinksOfSeat(deps, holder, from, successor.id, mergedIds);

  const mail = seatMergedMail({ ...moved, holder, next, before: predecessor, heir: successor });
  const facts = {
    role: from.role,
    organisation: from.organisationId,
    from: holder.id,
    fromName: holder.name,
    to: next.id,
    toName: next.name,
    email: next.email,
    reason: mergerReason(predecessor, successor),
  };
  const ended = { ...from, until: dayBefore(toLocalDate(clock.now())) };

  try {
    await registry.handOverSeat(ended, to, next, {
      actor: { kind: "system" },
      facts,
      mails: [mail],
      precondition: () => assertUncorrected(deps, next),
    });
  } catch (error) {
    // The seat was handed over concurrently. The next sweep moves its new holder.
    if (error instanceof IllegalMove) return;
    throw error;
  }
  await mailer.sendQueued(mail);
}

export const mergerReason = (predecessor: Organisation, successor: Organisation): string =>
  `Sáp nhập: ${predecessor.name} → ${successor.name}`;

/** Transfers an open nomination to the successor alliance. The new holder is notified through the daily digest. */
export async function transferNomination(
  deps: MergerDeps,
  successors: SuccessorMap,
  nomination: Nomination,
): Promise<Nomination> {
  const { nominations, registry, mailer, clock } = deps;
  const { holder, allianceId, ownerId, id, visit } = nomination;
  if (!holder) return nomination;
  const isAffected = [holder.organisationId, allianceId, ownerId].some((one) => successors.has(one));
  if (!isAffected) return nomination;

  const at = clock.now();
  const after = nominationAfterMergers(nomination, successors);
  const next = seatAfterMergers(holder, successors);
  const stage = await nominations.findStage(id, visit);
  const keepsHolder =
    next.organisationId === holder.organisationId ||
    // A seat still held at the old alliance belongs to a voter in an unfinished vote.
    (await registry.listSeatHolders(holder, toLocalDate(at))).length > 0;
  if (keepsHolder || !stage || stage.answer) {
    const moved = keepsHolder ? after : { ...after, holder: next };
    return JSON.stringify(moved) === JSON.stringify(nomination)
      ? nomination
      : saveEdit(deps, { before: nomination, after: moved, events: [] });
  }

  const predecessor = await registry.findOrganisation(holder.organisationId);
  const successor = successors.get(holder.organisationId);
  const reason = predecessor && successor ? mergerReason(predecessor, successor) : "";
  const reassignment = applyReassignment(after, stage, next, {
    actor: { kind: "system" },
    at,
    reason,
  });

  const occasion = `m${toLocalDate(at).replaceAll("-", "")}`;
  const mails = await buildNoReviewerAlerts(deps, reassignment.after, reassignment.stage, occasion);
  const saved = await saveEdit(deps, {
    before: nomination,
    after: reassignment.after,
    events: [reassignment.event],
    stage: reassignment.stage,
    mails,
  });
  await mailer.sendQueued(...mails);
  return saved;
}
