import type { DossierFile } from "../../../schemas/dossier.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { SignedInVisit } from "../../platform/page.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import type { SlotEntry } from "../checklist.rules.ts";
import { CollectFilesPage, type PapersOf } from "./collect-files.page.tsx";
import { awaitedFile, awaiting } from "./files.rules.ts";
import { roomIn } from "./pages.rules.ts";
import type { SlotForm } from "./slot-uploads.page.tsx";

type Papers = {
  /** The nomination or list for which the store takes them. */
  readonly id: Id;
  readonly of: PapersOf;
  readonly files: readonly DossierFile[];
  readonly slots: readonly SlotEntry[];
};

/** Shows papers with a form for each, and looks again while one that was sent is being checked. */
export const showPapers =
  (world: Pick<World, "files" | "publicUrl">) =>
  async ({ frame, query }: SignedInVisit, papers: Papers): Promise<Reply> => {
    const { of, files, slots } = papers;
    const awaited = awaitedFile(query, files);
    return show(
      CollectFilesPage({
        frame,
        of,
        slots,
        awaited,
        forms: await formsFor(world, papers, query.get("replace")),
        ...(awaited?.outcome === "checking" && {
          refresh: `${of.here}?${awaited.nextQuery}`,
        }),
        removed: query.get("said") === "removed",
      }),
    );
  };

/**
 * Signs the upload forms; this calls no service. A form that replaces is made only where the user
 * asked for it (`?replace={file id or slot}`) or the document was returned, which keeps the page small.
 */
const formsFor = (
  world: Pick<World, "files" | "publicUrl">,
  { id, of, files, slots }: Papers,
  toReplace: string | null,
): Promise<SlotForm[]> =>
  Promise.all(
    slots.flatMap((entry) => {
      const { slot } = entry;
      const returnTo = `${world.publicUrl}${of.here}?${awaiting(slot, files)}`;
      return [replacedIn(entry, toReplace) ?? [], undefined]
        .flat()
        .map((replaces) => ({ slot, replaces, room: roomIn(files, slot, replaces) }))
        .filter(({ room }) => room > 0)
        .map(async (target) => ({
          ...target,
          form: await world.files.uploadForm(id, slot, returnTo, target.replaces),
        }));
    }),
  );

const replacedIn = (
  { slot, files, several, state }: SlotEntry,
  toReplace: string | null,
): string | undefined => {
  const page = files.find(({ id }) => id === toReplace);
  if (page) return page.id;
  const whole = toReplace === slot || state === "fix";
  return whole && !several && files.length > 0 ? "all" : undefined;
};
