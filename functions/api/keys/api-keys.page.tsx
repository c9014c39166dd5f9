import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import {
  PasskeyFields,
  passkeyFormAttributes,
  PasskeyRejectedNotice,
  type PasskeyRequest,
} from "#functions/platform/components/forms/passkey-fields.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type ApiKey, maxApiKeys, selectKeySeats } from "#schemas/auth/api-key.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { apiKeyMessages } from "./api-keys.messages.ts";

export type KeyRefusal = "already-made" | "no-seat" | "proof" | "too-many";

type Props = {
  readonly keys: readonly ApiKey[];
  readonly form: FormState;
  readonly salt: string;
  /** Set if the viewer has a passkey. */
  readonly proof: PasskeyRequest | undefined;
  readonly refused: KeyRefusal | undefined;
  readonly isRevoked: boolean;
};

export function ApiKeysPage(props: Props) {
  const { language, viewer } = usePageContext();
  const { keys, form, proof, refused, isRevoked } = props;
  const messages = apiKeyMessages[language];
  const hasSeat = viewer !== undefined && viewer.seats.length > 0;
  return (
    <Layout title={messages.title} script={proof ? "passkey" : []}>
      <FormProblems form={form} />
      {refused === "proof" && <PasskeyRejectedNotice />}
      {refused === "too-many" && <Notice kind="problem" title={messages.tooMany(maxApiKeys)} />}
      {refused === "already-made" && <Notice kind="problem" title={messages.alreadyMade} />}
      {isRevoked && <Notice kind="done" title={messages.revoked} />}
      <PageHead title={messages.title} lead={messages.lead} />
      <section aria-labelledby="own">
        <h2 id="own">{messages.own}</h2>
        {keys.length === 0 ? (
          <p>{messages.none}</p>
        ) : (
          <ul class="tasks">
            {keys.map((apiKey) => (
              <KeyItem apiKey={apiKey} />
            ))}
          </ul>
        )}
      </section>
      {hasSeat ? <MakeForm {...props} /> : <p>{messages.needsSeat}</p>}
    </Layout>
  );
}

function KeyItem({ apiKey }: { readonly apiKey: ApiKey }) {
  const { language, viewer } = usePageContext();
  const messages = apiKeyMessages[language];
  const { id, name, maySubmit, createdAt, expires } = apiKey;
  const period = messages.period(formatShortDate(toLocalDate(createdAt)), formatShortDate(toLocalDate(expires)));
  return (
    <li>
      <div>
        <strong>{name}</strong>
        <p class="hint">
          {maySubmit ? messages.submits : messages.reads}; {period}.
        </p>
        {selectKeySeats(apiKey, viewer?.seats ?? []).length === 0 && <p>{messages.seatsEnded}</p>}
      </div>
      <form method="post" action={routes.apiKeys()}>
        <CsrfField />
        <Button kind="secondary" name="revoke" value={id}>
          {messages.revoke}
          <span class="hidden"> – {name}</span>
        </Button>
      </form>
    </li>
  );
}

function MakeForm({ form, salt, proof }: Props) {
  const { language } = usePageContext();
  const messages = apiKeyMessages[language];
  return (
    <form class="confirm" method="post" action={routes.apiKeys()} {...(proof && passkeyFormAttributes(language))}>
      <h2>{messages.makeTitle}</h2>
      <CsrfField />
      <input type="hidden" name="salt" value={salt} />
      <FormFields form={form} />
      {proof && <PasskeyFields proof={proof} />}
      <div class="acts">
        <Button>{messages.make}</Button>
      </div>
    </form>
  );
}

export function NewApiKeyPage({ name, secret }: { readonly name: string; readonly secret: string }) {
  const messages = apiKeyMessages[usePageContext().language];
  return (
    <Layout title={messages.secret} script="secret">
      <PageHead title={messages.madeTitle(name)} lead={messages.copyNow} />
      <p>
        <code>{secret}</code>
      </p>
      <p class="action">
        <a href={routes.apiKeys()}>{messages.back}</a>
      </p>
    </Layout>
  );
}
