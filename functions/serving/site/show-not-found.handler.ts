import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { routes } from "#schemas/routes/routes.ts";
import { redirectCopiedAddress } from "../http/copied-address.ts";
import { unknownApiPath } from "../http/problem-details.ts";
import { page, type PageRequest } from "../page.ts";

/** Responds with the 404 page to a path that matches no route, unless it is a miscopied address of a decision. */
export function showNotFound({ pageContext }: Pick<PageRequest, "pageContext">): Promise<Reply> {
  // No route of the API matches its root with a slash.
  if (pageContext.path.startsWith(`${routes.api()}/`)) return Promise.resolve(unknownApiPath());

  const redirect = redirectCopiedAddress(pageContext);
  return redirect ? Promise.resolve(redirect) : Promise.reject(new NotFound("No route matches the path"));
}

export const handler = page({ name: "show-not-found", for: "everyone", run: showNotFound });
