import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
import type { Obligation } from "#schemas/work/obligation.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";

export const listWarnedSeats = (vote: SilentVote): Seat[] => [...(vote.chair ? [vote.chair] : []), overseerSeat(vote)];

/**
 * A vote's chair and its overseers have the warning as a task until it closes. The council's chair can only call on the
 * members, since the desk manages that session.
 */
export function turnoutWork(
  { vote, session }: WorkRecords["turnout"],
  now: Instant,
): Obligation<"callMembers" | "turnout">[] {
  const { id, state, closesAt: due, title: name } = session;
  if (state !== "open" || due <= now) return [];
  const request = {
    subject: { id, name },
    responsible: listWarnedSeats(vote),
    since: vote.since,
    deadline: { due },
    href: routes.session(id),
    group: { key: id, name },
    digest: "never",
  } as const;
  if (session.body !== "council") return [{ ...request, kind: "turnout" }];
  const isDesk = (viewer: Viewer) => findDeskSeat(viewer) !== undefined;
  return [
    { ...request, kind: "turnout", mayAct: isDesk },
    { ...request, kind: "callMembers", mayAct: (viewer) => !isDesk(viewer) },
  ];
}
