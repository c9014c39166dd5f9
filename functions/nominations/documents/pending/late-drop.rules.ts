import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { isDossierOwner } from "../files.rules.ts";
import { placesOf } from "../pages/list.rules.ts";
import { listEarlierLists, listReplacedPages } from "../pages/ways-back.rules.ts";

/** What became of the files that their sender dropped after their check had ended. */
export type LateDrop = {
  readonly slot: Slot;
  /** `replaced`: the old pages can come back. `refused`: they left only gaps. */
  readonly outcome: "added" | "refused" | "replaced";
  /** Others were still being checked, and were dropped. */
  readonly isPartial: boolean;
};

/** Returns undefined unless the form drops waiting files, of which one now has a place in its paper. */
export function judgeLateDrop(form: URLSearchParams, files: readonly DossierFile[]): LateDrop | undefined {
  const checked = files.filter(({ id }) => form.has("remove", id));
  const slot = checked[0]?.slot;
  if (!form.has("waiting") || slot === undefined) return undefined;

  const entered = placesOf(files, slot).filter((place) => checked.includes(place));
  if (entered.length === 0) return undefined;

  const isPartial = checked.length < form.getAll("remove").length;
  const pages = entered.filter(({ state }) => state === "accepted");
  if (pages.length === 0) return { slot, outcome: "refused", isPartial };

  const setAsideAt = listEarlierLists(files, slot)[0]?.asideAt ?? "";
  const hasReplaced = pages.some(({ batch, receivedAt }) => batch?.replacesAll && setAsideAt >= receivedAt);
  return {
    slot,
    outcome: hasReplaced || pages.some((page) => replacesOnePage(files, page)) ? "replaced" : "added",
    isPartial,
  };
}

/** Only a dossier and a people list offer a single page back. */
function replacesOnePage(files: readonly DossierFile[], { batch, nominationId, slot }: DossierFile): boolean {
  const isOffered = listReplacedPages(files, slot).some(({ places }) => places[0]?.id === batch?.replaces);
  return isOffered && isDossierOwner(nominationId);
}
