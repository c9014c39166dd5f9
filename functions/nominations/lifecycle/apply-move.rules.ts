import { Forbidden, IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { Actor, EventContent, NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination, NominationEnding } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { hasEndedWithUnit } from "#schemas/rules/ended-unit.rules.ts";
import { findPressingOutlook } from "#schemas/rules/in-time.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { mayEndAlone } from "./chosen.rules.ts";
import { checkEdit, type Edited } from "./edit.rules.ts";
import { findPhase, type Move, moves, type Opening, type Submitting, toStageOutcome } from "./moves.rules.ts";

export type MoveInput = {
  readonly move: Move;
  readonly before: Nomination;
  /** `before` with the edits that belong in the same write, such as the appraiser's score. */
  readonly edited?: Edited | undefined;
  /** The current stage. The workflow's own moves leave it out, which saves each step a read. */
  readonly stage?: StageRecord | undefined;
  readonly actor: Actor;
  readonly at: Instant;
};

/** The records that a move writes. */
type Effect<Event> = {
  readonly after: Nomination;
  readonly events: readonly Event[];
  readonly stage?: StageRecord;
  readonly dossier?: DossierVersion;
};

/** Checks a move against the table and the two-person guard, and returns the records that it writes. */
export function applyMove(input: MoveInput): Effect<NewEvent> {
  const { move, before, edited = before, stage, actor, at } = input;
  checkMove(input);
  const edit = { before, after: edited };
  checkEdit(edit);

  const effect = buildEffect({ ...withoutProposedScore(edit.after), updatedAt: at }, input);
  const answer = toStageOutcome(move);
  return {
    ...effect,
    events: effect.events.map((event) => ({ ...event, at, actor })),
    ...(stage && answer && { stage: { ...stage, answer, answeredAt: at, answeredBy: actor } }),
  };
}

function checkMove(input: MoveInput): void {
  const { move, before, stage } = input;
  if (stage && isOutdated(stage, before)) {
    throw new StaleWrite(`Nomination ${before.id} has moved past stage ${stage.visit}`);
  }

  const phase = findPhase(before, stage);
  if (!moves[move.name].from.includes(phase)) {
    throw new IllegalMove(`Nomination ${before.id} is ${phase}, and cannot ${move.name}`);
  }

  if (lacksSecondPerson(input)) throw new Forbidden(`One person may not end nomination ${before.id}`);
}

/** The two records are not read atomically, so a stage can look open although its nomination has moved on. */
function isOutdated(stage: StageRecord, { state, visit }: Nomination): boolean {
  return !stage.answer && (state === "closed" || visit !== stage.visit);
}

function lacksSecondPerson({ move, before, stage, actor }: MoveInput): boolean {
  if (!moves[move.name].isGuarded || !stage || actor.kind !== "person") return false;

  const hasAuthority = "authority" in move && move.authority !== undefined;
  return !hasAuthority && !mayEndAlone(before, actor.role, actor.personId);
}

function buildEffect(nomination: Nomination, { move, stage, at }: MoveInput): Effect<EventContent> {
  switch (move.name) {
    case "submit":
    case "resubmit":
      return submit(nomination, move, at);
    case "advance":
    case "reject":
    case "pass-over":
      return { after: nomination, events: [move.event] };
    case "return":
      return { after: { ...nomination, returnReasons: [...move.reasons] }, events: [move.event] };
    case "lapse":
      return lapse(nomination, move.reason);
    case "withdraw":
      return withdraw(nomination, stage, move.reason, at);
    case "refuse":
      return refuse(withoutWait(nomination), move.reason, at);
    case "open-stage":
    case "open-revision":
      return openStage(withoutWait(nomination), move, at);
    case "close":
      return close(nomination, move.ending, move.reason, at);
  }
}

function submit(
  nomination: Nomination,
  { name, dossier, route, reply }: Submitting,
  at: Instant,
): Effect<EventContent> {
  const { number, hash } = dossier;
  const after: Nomination = {
    ...nomination,
    state: "in-stage",
    route,
    since: at,
    dossierVersion: number,
    dossierHash: hash,
  };
  const facts = { version: String(number), hash, stage: getStageName(after) };
  if (name === "submit") return { after, dossier, events: [{ kind: "submitted", facts }] };

  return {
    after: { ...after, resubmittedTo: facts.stage },
    dossier,
    events: [{ kind: "resubmitted", facts: { ...facts, ...(reply && { reply }) } }],
  };
}

/**
 * Unlike the other endings, a withdrawal keeps `wait` and gives its `closed` event no reason. Both are hashed, so they
 * must stay that way.
 */
function withdraw(
  nomination: Nomination,
  stage: StageRecord | undefined,
  reason: string | undefined,
  at: Instant,
): Effect<EventContent> {
  const facts = { ...(stage && { stage: stage.stage }), ...(reason !== undefined && { reason }) };
  return {
    after: markClosed(nomination, "withdrawn", reason, at),
    events: [{ kind: "withdrawn", facts }, closedEvent("withdrawn", "")],
  };
}

/** The workflow's outcome has no reason, so the nomination keeps it until it is closed. */
function lapse(nomination: Nomination, reason: string | undefined): Effect<EventContent> {
  return {
    after: reason === undefined ? nomination : { ...nomination, endingReason: reason },
    events: [{ kind: "lapsed", facts: { stage: getStageName(nomination), ...(reason !== undefined && { reason }) } }],
  };
}

function refuse(nomination: Nomination, reason: string, at: Instant): Effect<EventContent> {
  const { refusal } = nomination;
  const facts = { stage: getStageName(nomination), reason, ...(refusal && { proposal: refusal.proposalId }) };
  return {
    after: markClosed(nomination, "rejected", reason, at),
    events: [{ kind: "rejected", facts }, closedEvent("rejected", reason)],
  };
}

function openStage(
  nomination: Nomination,
  { name, current, stage: planned, wait, season }: Opening,
  at: Instant,
): Effect<EventContent> {
  const { visit, holder, due } = planned;
  const after = { ...nomination, current, visit, holder, due, since: at, ...(wait && { wait }) };
  const stage = { ...planned, nominationId: nomination.id, openedAt: at, escalations: 0, version: 0 };

  if (name === "open-revision") {
    const returned = { ...after, state: "returned" } as const;
    const council = findPressingOutlook({ nomination: returned, season }, at);
    const notice = {
      noticeDue: due,
      ...(council && { noticeCouncil: { meets: council.meets, lastDay: council.lastDay } }),
    };
    return { after: returned, stage: { ...stage, ...notice }, events: [] };
  }

  const facts = { stage: planned.stage, organisation: holder.organisationId, due };
  return {
    after: { ...after, state: "in-stage", returnReasons: [] },
    stage,
    events: [{ kind: "stage-opened", facts }],
  };
}

/** Only the wait shows that no place was left, so a lapse keeps that fact before the wait is cleared. */
function close(nomination: Nomination, ending: NominationEnding, reason: string, at: Instant): Effect<EventContent> {
  const closed = markClosed(withoutWait(nomination), ending, reason, at);
  const hadNoPlace = lacksPlace(nomination) || nomination.wait?.voteObstacle === "places";
  return {
    after:
      ending === "lapsed" && hadNoPlace && !hasEndedWithUnit(closed) ? { ...closed, lapsedWithoutPlace: true } : closed,
    events: [closedEvent(ending, reason)],
  };
}

/** A score's correction waits only while the dossier waits for its vote. */
function withoutProposedScore({ proposedScore: _proposedScore, ...nomination }: Nomination): Nomination {
  return nomination;
}

function withoutWait({ wait: _wait, ...nomination }: Nomination): Nomination {
  return nomination;
}

function markClosed(
  { holder: _holder, due: _due, ...nomination }: Nomination,
  ending: NominationEnding,
  reason: string | undefined,
  at: Instant,
): Nomination {
  return { ...nomination, state: "closed", ending, ...(reason && { endingReason: reason }), since: at };
}

function closedEvent(ending: NominationEnding, reason: string): EventContent {
  return { kind: "closed", facts: { ending, reason } };
}

function getStageName({ id, route, current }: Nomination): StageName {
  const name = route[current]?.name;
  if (!name) throw new NotFound(`The route of nomination ${id} has no step ${current}`);
  return name;
}
