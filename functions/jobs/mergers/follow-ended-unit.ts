import { returnedMail } from "#functions/nominations/dossier/nomination.mails.ts";
import { buildMailsForOfficers, buildMailsForRevisers } from "#functions/nominations/dossier/recipients.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { applyReassignment } from "#functions/nominations/stages/reassignment.rules.ts";
import type { PendingStage } from "#functions/nominations/stages/waiting.rules.ts";
import { withCouncilNote } from "#functions/nominations/turn/council-note.mails.ts";
import { loadPressingOutlook } from "#functions/nominations/turn/load-turns.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadSuccessors } from "#functions/registry/organisations/load-successors.ts";
import { awaitsCorrection, markUnitEnd, withUnitEnd } from "#functions/registry/organisations/mark-unit-end.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { endedUnitReason, hasLostDossiers, hasUnitEnded } from "#schemas/rules/ended-unit.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dossierPassedMail } from "./merged.mails.ts";
import { mergerReason } from "./transfer-merged.ts";

type EndedUnitDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

const actor = { kind: "system" } as const;

/**
 * A unit that has ended cannot correct a returned dossier, so its successor takes it, or else it ends. A dossier that
 * is being considered goes on, and its judges see that the unit has ended. Returns the nomination as stored.
 * Idempotent.
 */
export async function followEndedUnit(deps: EndedUnitDeps, nomination: Nomination): Promise<Nomination> {
  if (!awaitsCorrection(nomination)) return nomination;

  const now = deps.clock.now();
  const unit = await deps.registry.findOrganisation(nomination.ownerId);
  if (!unit) return nomination;
  if (!hasLostDossiers(unit, toLocalDate(now)))
    return markUnitEnd(deps, nomination, hasUnitEnded(unit, toLocalDate(now)));

  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  if (!stage || stage.answer) return nomination;

  const successor = (await loadSuccessors(deps, unit)).find((one) => !hasUnitEnded(one, toLocalDate(now)));
  if (successor) return passToSuccessor(deps, { nomination, stage }, unit, successor);
  // Like any lapse, it waits for the end of a hold. The mark keeps that hold's last email from naming a deadline.
  if (isBlocked(nomination)) return markUnitEnd(deps, nomination, true);

  const move = { name: "lapse", reason: endedUnitReason } as const;
  return (await saveMove(deps, { move, before: nomination, stage, actor, at: now })).nomination;
}

/** The nominee stays as submitted. */
async function passToSuccessor(
  deps: EndedUnitDeps,
  { nomination: before, stage }: PendingStage,
  unit: Organisation,
  successor: Organisation,
): Promise<Nomination> {
  const seat = { role: "officer", organisationId: successor.id } as const;
  const by = { actor, at: deps.clock.now(), reason: mergerReason(unit, successor) };
  const passed = { ...withUnitEnd(before, false), ownerId: successor.id };
  const { after, event, stage: moved } = applyReassignment(passed, stage, seat, by);

  const council = await loadPressingOutlook(deps, after);
  const [requests, notices] = await Promise.all([
    buildMailsForRevisers(deps, after, (context) =>
      withCouncilNote(council, (note) => returnedMail({ ...context, unit: successor, note }, before.visit, by.reason)),
    ),
    buildMailsForOfficers(deps, before, (context) => dossierPassedMail(context, successor)),
  ]);
  const askedIds = requests.map(({ to }) => to.personId);
  const mails = [...requests, ...notices.filter(({ to }) => !askedIds.includes(to.personId))];

  const saved = await saveEdit(deps, { before, after, events: [event], stage: moved, mails });
  await deps.mailer.sendQueued(...mails);
  return saved;
}
