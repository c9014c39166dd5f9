import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { loadVisibleSession } from "../session/find-session.ts";
import { minutesProviders, minutesReply } from "./minutes-reply.ts";

export async function printMinutes(
  deps: DepsFrom<typeof minutesProviders>,
  { params, viewer }: Pick<SignedInRequest<{ id: string }>, "params" | "viewer">,
): Promise<Reply> {
  return minutesReply(deps, await loadVisibleSession(deps, viewer, params.id));
}

export const handler = page({
  name: "print-minutes",
  for: "anyone-signed-in",
  run: inject(minutesProviders, printMinutes),
});
