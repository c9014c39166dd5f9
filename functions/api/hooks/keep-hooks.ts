import type { Hook } from "../../../schemas/hook.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, StaleWrite } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { HooksPage, type HookSaid } from "./hooks.page.tsx";
import { newHookUrl } from "./hooks.rules.ts";

const dependencies = [
  providers.callHook,
  providers.changes,
  providers.clock,
  providers.hooks,
  providers.publicUrl,
  providers.random,
];

type Keeping = DepsFrom<typeof dependencies>;

/** Lets an administrator say which systems of other offices are told of changes, and try whether they listen. */
export const keepHooks =
  (world: Keeping) =>
  async ({ frame, viewer, method, form, query }: SignedInVisit): Promise<Reply> => {
    if (!seatOf(viewer, ["administrator"])) throw new Forbidden("administrator");
    const known = await world.hooks.all();
    if (method === "GET") {
      const why = query.get("why") ?? "";
      return show(HooksPage({ frame, hooks: known, said: saidOf(query.get("said")), why }));
    }
    const chosen = known.find(({ id }) => id === form.get("hook"));
    if (chosen) return seeOther(`/registry/hooks?said=${await alter(world, chosen, form)}`);
    if (form.has("hook")) return seeOther("/registry/hooks?said=ended");

    const typed = form.get("url") ?? "";
    const read = newHookUrl(typed, known, world.publicUrl);
    if ("problem" in read) {
      const { problem } = read;
      return show(HooksPage({ frame, hooks: known, typed, problem }), 422);
    }
    await world.hooks.save(newHook(world, viewer, read.url));
    return seeOther("/registry/hooks?said=added");
  };

const newHook = (
  { changes, clock, random }: Pick<World, "changes" | "clock" | "random">,
  { person }: Viewer,
  url: string,
): Hook => {
  const since = clock.now();
  return {
    id: random.id("h"),
    url,
    secret: secretOf(random.token()),
    since,
    version: 0,
    by: { personId: person.id, name: person.name },
    told: changes.placeAt(since),
  };
};

/** A token in the plain alphabet of base 64, as the libraries that check it want it. */
const secretOf = (token: string) => `whsec_${token.replaceAll("-", "+").replaceAll("_", "/")}=`;

/** What came of it, as the next page is told. */
const alter = async (world: Keeping, hook: Hook, form: URLSearchParams): Promise<string> => {
  if (form.get("act") === "end") {
    try {
      await world.hooks.save({ ...hook, ended: true });
      return "ended";
    } catch (error) {
      if (error instanceof StaleWrite) return "changed";
      throw error;
    }
  }
  const at = world.clock.now();
  const body = JSON.stringify({ type: "test", timestamp: at, data: {} });
  const why = await world.callHook(hook, { id: world.random.id("h"), at, body });
  return why === undefined ? "taken" : `not-taken&why=${encodeURIComponent(why)}`;
};

const saidOf = (said: string | null): HookSaid | undefined =>
  (["added", "changed", "ended", "not-taken", "taken"] as const).find((one) => one === said);

export const handler = page({
  name: "keep-hooks",
  for: "signed-in",
  run: inject(dependencies, keepHooks),
});
