import { copyLink, maxOpenedLinksPerHour } from "../../../schemas/auth/link.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import * as providers from "../../adapters/providers.ts";
import { submittedListId } from "../../nominations/dossier/people-list.rules.ts";
import { buildReviewPath } from "../../nominations/waiting/waiting.rules.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { type Reply, seeOther } from "../../platform/reply.ts";
import { buildReviewerLink } from "../digest/digest.mails.ts";
import { workDependencies } from "../records/work-deps.ts";
import { findLinkedRow, loadOwnLinks } from "./own-links.ts";
import { homeSaying } from "./said.rules.ts";

const dependencies = [
  ...workDependencies,
  providers.issueLink,
  providers.links,
  providers.webSessions,
];

/**
 * Takes a signed-in person to a task that needs a personal link, by issuing a new one. Their emailed
 * links stay valid, and the token is stored nowhere.
 */
export async function openTask(
  deps: DepsFrom<typeof dependencies>,
  { viewer, form }: Pick<SignedInRequest, "form" | "viewer">,
): Promise<Reply> {
  const row = await findLinkedRow(deps, viewer, form);
  if (!row || row.needsEmail) return seeOther(homeSaying("gone"));
  const { person } = viewer;
  if (!(await deps.webSessions.tryConsumeRateLimit(`open ${person.id}`, maxOpenedLinksPerHour)))
    return seeOther(homeSaying("tooOften"));
  if (row.kind === "review" && row.nomination) {
    const link = buildReviewerLink(person, row.tasks, deps.clock.now());
    const path = submittedListId(row.nomination) ?? buildReviewPath(row.nomination);
    if (link) return seeOther(`${routes.reviewList(await deps.issueLink(link))}/${path}`);
  }
  const [link] = await loadOwnLinks(deps, viewer, row);
  if (!link) return seeOther(homeSaying("gone"));
  return seeOther(`/${link.purpose}/${await deps.issueLink(copyLink(link))}`);
}

export const handler = page({
  name: "open-task",
  for: "anyone-signed-in",
  run: inject(dependencies, openTask),
});
