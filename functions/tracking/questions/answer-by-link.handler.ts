import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { handleUnitAnswer } from "./handle-unit-answer.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.uploadInbox,
];

/** Lets an officer read (GET) and answer (POST) questions through an emailed link. */
export async function answerQuestionsByLink(
  deps: DepsFrom<typeof dependencies>,
  request: Pick<PageRequest, "form" | "pageContext" | "method" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const resolved = await resolveLink(deps, request.token, "question");
  if (resolved.outcome === "dead") return showDeadLink(deps, request.pageContext, resolved.why);
  const { link } = resolved;
  const [nomination, person] = await Promise.all([
    deps.nominations.find(link.subjectId),
    deps.registry.findPerson(link.personId),
  ]);
  if (!nomination || !person)
    throw new NotFound(`Nomination ${link.subjectId} or person ${link.personId} of a question link was not found`);
  return handleUnitAnswer(deps, request, nomination, { person, seat: link });
}

export const handler = page({
  name: "answer-by-link",
  for: "link",
  run: inject(dependencies, answerQuestionsByLink),
});
