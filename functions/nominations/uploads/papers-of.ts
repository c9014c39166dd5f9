import type { DossierFile } from "../../../schemas/dossier.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { CheckedFile } from "../../../schemas/received-file.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { changeDraft } from "../change-draft.ts";
import { mayEdit } from "../editing.rules.ts";
import { receiveFile } from "../papers/files.rules.ts";
import { exceededLimit, intoSlot } from "../papers/pages.rules.ts";
import type { World } from "../../ports/deps.ts";

type Papers = {
  /** What has come in before. */
  readonly files: readonly DossierFile[];
  readonly put: (file: DossierFile, replaces?: string) => Promise<CheckedFile>;
};

/** The papers of a dossier, or those of a list of people; undefined where none may be added. */
export const papersOf =
  (world: Pick<World, "nominations" | "peopleLists">) =>
  async (id: Id): Promise<Papers | undefined> => {
    if (id.startsWith("l-")) {
      const list = await world.peopleLists.find(id);
      if (!list || list.state === "submitted") return undefined;
      return { files: await world.peopleLists.files(id), put: putIntoList(world) };
    }
    const nomination = await world.nominations.find(id);
    if (!nomination || !mayEdit(nomination)) return undefined;
    return { files: await world.nominations.files(id), put: putIntoDossier(world) };
  };

const putIntoDossier =
  ({ nominations }: Pick<World, "nominations">) =>
  async (file: DossierFile, replaces?: string): Promise<CheckedFile> => {
    let { state } = file;
    const put = await changeDraft({ nominations })(file.nominationId, async (nomination) => {
      const files = await nominations.files(nomination.id);
      if (files.some(({ id }) => id === file.id)) return undefined;
      const kept = fitting(file, files, replaces);
      state = kept.state;
      return receiveFile(nomination, files, kept, replaces);
    });
    return { outcome: put.outcome === "sealed" ? "ignored" : state };
  };

const putIntoList =
  ({ peopleLists }: Pick<World, "peopleLists">) =>
  (file: DossierFile, replaces?: string): Promise<CheckedFile> =>
    retryOnConflict(async () => {
      const list = await peopleLists.find(file.nominationId);
      if (!list || list.state === "submitted") return { outcome: "ignored" };
      const files = await peopleLists.files(list.id);
      const earlier = files.find(({ id }) => id === file.id);
      if (earlier) return { outcome: earlier.state };
      const kept = fitting(file, files, replaces);
      await peopleLists.save(list, intoSlot(files, kept, replaces));
      return { outcome: kept.state };
    });

/** Turns a file for which there is no room into a refusal. */
const fitting = (
  file: DossierFile,
  files: readonly DossierFile[],
  replaces: string | undefined,
): DossierFile => {
  const reason = file.state === "accepted" ? exceededLimit(files, file, replaces) : undefined;
  if (reason === undefined) return file;
  return {
    id: file.id,
    nominationId: file.nominationId,
    slot: file.slot,
    name: file.name,
    size: file.size,
    receivedAt: file.receivedAt,
    ...(file.batch && { batch: file.batch }),
    removed: false,
    state: "refused",
    reason,
    details: [],
  };
};
