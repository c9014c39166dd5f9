import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import type { World } from "../../ports/deps.ts";

/** The year that somebody looks at, and whose units the viewer may see there. */
type Found = {
  readonly years: readonly CampaignYear[];
  /** Undefined while no campaign was ever opened for registration. */
  readonly year: CampaignYear | undefined;
  /** Those of one alliance; of all of them when it is left out. */
  readonly alliance: Organisation | undefined;
  /** The viewer's own alliances, and what merged into them; everything, for the desk. */
  readonly alliances: readonly Organisation[] | "all";
};

/** Reads from an address what somebody wants to know of who has registered: the desk all, a reviewer the own province's. */
export const findRegistered =
  ({ registry }: Pick<World, "registry">) =>
  async (viewer: Viewer, query: URLSearchParams): Promise<Found> => {
    const desk = deskSeat(viewer) !== undefined;
    const own = viewer.seats.filter(({ role }) => role === "reviewer");
    if (!desk && own.length === 0) throw new Forbidden("campaigns");
    const asked = query.get("alliance");
    const wanted = desk ? [asked ?? []].flat() : own.map(({ organisationId }) => organisationId);
    const [years, bodies] = await Promise.all([
      registry.campaignYears(),
      registry.organisations(wanted),
    ]);
    const year = query.has("year") ? years.find(({ id }) => id === query.get("year")) : years[0];
    if (query.has("year") && !year) throw new NotFound("campaign");
    const merged = desk ? [] : bodies.flatMap(({ predecessors }) => predecessors);
    const alliances = [
      ...bodies,
      ...(merged.length > 0 ? await registry.organisations(merged) : []),
    ];
    const alliance =
      asked === null
        ? alliances.length === 1 && !desk
          ? alliances[0]
          : undefined
        : alliances.find(({ id }) => id === asked);
    if (asked !== null && !alliance) throw new NotFound("alliance");
    return { years, year, alliance, alliances: desk ? "all" : alliances };
  };
