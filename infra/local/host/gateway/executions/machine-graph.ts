import type { Definition, State } from "../../../emulators/states/language/definition.ts";

/** An arrow of a machine's graph. Its label holds the outcomes or errors that take it. */
export type Edge = { readonly from: string; readonly to: string; readonly label: string };

export const waitsForToken = (state: State | undefined): boolean =>
  state?.Type === "Task" && state.Resource.endsWith(".waitForTaskToken");

/** Lists one edge for each pair of states, however many rules join them. */
export function listEdges({ States }: Definition): readonly Edge[] {
  return Object.entries(States).flatMap(([from, state]) =>
    [...Map.groupBy(listExits(state), ({ to }) => to)].map(([to, exits]) => ({
      from,
      to,
      // If success and an error lead to the same state, the error's name would mislabel the arrow.
      label: exits.some(({ labels }) => labels.length === 0) ? "" : exits.flatMap(({ labels }) => labels).join(", "),
    })),
  );
}

type Exit = { readonly to: string; readonly labels: readonly string[] };

function listExits(state: State): readonly Exit[] {
  if (state.Type === "Choice") {
    // A whole condition is too long for an arrow, and its quoted values say enough.
    const rules = state.Choices.map(({ Next, Condition }) => ({
      to: Next,
      labels: [...String(Condition).matchAll(/'([^']*)'/gu)].map(([, value = ""]) => value),
    }));
    return state.Default === undefined ? rules : [...rules, { to: state.Default, labels: ["else"] }];
  }
  const catchers = state.Type === "Task" ? state.Catch : [];
  return [
    ...("Next" in state && state.Next !== undefined ? [{ to: state.Next, labels: [] }] : []),
    ...catchers.map(({ Next, ErrorEquals }) => ({
      to: Next,
      labels: ErrorEquals.map((name) => name.replace("States.", "")),
    })),
  ];
}
