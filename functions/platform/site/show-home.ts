import * as providers from "../../adapters/providers.ts";
import { toKnownBrowser } from "../browser.ts";
import { type DepsFrom, inject } from "../inject.ts";
import { page, type Visit } from "../page.ts";
import { seeOther, show, type Reply } from "../reply.ts";
import { HomePage } from "./home.page.tsx";
import { destinationsOf } from "./navigation.rules.ts";

const dependencies = [providers.random];

/** The first page; somebody who holds a seat is sent on to where their work is. */
const showHome =
  ({ random }: DepsFrom<typeof dependencies>) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame } = visit;
    const [first] = destinationsOf(frame.viewer);
    if (first) return seeOther(first.href);
    return toKnownBrowser(visit, random, await show(HomePage({ frame })));
  };

export const handler = page({
  name: "show-home",
  for: "everyone",
  run: inject(dependencies, showHome),
});
