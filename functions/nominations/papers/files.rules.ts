import { isSlot, type Slot } from "../../../schemas/catalogue/slots.ts";
import type { DossierFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Changed } from "../editing.rules.ts";
import { intoSlot, movePage } from "./pages.rules.ts";

/** A changed nomination with its files. */
export type FilesChanged = Changed & { readonly files: readonly DossierFile[] };

/** Puts a checked file into its slot of a nomination. */
export const receiveFile = (
  nomination: Nomination,
  files: readonly DossierFile[],
  file: DossierFile,
  replaces?: string,
): FilesChanged => ({
  after: { ...nomination, updatedAt: file.receivedAt },
  files: intoSlot(files, file, replaces),
  events: [
    {
      kind: file.state === "accepted" ? "file-accepted" : "file-refused",
      at: file.receivedAt,
      actor: { kind: "system" },
      facts: {
        slot: file.slot,
        name: file.name,
        file: file.id,
        ...(file.state === "accepted" ? { sha256: file.sha256 } : { refusal: file.reason }),
      },
    },
  ],
});

/** What a form on the documents page changes. */
type FileEdit = {
  readonly kind: "file-moved" | "file-removed";
  readonly file: DossierFile;
  readonly changed: readonly DossierFile[];
};

/** Reads `remove={id}` or `move={id}&to={page}`; undefined when nothing changes, as on a repeat. */
export const editFiles = (
  form: URLSearchParams,
  files: readonly DossierFile[],
): FileEdit | undefined => {
  const id = form.get("move") ?? form.get("remove");
  const file = files.find((one) => one.id === id && !one.removed);
  if (!file) return undefined;
  // The record stays, because earlier versions of the dossier show the file.
  if (!form.has("move"))
    return { kind: "file-removed", file, changed: [{ ...file, removed: true }] };
  const changed = movePage(files, file, Number(form.get("to")));
  return changed.length === 0 ? undefined : { kind: "file-moved", file, changed };
};

/** The query and fragment of the page that follows such a form. After a move it shows the same slot. */
export const afterEdit = (form: URLSearchParams, files: readonly DossierFile[]): string => {
  if (!form.has("move")) return "?said=removed";
  const slot = files.find(({ id }) => id === form.get("move"))?.slot;
  return slot === undefined ? "" : `#${slot}`;
};

/** The files that were just sent: all checked by now, still being checked, or late. */
export type Awaited =
  | { readonly outcome: "received"; readonly slot: Slot; readonly files: readonly DossierFile[] }
  | { readonly outcome: "checking"; readonly slot: Slot; readonly nextQuery: string }
  | { readonly outcome: "slow"; readonly slot: Slot };

/** How often a page looks by itself before it leaves looking to the person. */
const mostLooks = 10;

const sent = (files: readonly DossierFile[], slot: Slot) =>
  files.filter((file) => file.slot === slot);

/** The address that a form returns to: it says how many files of the slot were known before. */
export const awaiting = (slot: Slot, files: readonly DossierFile[]): string =>
  `sent=${slot}&had=${sent(files, slot).length}&look=1`;

/** What became of the file that an address speaks of; undefined when it speaks of none. */
export const awaitedFile = (
  query: URLSearchParams,
  files: readonly DossierFile[],
): Awaited | undefined => {
  const slot = query.get("sent") ?? "";
  const had = Number(query.get("had"));
  const look = Number(query.get("look"));
  if (!isSlot(slot) || !Number.isInteger(had) || !Number.isInteger(look)) return undefined;
  // The page's script says how many files it sent, when that is more than one.
  const count = Math.max(1, Number(query.get("count")) || 1);
  const arrived = sent(files, slot).slice(Math.max(0, had));
  if (arrived.length >= count) return { outcome: "received", slot, files: arrived.slice(-count) };
  if (look >= mostLooks) return { outcome: "slow", slot };
  const nextQuery = `sent=${slot}&had=${had}&look=${look + 1}${count > 1 ? `&count=${count}` : ""}`;
  return { outcome: "checking", slot, nextQuery };
};
