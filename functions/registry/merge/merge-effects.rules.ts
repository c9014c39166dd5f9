import type { Instant } from "#schemas/primitives.ts";
import type { Cluster, PersonRole } from "#schemas/registry/registry.ts";

/** Preview of a merger of alliances: what moves to the successor, and which open sessions must finish first. */
export type MergeEffects = {
  readonly cooperatives: number;
  readonly nominations: number;
  /** Each seat at the merging alliances, with its holder before and after the merger. */
  readonly seats: readonly {
    readonly role: PersonRole["role"];
    readonly organisation: string;
    readonly holder: string;
    readonly next: string;
    readonly holderContinues: boolean;
  }[];
  readonly clusters: readonly (Pick<Cluster, "name" | "year"> & {
    readonly members: readonly string[];
    readonly leads: boolean;
    /** Too few members remain for a secret ballot. */
    readonly isTooSmall: boolean;
  })[];
  /** The years whose registration is still open on the merger's day, with the alliances that signed. */
  readonly pledges: readonly { readonly year: number; readonly signedBy: readonly string[] }[];
  readonly sessions: readonly { readonly title: string; readonly closesAt: Instant }[];
};

/** The successor would then belong to both. */
export const hasTwoClustersInOneYear = (clusters: MergeEffects["clusters"]): boolean =>
  new Set(clusters.map(({ year }) => year)).size < clusters.length;
