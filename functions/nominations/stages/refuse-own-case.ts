import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { loadOtherDeciders } from "#functions/who-may-act/own-case.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { OwnCasePage } from "./own-case.page.tsx";

/** Answers a desk's act on the viewer's own case with who may do it instead. Undefined for any other case. */
export async function refuseOwnCase(
  deps: Pick<Deps, "clock" | "registry">,
  { pageContext, viewer }: Pick<SignedInRequest, "pageContext" | "viewer">,
  nomination: Nomination,
): Promise<Reply | undefined> {
  const names = await loadOtherDeciders(deps, nomination, viewer);
  return names && htmlReply(pageContext, OwnCasePage, { id: nomination.id, names }, 403);
}
