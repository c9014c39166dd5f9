import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveReviewerLink } from "#functions/nominations/review/resolve-review-link.ts";
import { pendingReviewsUrl } from "#functions/nominations/stages/waiting.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { loadLinkRecipient } from "./load-home.ts";
import { resendDependencies, resendLinks } from "./resend-task-links.ts";

/** Handles a request for new links from the page behind the daily digest's link. */
export async function resendByLink(
  deps: DepsFrom<typeof resendDependencies>,
  request: PageRequest & { readonly token: string },
): Promise<Reply> {
  const { pageContext, token, form } = request;
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const viewer = await loadLinkRecipient(deps, resolved.link.personId);
  const outcome = await resendLinks(deps, viewer, form);
  return seeOther(`${pendingReviewsUrl(pageContext)}?said=${outcome}`);
}

export const handler = page({
  name: "resend-by-link",
  for: "link",
  run: inject(resendDependencies, resendByLink),
});
