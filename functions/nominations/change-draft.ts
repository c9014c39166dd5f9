import type { DossierFile } from "../../schemas/dossier.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import { NotFound } from "../platform/pure/errors.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";
import { type Changed, mayEdit } from "./editing.rules.ts";

type Change = Changed & { readonly files?: readonly DossierFile[] };

/** What became of a change to a dossier that its officers are preparing. */
type DraftChange =
  | { readonly outcome: "changed"; readonly nomination: Nomination }
  | { readonly outcome: "unchanged"; readonly nomination: Nomination }
  | { readonly outcome: "sealed"; readonly nomination: Nomination };

/**
 * Changes a draft or returned dossier. Files come in beside the officer's own typing, so a write
 * that lost reads again and is made anew on what stands.
 */
export const changeDraft =
  ({ nominations }: Pick<World, "nominations">) =>
  (id: Id, make: (nomination: Nomination) => Promise<Change | undefined>): Promise<DraftChange> =>
    retryOnConflict(async () => {
      const nomination = await nominations.find(id);
      if (!nomination) throw new NotFound(id);
      if (!mayEdit(nomination)) return { outcome: "sealed", nomination };
      const change = await make(nomination);
      if (!change) return { outcome: "unchanged", nomination };
      const saved = await nominations.save({ before: nomination, ...change });
      return { outcome: "changed", nomination: saved };
    });
