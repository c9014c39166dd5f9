import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findNextWriterSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { takenOverMail } from "../../dossier/notices.mails.ts";
import { buildMailsForWriter } from "../../dossier/recipients.ts";

/**
 * Makes the viewer the writer of a draft or a returned dossier, in place of the writer whom her page showed. A
 * submitted one must be returned first, so that no appraiser answers her own question.
 */
export async function takeOverDossier(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  { id }: Nomination,
  { viewer, seenWriterId }: { readonly viewer: Viewer; readonly seenWriterId: string | null },
): Promise<Reply> {
  const personId = viewer.person.id;
  const { nomination, mails = [] } = await changeDraft(deps, id, async (latest) => {
    const seat = findNextWriterSeat(viewer, latest);
    if (!seat)
      throw new Forbidden(`Only the province's office may take over nomination ${id}, and only if it wrote it`);
    const { writing } = latest;
    if (writing?.personId !== seenWriterId || seenWriterId === personId) return undefined;
    const at = deps.clock.now();
    const act = { name: viewer.person.name, at };
    return {
      after: { ...latest, writing: { ...writing, personId }, updatedAt: at },
      events: [{ kind: "writer-changed", at, actor: actorFromSeat(seat), facts: { formerWriter: writing.personId } }],
      mails: await buildMailsForWriter(deps, latest, (context) => takenOverMail(context, act)),
    };
  });
  await deps.mailer.sendQueued(...mails);
  return seeOther(
    `${routes.nomination(id)}?said=${nomination.writing?.personId === personId ? "takenOver" : "changed"}`,
  );
}
