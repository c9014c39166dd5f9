import type { Webhook } from "../../../schemas/webhook.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { Forbidden, StaleWrite } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findViewerSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import type { Deps } from "../../ports/deps.ts";
import { HooksPage, type HookNotice } from "./hooks.page.tsx";
import { validateNewHookUrl } from "./hooks.rules.ts";

const dependencies = [
  providers.callHook,
  providers.changes,
  providers.clock,
  providers.hooks,
  providers.publicUrl,
  providers.random,
];

type ManageHooksDeps = DepsFrom<typeof dependencies>;

/** Handles the administrator's page for listing, adding, testing and removing webhooks. */
export const manageHooks =
  (deps: ManageHooksDeps) =>
  async ({ pageContext, viewer, method, form, query }: SignedInRequest): Promise<Reply> => {
    if (!findViewerSeat(viewer, ["administrator"]))
      throw new Forbidden("Only an administrator may manage webhooks");
    const existing = await deps.hooks.listActive();
    if (method === "GET") {
      const failureReason = query.get("why") ?? "";
      return htmlReply(
        HooksPage({
          pageContext,
          hooks: existing,
          notice: parseNotice(query.get("said")),
          failureReason,
        }),
      );
    }
    const chosen = existing.find(({ id }) => id === form.get("hook"));
    if (chosen)
      return seeOther(`/registry/hooks?said=${await removeOrTestHook(deps, chosen, form)}`);
    if (form.has("hook")) return seeOther("/registry/hooks?said=ended");

    const urlInput = form.get("url") ?? "";
    const validated = validateNewHookUrl(urlInput, existing, deps.publicUrl);
    if ("problem" in validated) {
      const { problem } = validated;
      return htmlReply(
        HooksPage({ pageContext, hooks: existing, formInput: urlInput, problem }),
        422,
      );
    }
    await deps.hooks.save(buildHook(deps, viewer, validated.url));
    return seeOther("/registry/hooks?said=added");
  };

const buildHook = (
  { changes, clock, random }: Pick<Deps, "changes" | "clock" | "random">,
  { person }: Viewer,
  url: string,
): Webhook => {
  const since = clock.now();
  return {
    id: random.id("h"),
    url,
    secret: toWebhookSecret(random.token()),
    since,
    version: 0,
    by: { personId: person.id, name: person.name },
    told: changes.getCursorAt(since),
  };
};

/**
 * Converts a base64url token to a `whsec_` secret in standard base64, which verification libraries
 * expect.
 */
const toWebhookSecret = (token: string) =>
  `whsec_${token.replaceAll("-", "+").replaceAll("_", "/")}=`;

/**
 * Removes or tests a webhook. Returns the value of the redirect's `said` parameter, followed by
 * `&why=` after a failed test.
 */
const removeOrTestHook = async (
  deps: ManageHooksDeps,
  hook: Webhook,
  form: URLSearchParams,
): Promise<string> => {
  if (form.get("act") === "end") {
    try {
      await deps.hooks.save({ ...hook, ended: true });
      return "ended";
    } catch (error) {
      if (error instanceof StaleWrite) return "changed";
      throw error;
    }
  }
  const at = deps.clock.now();
  const body = JSON.stringify({ type: "test", timestamp: at, data: {} });
  const failureReason = await deps.callHook(hook, { id: deps.random.id("h"), at, body });
  return failureReason === undefined
    ? "taken"
    : `not-taken&why=${encodeURIComponent(failureReason)}`;
};

const parseNotice = (value: string | null): HookNotice | undefined =>
  (["added", "changed", "ended", "not-taken", "taken"] as const).find((notice) => notice === value);

export const handler = page({
  name: "manage-hooks",
  for: "signed-in",
  run: inject(dependencies, manageHooks),
});
