import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { webhookMessages } from "./webhooks.messages.ts";
import { WebhooksPage, type WebhookNotice, webhookForm } from "./webhooks.page.tsx";
import { maxWebhooks, parseWebhookUrl } from "./webhooks.rules.ts";

const dependencies = [
  providers.callWebhook,
  providers.changes,
  providers.clock,
  providers.hasher,
  providers.webhooks,
  providers.publicUrl,
  providers.random,
];

type ManageWebhooksDeps = DepsFrom<typeof dependencies>;

/** Handles the administrator's page for listing, adding, testing and removing webhooks. */
export async function manageWebhooks(deps: ManageWebhooksDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, viewer, method, form, query } = request;
  const noticeUrl = (notice: string) => `${routes.registryWebhooks()}?said=${notice}`;
  if (method === "POST" && form.has("hook"))
    return seeOther(noticeUrl(await retryOnConflict(() => removeOrTestWebhook(deps, form))));
  const webhooks = await deps.webhooks.listActive();
  const notice = method === "GET" ? parseNotice(query.get("said")) : undefined;
  const failureReason = query.get("why") ?? "";
  return serveForm(request, {
    form: webhookForm(pageContext.language),
    render: (state) => WebhooksPage({ webhooks, notice, failureReason, form: state }),
    save: async (values) => {
      const url = parseWebhookUrl(values.url, deps.publicUrl);
      const outcome = url === undefined ? "address" : await addWebhook(deps, viewer, url);
      if (outcome === "added" || outcome === "known") return noticeUrl(outcome);
      return { errors: { url: webhookMessages[pageContext.language].problems[outcome] } };
    },
  });
}

/**
 * Adds a webhook unless its URL is registered. Simultaneous requests derive the same id, so only one is stored. A later
 * attempt takes another id, because a removed webhook keeps its own.
 */
const addWebhook = (
  { changes, clock, hasher, webhooks, random }: ManageWebhooksDeps,
  { person }: Viewer,
  url: string,
): Promise<"added" | "known" | "many"> =>
  retryOnConflict(async (attempt) => {
    const existing = await webhooks.listActive();
    if (existing.some((webhook) => webhook.url === url)) return "known";
    if (existing.length >= maxWebhooks) return "many";
    const since = clock.now();
    await webhooks.save({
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

/** Converts a base64url token to a `whsec_` secret in standard base64, which verification libraries expect. */
const toWebhookSecret = (token: string) => `whsec_${token.replaceAll("-", "+").replaceAll("_", "/")}=`;

/**
 * Removes or tests a webhook. Returns the value of the redirect's `said` parameter, followed by `&why=` after a failed
 * test.
 */
async function removeOrTestWebhook(deps: ManageWebhooksDeps, form: URLSearchParams): Promise<string> {
  const webhook = (await deps.webhooks.listActive()).find(({ id }) => id === form.get("hook"));
  if (!webhook) return "ended";
  if (form.get("act") === "end") {
    await deps.webhooks.save({ ...webhook, ended: true });
    return "ended";
  }
  const at = deps.clock.now();
  const body = JSON.stringify({ type: "test", timestamp: at, data: {} });
  const failureReason = await deps.callWebhook(webhook, { id: deps.random.id("h"), at, body });
  return failureReason === undefined ? "taken" : `not-taken&why=${encodeURIComponent(failureReason)}`;
}

const parseNotice = (value: string | null): WebhookNotice | undefined =>
  (["added", "ended", "known", "not-taken", "taken"] as const).find((notice) => notice === value);

export const handler = page({
  name: "manage-webhooks",
  for: audiences.administrators,
  run: inject(dependencies, manageWebhooks),
});
