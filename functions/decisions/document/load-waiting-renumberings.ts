import type { WaitingRenumbering } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";

/** Loads the waiting corrections of the submissions that a draft cites. Its approval fixes those citations. */
export async function loadWaitingRenumberings(
  { nominations, submissions }: Pick<Deps, "nominations" | "submissions">,
  { state, awardees, submissions: cited = [] }: Decision,
): Promise<WaitingRenumbering[]> {
  if (state !== "waiting" || cited.length === 0) return [];

  const listed = await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
  const ids = new Set(listed.flatMap(({ provinceSubmission }) => provinceSubmission?.id ?? []));
  const papers = await submissions.findAwaitingRenumbering([...ids]);
  return papers
    .toSorted((a, b) => a.id.localeCompare(b.id))
    .flatMap((paper) => (paper.renumbering ? { paper, renumbering: paper.renumbering } : []));
}
