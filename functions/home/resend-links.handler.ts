import { inject } from "#functions/platform/inject.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { homeNoticeUrl } from "./resend-outcome.rules.ts";
import { resendDependencies, type ResendDeps, resendLinks } from "./resend-task-links.ts";

/** Handles a signed-in person's request for new links. */
export async function resendOwnLinks(
  deps: ResendDeps,
  { viewer, form }: Pick<SignedInRequest, "form" | "viewer">,
): Promise<Reply> {
  return seeOther(homeNoticeUrl(await resendLinks(deps, viewer, form)));
}

export const handler = page({
  name: "resend-links",
  for: "anyone-signed-in",
  run: inject(resendDependencies, resendOwnLinks),
});
