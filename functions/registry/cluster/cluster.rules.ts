import { Line } from "../../../schemas/primitives.ts";
import type { Cluster, Organisation } from "../../../schemas/registry.ts";
import { slugOf } from "../../../schemas/values/plain-text.ts";

type Field = "deputy" | "leader" | "members" | "name";

/** The form as it was filled in; leader and deputy are ids, the latter may be empty. */
export type ClusterForm = Readonly<Record<Exclude<Field, "members">, string>> & {
  readonly members: readonly string[];
};

/**
 * What is wrong with a field; `elsewhere` names members of another cluster of the year, `voted`: it has begun
 * to vote.
 */
export type ClusterError = {
  readonly field: Field;
  readonly problem: Field | "elsewhere" | "taken" | "voted";
  readonly names?: readonly string[];
};

type ReadCluster =
  | { readonly outcome: "complete"; readonly cluster: Cluster }
  | { readonly outcome: "incomplete"; readonly errors: readonly ClusterError[] };

/** What a cluster is read against: its year, the alliances of the day, the other clusters. */
type Around = {
  readonly year: number;
  /** The id of one that is known; a new one gets it from its name. */
  readonly id: string | undefined;
  readonly alliances: readonly Organisation[];
  readonly others: readonly Cluster[];
};

/** Takes the form's fields out of what was posted. */
export const typedCluster = (form: URLSearchParams): ClusterForm => ({
  name: form.get("name") ?? "",
  leader: form.get("leader") ?? "",
  deputy: form.get("deputy") ?? "",
  members: form.getAll("members"),
});

/** A form filled in as the cluster is, or was the year before. */
export const clusterFormOf = (known: Cluster | undefined): ClusterForm => ({
  name: known?.name ?? "",
  leader: known?.leader ?? "",
  deputy: known?.deputy ?? "",
  members: known?.members ?? [],
});

/** Reads a form: at least two members, one of them the leader, none in two clusters of one year. */
export const readCluster = (typed: ClusterForm, around: Around): ReadCluster => {
  const { year, alliances, others } = around;
  const name = Line.parse(typed.name);
  const id = around.id ?? slugOf(name);
  const chosen = alliances.filter((alliance) => typed.members.includes(alliance.id));
  const members = chosen.map((one) => one.id);
  const { leader, deputy } = typed;
  const taken = chosen.filter((one) => others.some((other) => other.members.includes(one.id)));
  const errors: ClusterError[] = [
    ...(id === "" || name.length > 200 ? [{ field: "name", problem: "name" } as const] : []),
    ...(others.some((other) => other.id === id)
      ? [{ field: "name", problem: "taken" } as const]
      : []),
    ...(members.length < 2 ? [{ field: "members", problem: "members" } as const] : []),
    ...(taken.length > 0
      ? [
          {
            field: "members" as const,
            problem: "elsewhere" as const,
            names: taken.map((one) => one.name),
          },
        ]
      : []),
    ...(members.includes(leader) ? [] : [{ field: "leader", problem: "leader" } as const]),
    ...(deputy === "" || (deputy !== leader && members.includes(deputy))
      ? []
      : [{ field: "deputy", problem: "deputy" } as const]),
  ];
  if (errors.length > 0) return { outcome: "incomplete", errors };
  return {
    outcome: "complete",
    cluster: { id, name, year, members, leader, ...(deputy !== "" && { deputy }) },
  };
};
