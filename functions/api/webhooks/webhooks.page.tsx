import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { type StateOf, defineForm } from "#functions/platform/forms/form.rules.ts";
import type { Webhook } from "#schemas/messaging/webhook.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime, toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { webhookMessages } from "./webhooks.messages.ts";

/** The form that adds a webhook. The handler checks the URL with `parseWebhookUrl`. */
export function webhookForm(language: Language) {
  const { url: label, urlHint: hint, problems } = webhookMessages[language];
  return defineForm(language, {
    url: field.note({ label, hint, error: problems.address, maxChars: 500 }),
  });
}

/** Key of the notice shown after an action on the webhooks page. */
export type WebhookNotice = keyof (typeof webhookMessages)["vi"]["said"];

type Props = {
  readonly webhooks: readonly Webhook[];
  readonly notice?: WebhookNotice | undefined;
  /** Why the test delivery failed. */
  readonly failureReason?: string;
  readonly form: StateOf<typeof webhookForm>;
};

/** Renders the registered webhooks with their delivery status, and a form to add one. */
export function WebhooksPage({ webhooks, notice, failureReason = "", form }: Props) {
  const { language } = usePageContext();
  const messages = webhookMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {notice && (
        <Notice
          kind={notice === "not-taken" ? "warning" : "done"}
          title={
            notice === "not-taken"
              ? messages.said[notice](formatFailureReason(failureReason, language))
              : messages.said[notice]
          }
        />
      )}
      <PageHead title={messages.title} lead={messages.lead} />
      <section aria-labelledby="known">
        <h2 id="known">{messages.known}</h2>
        {webhooks.length === 0 ? (
          <p class="empty">{messages.none}</p>
        ) : (
          webhooks.map((webhook) => <WebhookDetails webhook={webhook} />)
        )}
      </section>
      <section aria-labelledby="new">
        <h2 id="new">{messages.newTitle}</h2>
        <ConfirmStep
          action={routes.registryWebhooks()}
          submitLabel={messages.add}
          back={{ href: routes.registry(), label: messages.back }}
        >
          <FormFields form={form} />
        </ConfirmStep>
      </section>
    </Layout>
  );
}

function WebhookDetails({ webhook }: { readonly webhook: Webhook }) {
  const { language } = usePageContext();
  const messages = webhookMessages[language];
  return (
    <section aria-labelledby={webhook.id}>
      <h3 id={webhook.id}>{webhook.url}</h3>
      <p>{formatDeliveryStatus(webhook, language)}</p>
      <p class="hint">{messages.added(webhook.by.name, formatShortDate(toLocalDate(webhook.since)))}</p>
      <details>
        <summary>{messages.secret}</summary>
        <p>{messages.secretHint}</p>
        <p>
          <code>{webhook.secret}</code>
        </p>
      </details>
      <WebhookActionForm webhook={webhook} kind="secondary" act="test" />
      <details>
        <summary>
          {messages.ending}
          <span class="hidden"> – {webhook.url}</span>
        </summary>
        <p>{messages.endHint}</p>
        <WebhookActionForm webhook={webhook} kind="danger" act="end" />
      </details>
    </section>
  );
}

type WebhookActionFormProps = {
  readonly webhook: Webhook;
  readonly kind: "danger" | "secondary";
  readonly act: "end" | "test";
};

function WebhookActionForm({ webhook, kind, act }: WebhookActionFormProps) {
  const { language } = usePageContext();
  return (
    <form method="post" action={routes.registryWebhooks()} class="acts">
      <CsrfField />
      <input type="hidden" name="hook" value={webhook.id} />
      <Button kind={kind} name="act" value={act}>
        {webhookMessages[language][act]}
        <span class="hidden"> – {webhook.url}</span>
      </Button>
    </form>
  );
}

function formatDeliveryStatus({ failing, toldAt }: Webhook, language: Language): string {
  const messages = webhookMessages[language];
  if (failing) {
    return messages.failing(formatDateTime(failing.since, language), formatFailureReason(failing.why, language));
  }
  return toldAt === undefined ? messages.never : messages.toldAt(formatDateTime(toldAt, language));
}

/** Translates a network error code or HTTP status into a message for the administrator. */
function formatFailureReason(why: string, language: Language): string {
  const messages = webhookMessages[language].why;
  const [, status] = /^HTTP (\d{3})$/.exec(why) ?? [];
  if (status !== undefined) return messages.refused(status);
  if (/^(ENOTFOUND|EAI_AGAIN)$/.test(why)) return messages.unknownName;
  if (/CERT|EPROTO|SSL|TLS|VERIFY/.test(why)) return messages.insecure;
  return /TIMEOUT|^no answer$/.test(why) ? messages.slow : messages.unreachable;
}
