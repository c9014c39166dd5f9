import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { StoredFileRef } from "#functions/ports/decisions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { type ArchiveDeps, readSignedFile } from "../archive/archived-decisions.ts";
import { isAmendedBy, withAmendment } from "../archive/legal-status.rules.ts";
import { readFolder } from "../archive/signed-file.ts";
import { amendmentFromSignedDocument } from "../archive/signed-record.rules.ts";
import { readPrintedReason } from "../document/amending-paper.rules.ts";
import { applyRestoredAmendments } from "../issue/apply-amendment.ts";

type LookupDeps = ArchiveDeps & Pick<Deps, "decisions">;
type RestoreDeps = LookupDeps & Pick<Deps, "clock" | "nominations" | "registry">;

/**
 * Makes the tables follow each signed amendment that a restore took from them. It sends no email, because the amendment
 * was announced when it was issued. Idempotent.
 */
export async function restoreLostAmendments(deps: RestoreDeps): Promise<void> {
  const originalIds = await mapInBatches(await listAmendmentFiles(deps), async ({ id, file }) => {
    if (await isNumbered(deps, id)) return [];
    return (await readSignedFile(deps, file))?.paper.record?.amends?.decisionId ?? [];
  });
  for (const id of new Set(originalIds.flat())) await retryOnConflict(() => restoreAmendmentsOf(deps, id));
}

/** Only an amendment is archived twice: under its own number, and under the original's. */
async function listAmendmentFiles({ archive }: ArchiveDeps): Promise<{ id: Id; file: StoredFileRef }[]> {
  const filesById = Map.groupBy(await archive.listByPrefix(""), ({ key }) => /([^/]+)\.pdf$/u.exec(key)?.[1]);
  return [...filesById].flatMap(([id, [, file]]) => (id !== undefined && file ? { id, file } : []));
}

/** An amendment that has its number in the tables is published by its own workflow. */
const isNumbered = async ({ decisions }: LookupDeps, id: Id): Promise<boolean> =>
  (await decisions.find(id))?.number !== undefined;

/** An original that is not yet issued or published catches up in those steps. */
async function restoreAmendmentsOf(deps: RestoreDeps, originalId: Id): Promise<void> {
  const stored = await deps.decisions.find(originalId);
  if (!stored?.file || stored.number === undefined || stored.date === undefined) return;

  const original = await loadWithLostAmendments(deps, { ...stored, number: stored.number, date: stored.date });
  if (original.amendedBy?.length === stored.amendedBy?.length) return;

  if (original.state === "published") {
    await applyRestoredAmendments(deps, original);
    const unitIds = original.awardees.map(({ nominee }) => nominee.organisationId);
    const nominationIds = original.awardees.map(({ nominationId }) => nominationId);
    await refreshUnitConcerns(deps, unitIds, nominationIds);
  }
  // Saved last, so that the next run repeats an interrupted one.
  await deps.decisions.save(original);
}

/** Returns the decision with the amendments added that only the archive knows. */
export async function loadWithLostAmendments(deps: LookupDeps, decision: NumberedDecision): Promise<NumberedDecision> {
  let original = decision;
  for (const { paper } of await readFolder(deps, { number: decision.number, year: yearOf(decision.date) })) {
    const { record } = paper;
    const entry = record?.amends?.decisionId === decision.id && amendmentFromSignedDocument({ ...paper, record });
    if (!entry || isAmendedBy(original, entry.by) || (await isNumbered(deps, entry.by))) continue;

    const restored = { by: entry.by, reason: readPrintedReason(paper) };
    const restoredAmendments = [...(original.restoredAmendments ?? []), restored];
    original = { ...withAmendment(original, entry), restoredAmendments };
  }
  return original;
}
