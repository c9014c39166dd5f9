import type { Instant } from "../../../schemas/primitives.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { deskSeat, type Obligation } from "../../../schemas/work/obligation.ts";
import type { WorkRecords } from "../../../schemas/work/work-records.ts";

/** Those who got the warning by email have it as a task until the vote closes. */
export function turnoutWork(
  { vote: { chair, since }, session }: WorkRecords["turnout"],
  now: Instant,
): Obligation<"turnout">[] {
  const { id, state, closesAt: due, title: name, openedBy } = session;
  if (state !== "open" || due <= now) return [];
  return [
    {
      kind: "turnout",
      subject: { id, name },
      responsible: [{ personId: openedBy }, ...(chair ? [chair] : []), deskSeat],
      since,
      deadline: { due },
      href: routes.session(id),
      group: { key: id, name },
      digest: "never",
    },
  ];
}
