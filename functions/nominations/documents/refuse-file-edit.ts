import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { filesMessages } from "./files.messages.ts";
import { openRowSuffix } from "./files.rules.ts";
import { judgeLateDrop } from "./pending/late-drop.rules.ts";

/** Answers an edit of files that came too late. A drop is told what became of its files, and led to their paper. */
export function refuseFileEdit(
  { form, pageContext }: Pick<PageRequest, "form" | "pageContext">,
  path: string,
  files: readonly DossierFile[],
): Promise<Reply> {
  const drop = judgeLateDrop(form, files);
  if (!drop) return notRecorded(pageContext, path);

  const { lateDrop } = filesMessages[pageContext.language];
  const why = drop.isPartial ? `${lateDrop[drop.outcome]} ${lateDrop.partial}` : lateDrop[drop.outcome];
  return notRecorded(pageContext, path + openRowSuffix(drop.slot), { why });
}
