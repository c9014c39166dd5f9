import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { helpRoles } from "#functions/platform/site/navigation.rules.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { HelpPage } from "./help.page.tsx";

export async function showHelp({ params, pageContext }: PageRequest<{ role: string }>): Promise<Reply> {
  const helpRole = helpRoles.find((role) => role === params.role);
  if (!helpRole) throw new NotFound("There is no help page for this role");
  return await htmlReply(pageContext, HelpPage, { helpRole });
}

export const handler = page({ name: "show-help", for: "everyone", run: showHelp });
