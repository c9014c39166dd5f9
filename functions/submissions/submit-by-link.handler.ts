import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { handleSubmissions, submissionProviders } from "./handle-submissions.ts";
import { withLinkedSender } from "./sender.ts";

const dependencies = [...submissionProviders, providers.links];

/** Serves an alliance's submissions to someone who came by the emailed link to their reviews. */
export function submitByLink(
  deps: DepsFrom<typeof dependencies>,
  request: PageRequest & { readonly token: string },
): Promise<Reply> {
  return withLinkedSender(deps, request, (sender) => handleSubmissions(deps, sender));
}

export const handler = page({
  name: "submit-by-link",
  for: "link",
  files: true,
  run: inject(dependencies, submitByLink),
});
