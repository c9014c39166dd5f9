import type { Deps } from "#functions/ports/deps.ts";
import type { IssuedFile } from "#schemas/decision.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { DecisionNumberAndDate } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { decisionArchiveFolder } from "../archive/signed-file.ts";

/**
 * Archives the file in its number's folder. An amendment is also copied to the original's folder, so that it can be
 * found without the table.
 */
export async function archiveFile(
  { archive }: Pick<Deps, "archive">,
  decision: DecisionNumberAndDate & { readonly id: Id; readonly amends?: DecisionNumberAndDate | undefined },
  bytes: Uint8Array,
  retainUntil: Instant,
): Promise<IssuedFile> {
  const archiveKey = ({ number, date }: DecisionNumberAndDate) =>
    `${decisionArchiveFolder(number, yearOf(date))}/${decision.id}.pdf`;

  if (decision.amends) await archive.saveIfAbsent(archiveKey(decision.amends), bytes, retainUntil);
  return archive.saveIfAbsent(archiveKey(decision), bytes, retainUntil);
}
