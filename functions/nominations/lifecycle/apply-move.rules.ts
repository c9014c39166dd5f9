import { Forbidden, IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { Actor, EventContent, NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination, NominationEnding } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { mayEndAlone } from "./chosen.rules.ts";
import { checkEdit, type Edited } from "./edit.rules.ts";
import { findPhase, type Move, moves, type Opening, toStageOutcome } from "./moves.rules.ts";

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
  const effect = buildEffect({ ...edit.after, updatedAt: at }, input);
  const answer = toStageOutcome(move);
  return {
    ...effect,
    events: effect.events.map((event) => ({ ...event, at, actor })),
    ...(stage && answer && { stage: { ...stage, answer, answeredAt: at, answeredBy: actor } }),
  };
}

function checkMove({ move, before, stage, actor }: MoveInput): void {
  const { from, isGuarded } = moves[move.name];
  // The two records are not read atomically, so the stage may be the older one.
  if (stage && !stage.answer && (before.state === "closed" || before.visit !== stage.visit))
    throw new StaleWrite(`Nomination ${before.id} has moved past stage ${stage.visit}`);
  const phase = findPhase(before, stage);
  if (!from.includes(phase)) throw new IllegalMove(`Nomination ${before.id} is ${phase}, and cannot ${move.name}`);
  const hasAuthority = "authority" in move && move.authority !== undefined;
  if (
    isGuarded &&
    stage &&
    actor.kind === "person" &&
    !hasAuthority &&
    !mayEndAlone(before, actor.role, actor.personId)
  )
    throw new Forbidden(`One person may not end nomination ${before.id}`);
}

function buildEffect(nomination: Nomination, { move, stage, at }: MoveInput): Effect<EventContent> {
  const { wait: _wait, ...withoutWait } = nomination;
  switch (move.name) {
    case "submit":
    case "resubmit": {
      const { dossier, route, reply } = move;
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
      if (move.name === "submit") return { after, dossier, events: [{ kind: "submitted", facts }] };
      const event = { kind: "resubmitted", facts: { ...facts, ...(reply && { reply }) } } as const;
      return { after: { ...after, resubmittedTo: facts.stage }, dossier, events: [event] };
    }
    case "advance":
    case "reject":
    case "pass-over":
      return { after: nomination, events: [move.event] };
    case "return":
      return { after: { ...nomination, returnReasons: [...move.reasons] }, events: [move.event] };
    case "lapse":
      return { after: nomination, events: [{ kind: "lapsed", facts: { stage: getStageName(nomination) } }] };
    case "withdraw": {
      const { reason } = move;
      const facts = { ...(stage && { stage: stage.stage }), ...(reason !== undefined && { reason }) };
      // Unlike the other endings, it keeps `wait` and gives its `closed` event no reason. Both are hashed.
      const after = close(nomination, "withdrawn", reason, at);
      return { after, events: [{ kind: "withdrawn", facts }, closedEvent("withdrawn", "")] };
    }
    case "refuse": {
      const { reason } = move;
      const { refusal } = nomination;
      const facts = { stage: getStageName(nomination), reason, ...(refusal && { proposal: refusal.proposalId }) };
      const after = close(withoutWait, "rejected", reason, at);
      return { after, events: [{ kind: "rejected", facts }, closedEvent("rejected", reason)] };
    }
    case "open-stage":
    case "open-revision":
      return openStage(withoutWait, move, at);
    case "close":
      return {
        after: close(withoutWait, move.ending, move.reason, at),
        events: [closedEvent(move.ending, move.reason)],
      };
  }
}

function openStage(
  nomination: Nomination,
  { name, current, stage: planned }: Opening,
  at: Instant,
): Effect<EventContent> {
  const { visit, holder, due } = planned;
  const after = { ...nomination, current, visit, holder, due, since: at };
  const stage = { ...planned, nominationId: nomination.id, openedAt: at, escalations: 0, version: 0 };
  if (name === "open-revision")
    return { after: { ...after, state: "returned" }, stage: { ...stage, noticeDue: due }, events: [] };
  const facts = { stage: planned.stage, organisation: holder.organisationId, due };
  return {
    after: { ...after, state: "in-stage", returnReasons: [] },
    stage,
    events: [{ kind: "stage-opened", facts }],
  };
}

const close = (
  { holder: _holder, due: _due, ...nomination }: Nomination,
  ending: NominationEnding,
  reason: string | undefined,
  at: Instant,
): Nomination => ({ ...nomination, state: "closed", ending, ...(reason && { endingReason: reason }), since: at });

const closedEvent = (ending: NominationEnding, reason: string): EventContent => ({
  kind: "closed",
  facts: { ending, reason },
});

function getStageName({ id, route, current }: Nomination): StageName {
  const name = route[current]?.name;
  if (!name) throw new NotFound(`The route of nomination ${id} has no step ${current}`);
  return name;
}
