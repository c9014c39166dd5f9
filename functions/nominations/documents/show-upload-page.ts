import type { DossierFile } from "../../../schemas/files/dossier.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { SignedInRequest } from "../../platform/page.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import type { Deps } from "../../ports/deps.ts";
import type { SlotEntry } from "../dossier/checklist.rules.ts";
import { CollectFilesPage, type UploadPageInfo } from "./collect-files.page.tsx";
import { getUploadStatus, uploadReturnQuery } from "./files.rules.ts";
import { remainingSlotCapacity } from "./pages.rules.ts";
import type { SlotUploadForm } from "./slot-uploads.page.tsx";

type UploadTarget = {
  /** Id of the nomination or people list that the uploads belong to. */
  readonly id: Id;
  readonly pageInfo: UploadPageInfo;
  readonly files: readonly DossierFile[];
  readonly slots: readonly SlotEntry[];
};

/**
 * Renders the upload page with signed forms, and makes it poll while an upload is being checked.
 */
export async function showUploadPage(
  deps: Pick<Deps, "files" | "publicUrl">,
  { pageContext, query }: SignedInRequest,
  uploadTarget: UploadTarget,
): Promise<Reply> {
  const { pageInfo, files, slots } = uploadTarget;
  const uploadStatus = getUploadStatus(query, files);
  return htmlReply(pageContext, CollectFilesPage, {
    pageInfo,
    slots,
    uploadStatus,
    forms: await signUploadForms(deps, uploadTarget, query.get("replace")),
    ...(uploadStatus?.outcome === "checking" && {
      refresh: `${pageInfo.uploadUrl}?${uploadStatus.nextQuery}`,
    }),
    removed: query.get("said") === "removed",
  });
}

/**
 * Signs the upload forms, without any network call. A replacement form is created only if the user
 * asked for it (`?replace={file id or slot}`) or the document was returned, which keeps the page
 * small.
 */
const signUploadForms = (
  deps: Pick<Deps, "files" | "publicUrl">,
  { id, pageInfo, files, slots }: UploadTarget,
  toReplace: string | null,
): Promise<SlotUploadForm[]> =>
  Promise.all(
    slots.flatMap((entry) => {
      const { slot } = entry;
      const returnTo = `${deps.publicUrl}${pageInfo.uploadUrl}?${uploadReturnQuery(slot, files)}`;
      return [replacementTarget(entry, toReplace) ?? [], undefined]
        .flat()
        .map((replaces) => ({
          slot,
          replaces,
          capacity: remainingSlotCapacity(files, slot, replaces),
        }))
        .filter(({ capacity }) => capacity > 0)
        .map(async (target) => ({
          ...target,
          form: await deps.files.createUploadForm(id, slot, returnTo, target.replaces),
        }));
    }),
  );

const replacementTarget = (
  { slot, files, several, state }: SlotEntry,
  toReplace: string | null,
): string | undefined => {
  const page = files.find(({ id }) => id === toReplace);
  if (page) return page.id;
  const replacesAll = toReplace === slot || state === "fix";
  return replacesAll && !several && files.length > 0 ? "all" : undefined;
};
