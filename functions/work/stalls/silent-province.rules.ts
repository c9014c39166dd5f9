import { aboutNomination, currentStageName } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { hasNoReminderLeft, nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { administratorSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";

/** Returns the missed deadline of a provincial nomination whose reviewer has had the last reminder. */
export function findProvinceSilence(nomination: ListedNomination, now: Instant): Instant | undefined {
  if (!isProvincial(nomination) || nomination.holder?.role !== "reviewer") return undefined;
  const deadline = nominationDeadline(nomination, now);
  if (!deadline?.isOverdue) return undefined;
  // A deadline that was set late has fewer than the full number of reminders.
  const hasHadAll = hasNoReminderLeft(nomination, now) || deadline.reminders.every((at) => at <= now);
  return hasHadAll ? deadline.due : undefined;
}

/**
 * Nobody can take over from a province's reviewer in its own season. The alliance's other seats and the administrators
 * are told, so that they can phone.
 */
export function silentProvinceWork(dossier: DossierRecord, now: Instant): Obligation<"silentReviewer">[] {
  const { nomination, vote } = dossier;
  const stalledSince = findProvinceSilence(nomination, now);
  if (stalledSince === undefined || currentStageName(dossier) === undefined || vote?.session) return [];
  const { id, holder, allianceId } = nomination;
  const organisationId = holder?.organisationId ?? allianceId;
  const work = {
    ...aboutNomination(nomination),
    kind: "silentReviewer",
    seatToCall: holder,
    recusedIds: dossier.stage?.recused,
    stalledSince,
    // The digest reports it once, with the last reminder.
    since: nominationDeadline(nomination, now)?.reminders.findLast((at) => at <= now) ?? stalledSince,
  } as const;
  return [
    {
      ...work,
      responsible: [administratorSeat],
      href: routes.nomination(id),
      listHref: routes.desk(),
    },
    {
      ...work,
      responsible: [
        { role: "cluster-voter", organisationId },
        { role: "officer", organisationId },
      ],
      // These seats may not open the dossier.
      isNoticeOnly: true,
      mayAct: (viewer) => !findViewerSeat(viewer, ["reviewer"], organisationId),
    },
  ];
}
