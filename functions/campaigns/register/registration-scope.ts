import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** The selected campaign year and the alliances whose units the viewer may see. */
type RegistrationScope = {
  readonly years: readonly CampaignYear[];
  /** Undefined if registration has never been opened for any campaign. */
  readonly year: CampaignYear | undefined;
  /** The selected alliance; undefined means all visible alliances. */
  readonly alliance: Organisation | undefined;
  /** The viewer's own alliances and their predecessors, or `all` for the desk. */
  readonly alliances: readonly Organisation[] | "all";
};

/** No unit could pledge through an alliance that had ended when the registration opened. */
export const hasEndedBefore = ({ until }: Organisation, { openedAt }: CampaignYear): boolean =>
  until !== undefined && until < toLocalDate(openedAt);

/**
 * Resolves the campaign year and alliance that a query string selects in the list of registrations. The desk may see
 * all alliances, a reviewer only their own.
 */
export async function resolveRegistrationScope(
  { registry }: Pick<Deps, "registry">,
  viewer: Viewer,
  query: URLSearchParams,
): Promise<RegistrationScope> {
  const isDesk = findDeskSeat(viewer) !== undefined;
  const reviewerSeats = viewer.seats.filter(({ role }) => role === "reviewer");
  if (!isDesk && reviewerSeats.length === 0)
    throw new Forbidden("Only the desk and reviewers may list campaign registrations");

  const requestedId = query.get("alliance");
  const allianceIds = isDesk ? [requestedId ?? []].flat() : reviewerSeats.map(({ organisationId }) => organisationId);
  const [years, organisations] = await Promise.all([
    registry.listCampaignYears(),
    registry.findOrganisations(allianceIds),
  ]);

  const year = query.has("year") ? years.find(({ id }) => id === query.get("year")) : years[0];
  if (query.has("year") && !year) throw new NotFound("Campaign year was not found");

  const predecessorIds = isDesk ? [] : organisations.flatMap(({ predecessors }) => predecessors);
  const predecessors = predecessorIds.length > 0 ? await registry.findOrganisations(predecessorIds) : [];
  const alliances = [
    ...organisations,
    ...predecessors.filter((one) => one.id === requestedId || !year || !hasEndedBefore(one, year)),
  ];

  const defaultAlliance = alliances.length === 1 && !isDesk ? alliances[0] : undefined;
  const alliance = requestedId === null ? defaultAlliance : alliances.find(({ id }) => id === requestedId);
  if (requestedId !== null && !alliance) throw new NotFound("Alliance was not found or is not visible to the viewer");
  return { years, year, alliance, alliances: isDesk ? "all" : alliances };
}
