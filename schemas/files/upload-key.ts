import { isSlot, type Slot } from "../catalogue/documents/slots.ts";
import { Id } from "../primitives.ts";

/** The destination encoded in the S3 key of an upload to a dossier or list. */
export type UploadTarget = {
  readonly nominationId: Id;
  readonly slot: Slot;
  readonly formId: Id;
  /** The id of the file to replace, or `"all"`. Undefined adds the file. */
  readonly replaces?: string | undefined;
  /** The number of the question whose answer the file belongs to. It then stays out of the dossier. */
  readonly question?: number | undefined;
  /** The position among files chosen together. Their checks may finish in any order. */
  readonly index: number;
};

/** Builds the S3 key that an upload form signs. The page's script appends `/{index}` for each file. */
export const buildUploadKey = ({
  nominationId,
  slot,
  formId,
  replaces,
  question,
}: Omit<UploadTarget, "index">): string =>
  [
    `incoming/${nominationId}/${slot}/${formId}`,
    ...(replaces === undefined ? [] : [`replace/${replaces}`]),
    ...(question === undefined ? [] : [`answer/${question}`]),
  ].join("/");

/** An upload has the id of its file before it is checked, and again if its event is redelivered. */
export const deriveFileId = (
  sha256: (text: string) => string,
  { key, versionId }: { readonly key: string; readonly versionId: string },
): Id => `f-${sha256(`${key} ${versionId}`).slice(0, 16)}`;

const keyPattern = /^incoming\/([^/]+)\/([^/]+)\/([^/]+)(?:\/replace\/([^/]+)|\/answer\/(\d{1,3}))?(?:\/(\d{1,3}))?$/;

/** Parses an S3 key. Returns undefined if it is not an upload to a dossier or list. */
export function parseUploadKey(key: string): UploadTarget | undefined {
  const [, nominationId = "", slot = "", formId = "", replaces, question, index = "0"] = keyPattern.exec(key) ?? [];
  if (!isSlot(slot) || !Id.safeParse(nominationId).success || !Id.safeParse(formId).success) {
    return undefined;
  }
  return {
    nominationId,
    slot,
    formId,
    replaces,
    ...(question !== undefined && { question: Number(question) }),
    index: Number(index),
  };
}

/** A session also takes written opinions, so its signed minutes have a folder of their own. */
export const minutesUploadOwner = (sessionId: string): string => [sessionId, "minutes"].join("/");
