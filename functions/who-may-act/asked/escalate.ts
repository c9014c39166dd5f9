import type { Deps } from "#functions/ports/deps.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { type Escalation, maxEscalationsPerType } from "#schemas/work/escalation.ts";
import { loadAsked } from "./load-asked.ts";
import type { Work } from "./task.rules.ts";

type AskedDeps = Pick<Deps, "clock" | "registry">;
export type EscalateDeps = AskedDeps & Pick<Deps, "stalls">;
type RecordPointer = Pick<Escalation, "id" | "type" | "unitId">;

/**
 * Puts new work on the home page of the desk or the administrators, if nobody before them in line may do it. Otherwise
 * they would find it only after the next sweep, which also finishes what this misses. Idempotent.
 */
export async function escalateIfSkipped(deps: EscalateDeps, pointer: RecordPointer, work: Work): Promise<void> {
  const to = await findLastAskedRole(deps, work);
  if (to) await escalate(deps, pointer, work, to);
}

/** Puts work on a role's home page at once, although no list of that page may hold its record. Idempotent. */
export async function escalate(deps: EscalateDeps, pointer: RecordPointer, work: Work, to: RoleName): Promise<void> {
  const added = { ...pointer, kind: work.kind, to, isListed: false, seenAt: deps.clock.now() };
  const isOther = ({ id, kind }: Escalation) => id !== added.id || kind !== added.kind;
  // It goes last, so that it cannot push older work off a page.
  await deps.stalls.updateEscalations((stored) => selectFirstEscalations([...stored.filter(isOther), added]));
}

/** Undefined while only those responsible are asked. */
export async function findLastAskedRole(deps: AskedDeps, work: Work): Promise<RoleName | undefined> {
  if (work.isStage || !work.takesOver) return work.deadline?.passedOn?.to;
  const { responsible, successors } = await loadAsked(deps, work);
  const role = (successors[0] ?? responsible[0])?.role?.role;
  return work.takesOver.some(({ seat }) => seat.role === role) ? role : undefined;
}

/** The list is one row, so it keeps only the first escalations of each kind and audience. */
export function selectFirstEscalations(escalations: readonly Escalation[]): Escalation[] {
  const lists = Map.groupBy(escalations, (one) => `${one.type} ${one.kind} ${one.to} ${one.isListed}`);
  return [...lists.values()].flatMap((list) => list.slice(0, maxEscalationsPerType + 1));
}
