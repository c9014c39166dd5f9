import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { HomePage } from "#functions/platform/site/home.page.tsx";
import { withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { workDependencies } from "#functions/work/records/work-deps.ts";
import { TasksPage } from "./home.page.tsx";
import { loadHome, loadOpenSeasons } from "./load-home.ts";

const dependencies = [...workDependencies, providers.hasher, providers.peopleLists, providers.random];

/** Shows a signed-in person their tasks. A visitor, or someone without any, gets the public page. */
export async function showHome(deps: DepsFrom<typeof dependencies>, request: PageRequest): Promise<Reply> {
  const { pageContext, query } = request;
  const { viewer } = pageContext;
  if (viewer) {
    const [view, openSeasons] = await Promise.all([
      loadHome(deps, viewer, pageContext, query),
      loadOpenSeasons(deps, viewer),
    ]);
    const hasSeatOrTask = view.viewer.seats.length > 0 || view.rows.length > 0;
    if (hasSeatOrTask) return htmlReply(pageContext, TasksPage, { ...view, openSeasons });
  }

  return withBrowserCookie(request, deps.random, await htmlReply(pageContext, HomePage, {}));
}

export const handler = page({
  name: "show-home",
  for: "everyone",
  run: inject(dependencies, showHome),
});
