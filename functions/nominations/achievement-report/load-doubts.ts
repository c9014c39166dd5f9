import type { Deps } from "#functions/ports/deps.ts";
import type { ReportOutline } from "#schemas/catalogue/documents/outline-parts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { citesLaw, type DossierText, type Doubt, findDoubts } from "./doubts.rules.ts";

type DoubtDeps = Pick<Deps, "clock" | "registry">;

/** Only a citation needs the legal register. It is judged as of `at`. */
export async function loadDoubts(
  { clock, registry }: DoubtDeps,
  text: DossierText,
  outline: ReportOutline | undefined,
  at = clock.now(),
): Promise<readonly Doubt[]> {
  return findDoubts(text, toLocalDate(at), outline, citesLaw(text) ? await registry.listLegalChanges() : []);
}

/** Checks whether an edit introduced a new doubt, in which case the same part is shown once more. */
export async function hasNewDoubt(
  deps: DoubtDeps,
  before: Nomination,
  after: Nomination,
  outline: ReportOutline,
): Promise<boolean> {
  const known = new Set((await loadDoubts(deps, before, outline)).map((doubt) => JSON.stringify(doubt)));
  return (await loadDoubts(deps, after, outline)).some((doubt) => !known.has(JSON.stringify(doubt)));
}
