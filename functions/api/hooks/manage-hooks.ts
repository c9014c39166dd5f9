import type { Webhook } from "../../../schemas/messaging/webhook.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import * as providers from "../../adapters/providers.ts";
import { withErrors } from "../../platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { HooksPage, type HookNotice } from "./hooks.page.tsx";
import { hookForm } from "./hook-form.rules.ts";
import { hooksMessages } from "./hooks.messages.ts";
import { maxHooks, parseHookUrl } from "./hooks.rules.ts";

const dependencies = [
  providers.callHook,
  providers.changes,
  providers.clock,
  providers.hasher,
  providers.hooks,
  providers.publicUrl,
  providers.random,
];

type ManageHooksDeps = DepsFrom<typeof dependencies>;

/** Handles the administrator's page for listing, adding, testing and removing webhooks. */
export async function manageHooks(
  deps: ManageHooksDeps,
  { pageContext, viewer, method, form, query }: SignedInRequest,
): Promise<Reply> {
  const existing = await deps.hooks.listActive();
  const definition = hookForm(pageContext.language);
  if (method === "GET") {
    const failureReason = query.get("why") ?? "";
    return htmlReply(
      HooksPage({
        pageContext,
        hooks: existing,
        notice: parseNotice(query.get("said")),
        failureReason,
        form: definition.blank(),
      }),
    );
  }
  const chosen = existing.find(({ id }) => id === form.get("hook"));
  if (chosen)
    return seeOther(`${routes.registryHooks()}?said=${await removeOrTestHook(deps, chosen, form)}`);
  if (form.has("hook")) return seeOther("/registry/hooks?said=ended");

  const parsed = definition.parse(form);
  const url = parsed.values && parseHookUrl(parsed.values.url, deps.publicUrl);
  const outcome = url === undefined ? "address" : await addHook(deps, viewer, url);
  if (outcome === "added" || outcome === "known")
    return seeOther(`${routes.registryHooks()}?said=${outcome}`);
  const refused = withErrors(parsed, {
    url: parsed.values && hooksMessages[pageContext.language].problems[outcome],
  });
  return htmlReply(HooksPage({ pageContext, hooks: existing, form: refused }), 422);
}

/**
 * Adds a webhook unless its URL is registered. Simultaneous requests derive the same id, so only one
 * is stored. A later attempt takes another id, because a removed webhook keeps its own.
 */
const addHook = (
  { changes, clock, hasher, hooks, random }: ManageHooksDeps,
  { person }: Viewer,
  url: string,
): Promise<"added" | "known" | "many"> =>
  retryOnConflict(async (attempt) => {
    const existing = await hooks.listActive();
    if (existing.some((hook) => hook.url === url)) return "known";
    if (existing.length >= maxHooks) return "many";
    const since = clock.now();
    await hooks.save({
      id: `h-${hasher(`${url} ${toLocalDate(since)} ${attempt}`).slice(0, 16)}`,
      url,
      secret: toWebhookSecret(random.token()),
      since,
      version: 0,
      by: { personId: person.id, name: person.name },
      told: changes.getCursorAt(since),
    });
    return "added";
  });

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
  (["added", "changed", "ended", "known", "not-taken", "taken"] as const).find(
    (notice) => notice === value,
  );

export const handler = page({
  name: "manage-hooks",
  for: audiences.administrators,
  run: inject(dependencies, manageHooks),
});
