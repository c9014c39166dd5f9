import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { passkeyFormAttributes, PasskeyRejectedNotice } from "#functions/platform/components/forms/passkey-fields.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { Passkey } from "#schemas/auth/passkey.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { standInMessages } from "../../seats/stand-in/stand-in.messages.ts";
import { listCoveredSeats } from "../../seats/stand-in/stand-in.rules.ts";
import { ownPasskeysMessages } from "./passkeys.messages.ts";

type Props = {
  readonly passkeys: readonly Passkey[];
  /** WebAuthn challenge for both existing and new passkeys. */
  readonly challenge: string;
  readonly notice?: keyof (typeof ownPasskeysMessages)["vi"]["notices"] | undefined;
  readonly refused?: "proof" | "nobody" | undefined;
  readonly addForm: FormState;
  readonly lostForm: FormState;
};

/** Renders the user's passkeys, with forms to add one, remove one, or request removal when all are lost. */
export function PasskeysPage(props: Props) {
  const { language, viewer } = usePageContext();
  const { passkeys, notice, refused } = props;
  const messages = ownPasskeysMessages[language];
  return (
    <Layout title={messages.title} script="passkey">
      <FormProblems form={props.addForm} />
      <FormProblems form={props.lostForm} />
      {refused === "proof" && <PasskeyRejectedNotice />}
      {refused === "nobody" && <Notice kind="problem" title={messages.nobody} />}
      {notice && <Notice kind="done" title={messages.notices[notice]} />}
      <PageHead title={messages.title} lead={messages.lead} />
      <section aria-labelledby="own">
        <h2 id="own">{messages.own}</h2>
        {passkeys.length === 0 && <p>{messages.none}</p>}
        {passkeys.length > 1 && <p>{messages.byAnother}</p>}
        {passkeys.length > 0 && (
          <ul class="tasks">
            {passkeys.map((passkey) => (
              <PasskeyItem {...props} passkey={passkey} />
            ))}
          </ul>
        )}
      </section>
      <AddForm {...props} />
      {passkeys.length > 0 && <LostForm {...props} />}
      {listCoveredSeats(viewer?.seats ?? []).length > 0 && (
        <p class="action">
          <a href={routes.standIn()}>{standInMessages[language].title}</a>
        </p>
      )}
      <p class="action">
        <a href={routes.apiKeys()}>{messages.apiKeys}</a>
      </p>
    </Layout>
  );
}

type PasskeyItemProps = Props & { readonly passkey: Passkey };

function PasskeyItem({ passkeys, challenge, passkey }: PasskeyItemProps) {
  const { language } = usePageContext();
  const messages = ownPasskeysMessages[language];
  const others = passkeys.filter(({ id }) => id !== passkey.id);
  return (
    <li>
      <div>
        <strong>{passkey.name}</strong>
        <p class="hint">{messages.since(formatShortDate(toLocalDate(passkey.addedAt)))}</p>
      </div>
      {others.length > 0 && (
        <form method="post" action={routes.passkeys()} {...passkeyFormAttributes(language)}>
          <CsrfField />
          <input type="hidden" name="id" value={passkey.id} />
          <PasskeyProofInput challenge={challenge} passkeys={others} />
          <p role="alert" data-failed></p>
          <Button kind="secondary" name="act" value="remove">
            {messages.remove}
            <span class="hidden"> – {passkey.name}</span>
          </Button>
        </form>
      )}
    </li>
  );
}

type PasskeyProofInputProps = Pick<Props, "challenge" | "passkeys">;

const PasskeyProofInput = ({ challenge, passkeys }: PasskeyProofInputProps) => (
  <input type="hidden" name="proof" data-challenge={challenge} data-allow={passkeys.map(({ id }) => id).join(" ")} />
);

function AddForm({ passkeys, challenge, addForm }: Props) {
  const { language, viewer } = usePageContext();
  const messages = ownPasskeysMessages[language];
  return (
    <form class="confirm" method="post" action={routes.passkeys()} {...passkeyFormAttributes(language)}>
      <h2>{messages.addTitle}</h2>
      <p>{passkeys.length === 0 ? messages.addMore : messages.addWithOld}</p>
      <CsrfField />
      <FormFields form={addForm} />
      {passkeys.length > 0 && <PasskeyProofInput challenge={challenge} passkeys={passkeys} />}
      <input
        type="hidden"
        name="made"
        data-challenge={challenge}
        data-site="Suy Tôn"
        data-person={viewer?.person.id}
        data-address={viewer?.person.email}
        data-exclude={passkeys.map(({ id }) => id).join(" ")}
      />
      <noscript>
        <p>{messages.noScript}</p>
      </noscript>
      <p role="alert" data-failed></p>
      <div class="acts">
        <Button name="act" value="add">
          {messages.add}
        </Button>
      </div>
    </form>
  );
}

function LostForm({ lostForm }: Props) {
  const { language } = usePageContext();
  const messages = ownPasskeysMessages[language];
  return (
    <form class="confirm" method="post" action={routes.passkeys()}>
      <h2>{messages.lostTitle}</h2>
      <p>{messages.lost}</p>
      <CsrfField />
      <FormFields form={lostForm} />
      <div class="acts">
        <Button kind="secondary" name="act" value="ask">
          {messages.ask}
        </Button>
      </div>
    </form>
  );
}
