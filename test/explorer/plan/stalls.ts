import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import { isStalled } from "../moves/remedies.ts";
import type { Move } from "../moves/step.ts";
import { currentRoles } from "../world/directory.ts";
import type { World } from "../world/world.ts";
import { visit } from "./scenes.ts";

/** Once the tasks bring no progress, the desk and an administrator open each stalled dossier. */
export function* remedyStalls(world: World): Generator<Move> {
  const present = currentRoles(world).filter(({ personId }) => personId !== world.setbacks.gone?.id);
  const people = ["administrator", "desk"].flatMap((wanted) => present.find(({ role }) => role === wanted) ?? []);
  // One remedy helps all that wait for the same seat for the same reason.
  const causes = Map.groupBy(
    world.records.all("stall").flatMap(({ stall }) => (stall && isStalled({ world }, stall.nominationId) ? stall : [])),
    ({ kind, nominationId }) => JSON.stringify([kind, world.records.find("nomination", nominationId)?.holder]),
  );
  for (const [first] of causes.values())
    for (const { personId } of people) yield { move: "remedy", who: personId, nomination: first!.nominationId };
}

/** If no alliance could be added, a dossier's trace advises asking the cluster's leader for a meeting. */
export function* meetInSmallClusters(world: World): Generator<Move> {
  const { records } = world;
  const stalled = records
    .all("stall")
    .flatMap(({ stall }) => (stall?.kind === "recusals" || stall?.kind === "voters" ? stall.nominationId : []))
    .filter((id) => isStalled({ world }, id))
    .map((id) => records.find("nomination", id)!);

  const byForm = Map.groupBy(stalled, ({ seasonId, clusterId }) => `season=${seasonId}&cluster=${clusterId}`);
  for (const [query, [first]] of byForm) {
    const holder = first!.holder;
    if (holder?.role !== "cluster-voter") continue;
    yield visit(`cluster-voter@${holder.organisationId}`, `/meetings/new?${query}`);
  }
}

/** After the initial setup, a sole administrator can fill no deciding role. The refusal sends her to the operator. */
export function* askOperator(world: World): Generator<Move> {
  const deciding: readonly string[] = seatRules.deciding;
  const deciders = currentRoles(world).filter(({ role }) => deciding.includes(role));
  const isAlone = new Set(deciders.map(({ personId }) => personId)).size === 1;
  const hasVacancy = world.records
    .all("stall")
    .some(({ stall }) => stall?.kind === "vacant" && isStalled({ world }, stall.nominationId));
  if (isAlone && hasVacancy) yield { move: "load-administrator" };
}
