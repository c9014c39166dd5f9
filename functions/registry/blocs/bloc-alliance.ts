import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { Cluster, type Organisation, type PersonRole } from "#schemas/registry/registry.ts";
import { assertUnchanged } from "../assert-unchanged.ts";
import type { BlocYear } from "./bloc.rules.ts";

/** Loads the alliance that the viewer reviews for: the one in `?alliance=`, or else the first. */
export async function findReviewedAlliance(
  { registry }: Pick<Deps, "registry">,
  viewer: Viewer,
  query: URLSearchParams,
): Promise<{ readonly alliance: Organisation; readonly seat: PersonRole } | undefined> {
  const seat = findViewerSeat(viewer, ["reviewer"], query.get("alliance") ?? undefined);
  const alliance = seat && (await registry.findOrganisation(seat.organisationId));
  return alliance && { alliance, seat };
}

/** Saves blocs, unless the year's blocs have changed since they were read. */
export function saveBlocs(
  { registry }: Pick<Deps, "registry">,
  seat: PersonRole,
  before: Pick<BlocYear, "allianceId" | "blocs" | "year">,
  clusters: Cluster[],
): Promise<void> {
  const { allianceId, year, blocs } = before;
  const [only] = clusters.length === 1 ? clusters : [];
  return registry.saveEdit(
    { clusters },
    {
      kind: clusters.some(({ id }) => blocs.some((bloc) => bloc.id === id)) ? "corrected" : "added",
      actor: actorFromSeat(seat),
      facts: {
        name: `${clusters.map(({ name }) => name).join("; ")}, ${year}`,
        organisation: allianceId,
        ownedBy: allianceId,
        ...(only && { members: only.dissolved ? "" : only.members.join(" "), leader: only.leader }),
      },
      precondition: assertUnchanged(blocs, () => registry.listClusters(year, allianceId)),
    },
  );
}

export function parseBlocYear(text: string | undefined): number {
  const year = Cluster.shape.year.safeParse(Number(text));
  if (!year.success) throw new NotFound("The year of a bloc must be between 2000 and 2100");
  return year.data;
}
