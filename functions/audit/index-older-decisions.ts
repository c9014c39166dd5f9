import { type ArchiveDeps, listArchivedNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import { indexDecision } from "#functions/decisions/issue/index-decision.ts";
import type { Deps } from "#functions/ports/deps.ts";

/** Indexes the decisions of data formats 1 to 3, once. After a timeout, the next run continues. */
export async function indexOlderDecisions(deps: ArchiveDeps & Pick<Deps, "decisions" | "issued">): Promise<void> {
  if (await deps.issued.isComplete()) return;
  for (const number of await listArchivedNumbers(deps)) {
    const decision = await deps.decisions.findByNumber(number.number, number.year);
    if (!decision?.file || (await deps.issued.findDocument(decision.file.sha256))) continue;
    await indexDecision(deps, number, decision.file.sha256, decision);
  }
  await deps.issued.markComplete();
}
