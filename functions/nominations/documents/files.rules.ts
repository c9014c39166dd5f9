import { isSlot, type Slot } from "../../../schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "../../../schemas/files/dossier.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { NominationUpdate } from "../dossier/editing.rules.ts";
import { insertIntoSlot, movePage } from "./pages.rules.ts";

export type NominationFilesUpdate = NominationUpdate & { readonly files: readonly DossierFile[] };

/** Builds the nomination update, file records and event that add a checked file to its slot. */
export const addCheckedFile = (
  nomination: Nomination,
  files: readonly DossierFile[],
  file: DossierFile,
  replaces?: string,
): NominationFilesUpdate => ({
  after: { ...nomination, updatedAt: file.receivedAt },
  files: insertIntoSlot(files, file, replaces),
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

/** A move, turn or removal requested on the upload page, with the file records that it changes. */
type FileEdit = {
  readonly kind: "file-moved" | "file-removed" | "file-turned";
  readonly file: DossierFile;
  readonly changed: readonly DossierFile[];
};

/**
 * Parses `remove={id}`, `move={id}&to={page}` or `turn={id}&to={degrees}` into an edit; undefined
 * when nothing changes, as on a repeated request.
 */
export const parseFileEdit = (
  form: URLSearchParams,
  files: readonly DossierFile[],
): FileEdit | undefined => {
  const id = form.get("turn") ?? form.get("move") ?? form.get("remove");
  const file = files.find((candidate) => candidate.id === id && !candidate.removed);
  if (!file) return undefined;
  if (form.has("turn")) return turnPhoto(file, form.get("to"));
  // Soft delete, because earlier versions of the dossier still show the file.
  if (!form.has("move"))
    return { kind: "file-removed", file, changed: [{ ...file, removed: true }] };
  const changed = movePage(files, file, Number(form.get("to")));
  return changed.length === 0 ? undefined : { kind: "file-moved", file, changed };
};

const turnPhoto = (file: DossierFile, to: string | null): FileEdit | undefined => {
  const degrees = ([0, 90, 180, 270] as const).find((option) => String(option) === to);
  if (file.state !== "accepted" || !isDisplayablePhoto(file) || degrees === undefined)
    return undefined;
  const { turned = 0, ...upright } = file;
  if (degrees === turned) return undefined;
  const changed = degrees === 0 ? upright : { ...upright, turned: degrees };
  return { kind: "file-turned", file, changed: [changed] };
};

/** Browsers display every accepted kind of photo but HEIC. */
export const isDisplayablePhoto = ({ type }: Pick<AcceptedFile, "type">): boolean =>
  type === "jpeg" || type === "png" || type === "webp";

/** Drops the turn for `?original`, with which a page embeds the photo itself. */
export const asRequested = (file: AcceptedFile, query: URLSearchParams): AcceptedFile =>
  query.has("original") ? { ...file, turned: undefined } : file;

/**
 * Returns the query or fragment to redirect to after a file edit. After a move, it points at the
 * same slot.
 */
export const fileEditRedirectSuffix = (
  form: URLSearchParams,
  files: readonly DossierFile[],
): string => {
  const turned = files.find(({ id }) => id === form.get("turn"));
  if (form.has("turn")) return turned ? `#${turned.id}` : "";
  if (!form.has("move")) return "?said=removed";
  const slot = files.find(({ id }) => id === form.get("move"))?.slot;
  return slot === undefined ? "" : `#${slot}`;
};

/**
 * The status of the latest upload: checked (`received`), still `checking`, or too `slow` to keep
 * polling.
 */
export type UploadStatus =
  | { readonly outcome: "received"; readonly slot: Slot; readonly files: readonly DossierFile[] }
  | { readonly outcome: "checking"; readonly slot: Slot; readonly nextQuery: string }
  | { readonly outcome: "slow"; readonly slot: Slot };

/** How many times the page reloads itself before asking the user to reload. */
const maxPolls = 10;

const filesInSlot = (files: readonly DossierFile[], slot: Slot) =>
  files.filter((file) => file.slot === slot);

/**
 * Builds the query string that an upload form returns to. It records how many files the slot had
 * before.
 */
export const uploadReturnQuery = (slot: Slot, files: readonly DossierFile[]): string =>
  `sent=${slot}&had=${filesInSlot(files, slot).length}&look=1`;

/** Returns the status of the upload described in a query string; undefined if it describes none. */
export const getUploadStatus = (
  query: URLSearchParams,
  files: readonly DossierFile[],
): UploadStatus | undefined => {
  const slot = query.get("sent") ?? "";
  const previousCount = Number(query.get("had"));
  const pollNumber = Number(query.get("look"));
  if (!isSlot(slot) || !Number.isInteger(previousCount) || !Number.isInteger(pollNumber))
    return undefined;
  // The page's script sets `count` when it uploads more than one file.
  const count = Math.max(1, Number(query.get("count")) || 1);
  const arrived = filesInSlot(files, slot).slice(Math.max(0, previousCount));
  if (arrived.length >= count) return { outcome: "received", slot, files: arrived.slice(-count) };
  if (pollNumber >= maxPolls) return { outcome: "slow", slot };
  const nextQuery = `sent=${slot}&had=${previousCount}&look=${pollNumber + 1}${count > 1 ? `&count=${count}` : ""}`;
  return { outcome: "checking", slot, nextQuery };
};
