import { duplicateWorkingDays } from "#schemas/catalogue/reminder-policy.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awaitsUnblocking, isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { deadlineFacts } from "#schemas/rules/deadline.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { administratorSeat, deskSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { aboutNomination } from "../dossier/dossier-work.rules.ts";

/** A freeze lasts as long as an inquiry outside the system, so it has no deadline and no reminders. */
export function freezeWork({ nomination }: DossierRecord): Obligation<"hold" | "violation">[] {
  const { id, frozen } = nomination;
  if (!frozen || !awaitsUnblocking(nomination)) return [];
  const work = {
    ...aboutNomination(nomination),
    decides: nomination,
    responsible: [deskSeat],
    takesOver: [{ seat: administratorSeat }],
    digest: "never",
  } as const;
  const ownRow = { group: { key: id, name: "" } };
  if (frozen.violationFoundAt !== undefined)
    return [
      { ...work, ...ownRow, kind: "violation", since: frozen.violationFoundAt, href: routes.deskNominationRefuse(id) },
    ];
  return [
    {
      ...work,
      kind: "hold",
      since: frozen.at,
      href: routes.deskNominationFreeze(id),
      // A national board lists no provincial dossier, so each of those keeps a row of its own.
      ...(isProvincial(nomination) ? ownRow : { listHref: `${routes.desk()}?frozen=yes` }),
      isOptional: true,
    },
  ];
}

/** Once its decision is approved, a duplicate stops nothing and cannot be closed. */
export function duplicateWork({ nomination, decision }: DossierRecord, now: Instant): Obligation<"duplicate">[] {
  if (nomination.state !== "in-stage" || !isDuplicate(nomination) || !awaitsUnblocking(nomination)) return [];
  if (decision?.approval && !decision.cancelled) return [];
  const since = nomination.wait?.duplicateSince ?? nomination.since;
  return [
    {
      ...aboutNomination(nomination),
      kind: "duplicate",
      decides: nomination,
      responsible: [deskSeat],
      takesOver: [{ seat: administratorSeat }],
      since,
      deadline: deadlineFacts({ party: "desk", since, due: dueAfterWorkingDays(since, duplicateWorkingDays) }, now),
      href: routes.deskNominationDuplicate(nomination.id),
    },
  ];
}

/** A refusal never lapses, so once it is late or nobody can answer it, all who could propose it must follow it up. */
export function lateAwardRefusalWork(
  { nomination }: DossierRecord,
  now: Instant,
): Obligation<"lateRefusal" | "unanswerableRefusal">[] {
  const { id, allianceId, refusal, state } = nomination;
  if (!refusal || state === "closed") return [];
  const since = refusal.lacksApprover ? refusal.at : dueAfterWorkingDays(refusal.at, seatRules.workingDaysToAgree);
  if (since > now) return [];
  const reviewers = isProvincial(nomination) ? [{ role: "reviewer", organisationId: allianceId } as const] : [];
  return [
    {
      ...aboutNomination(nomination),
      kind: refusal.lacksApprover ? "unanswerableRefusal" : "lateRefusal",
      decides: nomination,
      // The sweep points to the first seat's work, and the desk reads the administrators' pointers too.
      responsible: [administratorSeat, deskSeat, ...reviewers],
      since,
      stalledSince: since,
      href: routes.deskNominationRefuse(id),
      group: { key: id, name: "" },
    },
  ];
}
