import { discardedListReason } from "#functions/nominations/people-list/people-list.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { canReadNomination, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { toTask } from "#functions/who-may-act/asked/task.rules.ts";
import { listWork } from "#functions/work/kinds.rules.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { currentRoles, describePerson, seatHolders } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

/** Only today's seats count, so a person who has left is exempt. */
function listViewers(world: World): Viewer[] {
  const seats = Map.groupBy(currentRoles(world), ({ personId }) => personId);
  return seatHolders(world).map((person) => ({ person, seats: seats.get(person.id) ?? [] }));
}

function readDossiers({ records }: World): Map<string, DossierRecord> {
  const stages = new Map(records.all("stage").map((stage) => [`${stage.nominationId} ${stage.visit}`, stage]));
  return new Map(
    records.all("nomination").map((nomination) => [
      nomination.id,
      {
        nomination,
        stage: stages.get(`${nomination.id} ${nomination.visit}`),
        season: records.find("season", nomination.seasonId),
        owner: records.find("organisation", nomination.ownerId),
      },
    ]),
  );
}

/** The step's person, and the actors of the dossier's new events, because an emailed link has no signed-in person. */
const listActorIds = (changes: readonly Change[], id: string, actorId: string | undefined) => [
  actorId,
  ...changes.flatMap(({ kind, after }) =>
    kind === "event" && after.nominationId === id && after.actor.kind === "person" ? [after.actor.personId] : [],
  ),
];

const listNewMails = (changes: readonly Change[]): MailRecord[] =>
  changes.flatMap(({ kind, before, after }) => (kind === "mail" && !before ? [after] : []));

/** Whether a dossier's task may end without a notice. A withdrawn dossier has not moved on, but a duplicate has. */
function endsSilently(before: DossierRecord, { nomination, stage }: DossierRecord, changes: readonly Change[]) {
  const { state, visit, due } = before.nomination;
  const isDuplicate = state !== "draft" && ![undefined, discardedListReason].includes(nomination.endingReason);
  if (nomination.ending === "withdrawn" && !isDuplicate) return false;
  const hasMovedOn = nomination.state !== state || nomination.visit !== visit || stage?.answer !== undefined;
  const isMerged =
    nomination.allianceId !== before.nomination.allianceId ||
    changes.some(
      ({ kind, after }) =>
        kind === "event" && after.nominationId === nomination.id && after.facts.reason?.startsWith("Sáp nhập:"),
    );
  // The reviewers share a returned paper dossier from its first reminder, which a day off can postpone.
  const isPostponed = state === "returned" && nomination.due !== due;
  // It has been handed in, and only waits for the check of a file.
  const isHandedIn = isWaiting(nomination.press);
  return hasMovedOn || isHandedIn || isBlocked(nomination) || isMerged || isPostponed;
}

/** Returns a check that a person is emailed when another's act takes away their draft, returned dossier or review. */
export function watchLostTasks(world: World) {
  let known = new Map<string, DossierRecord>();
  return (changes: readonly Change[], actorId: string | undefined): void => {
    if (!changes.some(({ kind }) => ["nomination", "organisation", "season", "stage"].includes(kind))) return;
    const earlier = known;
    known = readDossiers(world);
    // Both states are judged at one time, so that a task which merely expires is no loss.
    const now = new Date(world.host.clock.now()).toISOString();
    const viewers = listViewers(world);
    const findTask = (dossier: DossierRecord, viewer: Viewer) =>
      listWork("dossier", dossier, now).flatMap((work) => toTask(work, viewer, now) ?? [])[0];
    for (const [id, after] of known) {
      const before = earlier.get(id);
      const isSame = (["nomination", "stage", "season", "owner"] as const).every((key) => before?.[key] === after[key]);
      if (!before || isSame || endsSilently(before, after, changes)) continue;
      const exemptIds = [...listActorIds(changes, id, actorId), ...(after.stage?.recused ?? [])];
      const { listId } = after.nomination;
      // A people list has one notice, which an earlier step may have caused.
      const mails = [
        ...listNewMails(changes).filter((mail) => mail.about.includes(id) || mail.id.includes(id)),
        ...world.records
          .all("mail")
          .filter((mail) => listId && mail.id.includes(listId) && ["notice", "withdrawn"].includes(mail.kind)),
      ];
      for (const viewer of viewers.filter(({ person }) => !exemptIds.includes(person.id))) {
        const { kind = "" } = findTask(before, viewer) ?? {};
        if (!["draft", "review", "revision", "revisionWithoutPlace"].includes(kind) || findTask(after, viewer))
          continue;
        if (mails.some(({ personId }) => personId === viewer.person.id)) continue;
        const person = describePerson(world, viewer.person);
        world.fail("the affected are told", kind, `${person} lost the ${kind} of ${id}, and got no email about it`);
      }
    }
  };
}

/** A province's notice of a decision names the decision in its id, and no dossier. */
const announces = ({ id, kind, about, state }: MailRecord, nomination: Nomination): boolean =>
  state !== "dropped" &&
  (kind === "province-awarded"
    ? id.startsWith(`${kind}-${nomination.decisionId}-`) && id.endsWith(`-${nomination.allianceId}`)
    : ["decided", "grantor-answered"].includes(kind) && about.includes(nomination.id));

/** A successor is told in place of somebody who has left the seat, even if another seat lets her read the dossier. */
const keepsSeat = (viewer: Viewer, { kind }: MailRecord, { allianceId, ownerId, writing }: Nomination): boolean =>
  kind === "province-awarded"
    ? findViewerSeat(viewer, ["reviewer"], allianceId) !== undefined
    : findViewerSeat(viewer, ["officer"], ownerId) !== undefined || writing?.personId === viewer.person.id;

/** Checks that everyone who was emailed an award gets an email when it stops standing. */
export function checkLostAwards(world: World, changes: readonly Change[], actorId: string | undefined): void {
  for (const { kind, before, after } of changes) {
    if (kind !== "nomination" || !before || awardStanding(before).state !== "held") continue;
    const { state } = awardStanding(after);
    if (state === "held") continue;
    const { withdrawn, answered } = world.records.find("earlierAward", after.voidedGrantId) ?? {};
    const exemptIds = [...listActorIds(changes, after.id, actorId), (withdrawn ?? answered)?.by.id];
    const announcements = world.records.all("mail").filter((mail) => announces(mail, after));
    const told = listNewMails(changes).filter((mail) => mail.kind === "award-lost" || mail.kind === "amended");
    for (const viewer of listViewers(world)) {
      const isHers = ({ personId }: MailRecord) => personId === viewer.person.id;
      if (exemptIds.includes(viewer.person.id) || !canReadNomination(viewer, after)) continue;
      if (!announcements.some((mail) => isHers(mail) && keepsSeat(viewer, mail, after)) || told.some(isHers)) continue;
      const person = describePerson(world, viewer.person);
      world.fail(
        "the affected are told",
        state,
        `${person} was emailed the award of ${after.id}, but not that it is ${state}`,
      );
    }
  }
}

/** Checks that a returned dossier's officers hear when its place goes or comes back, and that nobody chases them between. */
export function checkPlaceNotices(world: World, changes: readonly Change[]): void {
  for (const { kind, before, after } of changes) {
    if (kind !== "nomination" || before?.state !== "returned" || after.state !== "returned") continue;
    if (lacksPlace(after) && after.wait?.remindedAt)
      world.fail("the affected are told", "chased", `${after.id} has no place, but its unit was reminded`);
    if (lacksPlace(before) === lacksPlace(after)) continue;

    const expected = lacksPlace(after) ? "no-place" : "place-added";
    const hasOfficer = listViewers(world).some((viewer) => findViewerSeat(viewer, ["officer"], after.ownerId));
    if (hasOfficer && !listNewMails(changes).some((mail) => mail.kind === expected && mail.about.includes(after.id)))
      world.fail("the affected are told", expected, `The officers of ${after.id} got no email of the kind ${expected}`);
  }
}
