import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { helpRoleFor, helpRoles } from "#functions/platform/site/navigation.rules.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { getAllowedDays } from "#schemas/values/allowed-days.ts";
import { HandoutPage } from "./handout.page.tsx";
import { handoutName } from "./handout.rules.ts";
import { HelpPage } from "./help.page.tsx";

const dependencies = [providers.clock, providers.drawCode, providers.publicUrl];

/** Without a role in its path, shows the help that the header links to. */
export async function showHelp(
  { clock, drawCode, publicUrl }: DepsFrom<typeof dependencies>,
  { params, pageContext }: PageRequest<{ role?: string }>,
): Promise<Reply> {
  if (params.role === handoutName) {
    return await htmlReply(pageContext, HandoutPage, { siteUrl: publicUrl, code: drawCode(publicUrl) });
  }

  const helpRole =
    params.role === undefined ? helpRoleFor(pageContext) : helpRoles.find((role) => role === params.role);
  if (!helpRole) throw new NotFound("There is no help page for this role");
  return await htmlReply(pageContext, HelpPage, { helpRole, daysOf: (wait) => getAllowedDays(wait, clock.now()) });
}

export const handler = page({ name: "show-help", for: "everyone", run: inject(dependencies, showHelp) });
