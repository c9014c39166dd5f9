import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { minutesProviders, minutesReply } from "./minutes-reply.ts";

type LinkRequest = Pick<PageRequest, "pageContext"> & { readonly token: string };

const dependencies = [...minutesProviders, providers.clock, providers.decisions, providers.links];

/** Serves the minutes of the council session behind a draft to the holder of its signing link. */
export async function printMinutesForSigner(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, token }: LinkRequest,
): Promise<Reply> {
  const resolved = await resolveLink(deps, token, "sign");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { subjectId } = resolved.link;
  const sessionId = (await deps.decisions.find(subjectId))?.sessionId;
  const session = sessionId === undefined ? undefined : await deps.sessions.find(sessionId);
  if (!session) throw new NotFound(`Decision ${subjectId} follows no council session`);
  return minutesReply(deps, { session, clusters: [] });
}

export const handler = page({
  name: "print-minutes-for-signer",
  for: "link",
  run: inject(dependencies, printMinutesForSigner),
});
