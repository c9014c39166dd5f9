import type { Decision } from "../../../schemas/decision.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import { yearOf } from "../../../schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import type { Deps } from "../../ports/deps.ts";
import {
  type ArchiveDeps,
  listArchivedNumbers,
  readSignedFile,
} from "../archive/archived-decisions.ts";
import { findSignedMismatches } from "../archive/signed-record.rules.ts";

export type NumberingDeps = ArchiveDeps & Pick<Deps, "decisions" | "numbers">;

/**
 * Numbers a decision above every number in the locked bucket, which a restore of the tables does
 * not roll back. A decision that was issued before such a restore gets its own number back.
 */
export async function numberDecision(
  deps: NumberingDeps,
  decision: Decision,
  date: LocalDate,
): Promise<Decision> {
  if (decision.number !== undefined) return decision;
  const year = yearOf(date);
  const issued = await findEarlierIssue(deps, decision, year);
  if (issued) return deps.decisions.assignNumber(issued, issued.date, { exactly: issued.number });
  const [claimed, archived] = await Promise.all([
    deps.numbers.findLast(year),
    // Decisions of data formats 1 to 3 have a file but no claim.
    listArchivedNumbers(deps, year),
  ]);
  const above = Math.max(claimed, ...archived.map(({ number }) => number));
  return deps.decisions.assignNumber(decision, date, { above });
}

/** Returns the decision as it was signed, if the archive has its file with the same content. */
const findEarlierIssue = async (deps: ArchiveDeps, decision: Decision, lastYear: number) => {
  const { id, approval, openedAt } = decision;
  const years = new Set([yearOf(toLocalDate(openedAt)), lastYear]);
  const listed = await mapInBatches([...years], (year) => deps.archive.listByPrefix(String(year)));
  const own = listed.flat().filter(({ key }) => key.endsWith(`/${id}.pdf`));
  for (const file of await mapInBatches(own, (each) => readSignedFile(deps, each))) {
    if (!file?.paper.record || !approval) continue;
    const { number, date, audit, record } = file.paper;
    const { signsAs: _signsAs, ...signer } = approval;
    const issued = {
      ...decision,
      number,
      date,
      approval: { ...signer, ...record.approval },
      ...(audit?.chain !== undefined && { chainHead: audit.chain }),
    };
    if (findSignedMismatches(issued, { ...file.paper, record }).length === 0) return issued;
  }
  return undefined;
};
