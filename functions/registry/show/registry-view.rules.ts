import type { LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation, Season } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";

/** The values of the `said` parameter: the action just completed. */
export const registryNotices = [
  "appointed",
  "cluster",
  "held",
  "corrected",
  "days",
  "ended",
  "phone",
  "province",
  "renamed",
  "withdrawn",
] as const;

/** A proposal awaiting a second approval. */
export type PendingProposal = {
  readonly proposal: Proposal;
  readonly fromName?: string | undefined;
};

/** The successor of a role just handed over, and how much pending work was forwarded. */
export type HandOverSummary = {
  readonly name: string;
  /** Number of pending items that the successor was emailed about; `left` counts the rest. */
  readonly asked: number;
  readonly left: number;
};

export type ClustersView = {
  readonly year: number;
  /** The years that can be selected. */
  readonly years: readonly number[];
  readonly clusters: readonly Cluster[];
  /** The previous year's clusters that have not been set up for this year. */
  readonly missingClusters: readonly Cluster[];
  readonly alliances: readonly Organisation[];
};

/** Reads the `year` parameter, ignoring an invalid one. */
export const readYear = (query: URLSearchParams): number | undefined =>
  /^20\d\d$/.test(query.get("year") ?? "") ? Number(query.get("year")) : undefined;

type ClusterRecords = Pick<ClustersView, "year" | "clusters" | "alliances"> & {
  readonly day: LocalDate;
  readonly previousClusters: readonly Cluster[];
  readonly seasons: readonly Season[];
};

export function buildClustersView(records: ClusterRecords): ClustersView {
  const { day, year, clusters, previousClusters, seasons, alliances } = records;
  const thisYear = Number(day.slice(0, 4));
  // Include next year: units register before it begins, and invitations go to its clusters.
  const years = new Set([thisYear + 1, thisYear, year, ...seasons.map((season) => season.year)]);
  return {
    year,
    years: [...years].toSorted((a, b) => b - a),
    clusters,
    missingClusters: previousClusters.filter(({ id }) => !clusters.some((one) => one.id === id)),
    alliances,
  };
}
