import * as providers from "../../adapters/providers.ts";
import { withBrowserCookie } from "../browser-cookie.ts";
import { type DepsFrom, inject } from "../inject.ts";
import { page, type PageRequest } from "../page.ts";
import { seeOther, htmlReply, type Reply } from "../reply.ts";
import { HomePage } from "./home.page.tsx";
import { navigationItemsFor } from "./navigation.rules.ts";

const dependencies = [providers.random];

/** Renders the home page, or redirects a viewer who holds a seat to their landing page. */
const showHome =
  ({ random }: DepsFrom<typeof dependencies>) =>
  async (request: PageRequest): Promise<Reply> => {
    const { pageContext } = request;
    const [landingPage] = navigationItemsFor(pageContext.viewer);
    if (landingPage) return seeOther(landingPage.href);
    return withBrowserCookie(request, random, await htmlReply(HomePage({ pageContext })));
  };

export const handler = page({
  name: "show-home",
  for: "everyone",
  run: inject(dependencies, showHome),
});
