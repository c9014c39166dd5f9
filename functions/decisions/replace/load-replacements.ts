import type { Deps } from "#functions/ports/deps.ts";
import type { WorkRecords } from "#schemas/work/work-records.ts";

/** Lists the replacements that wait for a confirmer or for their locked entry. */
export async function loadOpenReplacements({
  decisions,
}: Pick<Deps, "decisions">): Promise<WorkRecords["replacement"][]> {
  const open = await decisions.listOpenReplacements();
  const records = open.map(async (progress) => {
    const decision = await decisions.find(progress.decisionId);
    return decision ? [{ decision, progress }] : [];
  });
  return (await Promise.all(records)).flat();
}
