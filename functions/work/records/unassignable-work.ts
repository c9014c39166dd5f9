import type { Deps } from "#functions/ports/deps.ts";
import { loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { findResponsibleSeat, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { administratorSeat, appointPath } from "#schemas/work/obligation.ts";

/** A review from which everybody is recused is a stall instead, because it can be reassigned. */
const confirmations: readonly Work["kind"][] = ["join", "blocMeeting"];

/** If nobody may give a confirmation or decide a case, returns the administrators' task to appoint someone who may. */
export async function findAppointmentWork(
  deps: Pick<Deps, "clock" | "registry">,
  work: Work,
): Promise<Work | undefined> {
  const { kind, subject, since, deadline, nomination } = work;
  const seat = findResponsibleSeat(work);
  if (!seat || !(work.decides ?? confirmations.includes(kind))) return undefined;
  const [{ responsible }, authors] = await Promise.all([
    loadAsked(deps, work),
    // A nomination's copies of a meeting's authors lack their later affiliations.
    deps.registry.findPeople(nomination?.blocMeeting?.authorIds ?? []),
  ]);
  if (responsible.some(({ person }) => authors.every((one) => areIndependent(one, person, since)))) return undefined;
  const href = appointPath(seat.organisationId, seat.role);
  return {
    kind: "secondPerson",
    subject,
    responsible: [administratorSeat],
    since,
    stalledSince: since,
    deadline,
    href,
    group: { key: href, name: subject.name },
  };
}
