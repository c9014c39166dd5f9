import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { changeDraft } from "../dossier/change-draft.ts";
import { noteRemoval } from "../submit/timely-attempt.rules.ts";
import { listRemovedIds, parseFileEdit, toFileEvent } from "./files.rules.ts";
import { repeatsFileEdit } from "./pages/repeated-edit.rules.ts";

type EditedFiles = {
  /** As they were before the edit. */
  readonly files: readonly DossierFile[];
  /** Whether they now stand as the form asks. */
  readonly isRecorded: boolean;
};

/** Edits a dossier's file, for the page and for the API. */
export async function editFile(
  { nominations, clock, hasher }: Pick<Deps, "clock" | "hasher" | "nominations">,
  id: Id,
  { form, seat }: { readonly form: URLSearchParams; readonly seat: PersonRole },
): Promise<EditedFiles> {
  let files: readonly DossierFile[] = [];
  let isRecorded = false;
  const at = clock.now();
  const { outcome } = await changeDraft({ nominations }, id, async (nomination) => {
    files = await nominations.listFiles(id);
    const submitted = form.has("turn") ? await nominations.findDossier(id, nomination.dossierVersion) : undefined;
    const edit = parseFileEdit(form, files, { hasher, at, lacksTurns: submitted !== undefined && !submitted.turns });
    isRecorded = edit !== undefined || repeatsFileEdit(form, files);
    const press = noteRemoval(nomination.press, listRemovedIds(form, edit));
    const after = { ...nomination, ...(press && { press }), updatedAt: at };
    if (!edit) return press && { after, events: [] };

    const { kind, file, changed } = edit;
    const facts = { slot: file.slot, name: file.name, file: file.id };
    const event = kind === "file-accepted" ? toFileEvent(file) : { kind, facts };
    return { after, files: changed, events: [{ ...event, at, actor: actorFromSeat(seat) }] };
  });
  return { files, isRecorded: outcome !== "not-editable" && isRecorded };
}
