import { Line } from "../../../schemas/primitives.ts";
import type { Cluster, Organisation } from "../../../schemas/registry.ts";
import { slugify } from "../../../schemas/values/normalise-text.ts";

type Field = "deputy" | "leader" | "members" | "name";

/** Raw input of the cluster form. `leader` and `deputy` are alliance ids; `deputy` may be empty. */
export type ClusterForm = Readonly<Record<Exclude<Field, "members">, string>> & {
  readonly members: readonly string[];
};

/**
 * Validation error of the cluster form. `elsewhere`: the alliances in `names` belong to another
 * cluster that year. `voted`: the cluster has already opened a session.
 */
export type ClusterError = {
  readonly field: Field;
  readonly problem: Field | "elsewhere" | "taken" | "voted";
  readonly names?: readonly string[];
};

type ClusterParseResult =
  | { readonly outcome: "complete"; readonly cluster: Cluster }
  | { readonly outcome: "incomplete"; readonly errors: readonly ClusterError[] };

/**
 * What the cluster form is validated against: the year, the selectable alliances and the year's
 * other clusters.
 */
type ClusterContext = {
  readonly year: number;
  /** Id of an existing cluster. A new cluster's id is derived from its name. */
  readonly id: string | undefined;
  readonly alliances: readonly Organisation[];
  readonly others: readonly Cluster[];
};

/** Reads the cluster fields from a posted form, without validating them. */
export const readClusterForm = (form: URLSearchParams): ClusterForm => ({
  name: form.get("name") ?? "",
  leader: form.get("leader") ?? "",
  deputy: form.get("deputy") ?? "",
  members: form.getAll("members"),
});

/** Returns the cluster form prefilled from a cluster, or empty if there is none. */
export const toClusterForm = (cluster: Cluster | undefined): ClusterForm => ({
  name: cluster?.name ?? "",
  leader: cluster?.leader ?? "",
  deputy: cluster?.deputy ?? "",
  members: cluster?.members ?? [],
});

/**
 * Validates the cluster form: at least two members, a leader among them, and no alliance in two
 * clusters in one year.
 */
export const parseClusterForm = (
  formInput: ClusterForm,
  context: ClusterContext,
): ClusterParseResult => {
  const { year, alliances, others } = context;
  const name = Line.parse(formInput.name);
  const id = context.id ?? slugify(name);
  const chosen = alliances.filter((alliance) => formInput.members.includes(alliance.id));
  const members = chosen.map((member) => member.id);
  const { leader, deputy } = formInput;
  const inOtherCluster = chosen.filter((member) =>
    others.some((other) => other.members.includes(member.id)),
  );
  const errors: ClusterError[] = [
    ...(id === "" || name.length > 200 ? [{ field: "name", problem: "name" } as const] : []),
    ...(others.some((other) => other.id === id)
      ? [{ field: "name", problem: "taken" } as const]
      : []),
    ...(members.length < 2 ? [{ field: "members", problem: "members" } as const] : []),
    ...(inOtherCluster.length > 0
      ? [
          {
            field: "members" as const,
            problem: "elsewhere" as const,
            names: inOtherCluster.map((member) => member.name),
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
