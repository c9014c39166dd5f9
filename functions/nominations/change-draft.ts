import type { DossierFile } from "../../schemas/dossier.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import { NotFound } from "../platform/pure/errors.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { Deps } from "../ports/deps.ts";
import { type NominationUpdate, isEditable } from "./editing.rules.ts";

type Change = NominationUpdate & { readonly files?: readonly DossierFile[] };

/** The result of editing a dossier. `sealed` means that it is no longer editable. */
type DraftChangeResult =
  | { readonly outcome: "changed"; readonly nomination: Nomination }
  | { readonly outcome: "unchanged"; readonly nomination: Nomination }
  | { readonly outcome: "sealed"; readonly nomination: Nomination };

/**
 * Applies a change to a draft or returned dossier. Uploads arrive concurrently with the officer's
 * edits, so after a write conflict the change is rebuilt from a fresh read.
 */
export const changeDraft =
  ({ nominations }: Pick<Deps, "nominations">) =>
  (
    id: Id,
    buildChange: (nomination: Nomination) => Promise<Change | undefined>,
  ): Promise<DraftChangeResult> =>
    retryOnConflict(async () => {
      const nomination = await nominations.find(id);
      if (!nomination) throw new NotFound(`Nomination ${id} was not found`);
      if (!isEditable(nomination)) return { outcome: "sealed", nomination };
      const change = await buildChange(nomination);
      if (!change) return { outcome: "unchanged", nomination };
      const saved = await nominations.save({ before: nomination, ...change });
      return { outcome: "changed", nomination: saved };
    });
