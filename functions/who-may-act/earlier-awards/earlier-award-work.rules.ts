import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { earlierAwardWorkingDays } from "#schemas/catalogue/reminder-policy.ts";
import { getConfirmingProvince } from "#schemas/earlier-awards/confirming-province.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Instant } from "#schemas/primitives.ts";
import { nationalProvince } from "#schemas/registry/register-row.ts";
import { routes } from "#schemas/routes/routes.ts";
import { deadlineFacts } from "#schemas/rules/deadline.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { administratorSeat, deskSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";
import { findConfirmerSeat, toEntryCase } from "./confirmer.rules.ts";

export function earlierAwardWork(
  { entry, unit, allianceId }: WorkRecords["earlierAward"],
  now: Instant,
): Obligation<"earlierAward">[] {
  if (entry.state !== "waiting") return [];
  const since = (entry.sent ?? entry.entered).at;
  const due = dueAfterWorkingDays(since, earlierAwardWorkingDays);
  const province = { role: "reviewer", organisationId: allianceId ?? nationalAllianceId } as const;
  const isForDesk = getConfirmingProvince(unit, entry) === nationalProvince;
  const successors = isForDesk ? [administratorSeat] : [deskSeat, administratorSeat];
  return [
    {
      kind: "earlierAward",
      subject: { id: entry.id, name: nameWaitingWork(entry) },
      responsible: [isForDesk ? deskSeat : province],
      takesOver: successors.map((seat) => ({ seat })),
      mayAct: (viewer) => findConfirmerSeat(viewer, { unit, allianceId }, entry) !== undefined,
      decides: toEntryCase(entry, unit),
      since,
      deadline: deadlineFacts({ party: "award-confirmer", since, due }, now),
      href: routes.earlierAward(entry.id),
      listHref: routes.earlierAwards(),
      digest: "never",
    },
  ];
}

/** Names what waits for confirmation. One line stands for all that were recorded with it. */
export function nameWaitingWork({ source, listed, number, nominee }: EarlierAward): string {
  if (listed) return "Các tên trong sổ khen thưởng cũ";
  return source ? `Các tên trong Quyết định số ${number}` : nominee;
}
