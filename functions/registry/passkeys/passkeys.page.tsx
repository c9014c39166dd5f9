import type { Passkey } from "../../../schemas/passkey.ts";
import { Button } from "../../platform/components/button.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { askingForPasskey, PasskeyRefused } from "../../platform/components/passkey-fields.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { ownPasskeysWords } from "./passkeys.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly passkeys: readonly Passkey[];
  /** What old and new passkeys have to answer. */
  readonly challenge: string;
  readonly said?: keyof (typeof ownPasskeysWords)["vi"]["said"] | undefined;
  readonly refused?: "proof" | "nobody" | "name" | "reason";
  readonly typed?: Readonly<Record<string, string>>;
};

/** The passkeys that somebody has; adding one, removing one, and what to do when all are lost. */
export const PasskeysPage = (props: Props) => {
  const { frame, passkeys, said, refused } = props;
  const { language } = frame;
  const words = ownPasskeysWords[language];
  const errors: FieldError[] =
    refused === "name" || refused === "reason"
      ? [{ field: refused, message: words.errors[refused] }]
      : [];
  return (
    <Layout frame={frame} title={words.title} script="passkey">
      <ErrorSummary language={language} errors={errors} />
      {refused === "proof" && <PasskeyRefused language={language} />}
      {refused === "nobody" && <Notice kind="problem" title={words.nobody} />}
      {said && <Notice kind="done" title={words.said[said]} />}
      <PageHead title={words.title} lead={words.lead} />
      <section aria-labelledby="own">
        <h2 id="own">{words.own}</h2>
        {passkeys.length === 0 && <p>{words.none}</p>}
        {passkeys.length > 1 && <p>{words.byAnother}</p>}
        {passkeys.map((passkey) => (
          <OwnPasskey {...props} passkey={passkey} />
        ))}
      </section>
      <AddForm {...props} errors={errors} />
      {passkeys.length > 0 && <LostForm {...props} errors={errors} />}
    </Layout>
  );
};

type OwnProps = Props & { readonly passkey: Passkey };

const OwnPasskey = ({ frame, passkeys, challenge, passkey }: OwnProps) => {
  const { language } = frame;
  const words = ownPasskeysWords[language];
  const others = passkeys.filter(({ id }) => id !== passkey.id);
  return (
    <form method="post" action="/passkeys" {...askingForPasskey(language)}>
      <p>
        <strong>{passkey.name}</strong>, {words.since(shortDate(dayOf(passkey.addedAt)))}
      </p>
      {others.length > 0 && (
        <>
          <HiddenNonce frame={frame} />
          <input type="hidden" name="id" value={passkey.id} />
          <Proof challenge={challenge} passkeys={others} />
          <p role="alert" data-failed></p>
          <Button kind="secondary" name="act" value="remove">
            {words.remove}
            <span class="hidden"> – {passkey.name}</span>
          </Button>
        </>
      )}
    </form>
  );
};

type ProofProps = Pick<Props, "challenge" | "passkeys">;

const Proof = ({ challenge, passkeys }: ProofProps) => (
  <input
    type="hidden"
    name="proof"
    data-challenge={challenge}
    data-allow={passkeys.map(({ id }) => id).join(" ")}
  />
);

type FormProps = Props & { readonly errors: readonly FieldError[] };

const AddForm = ({ frame, passkeys, challenge, typed, errors }: FormProps) => {
  const { language, viewer } = frame;
  const words = ownPasskeysWords[language];
  return (
    <form class="confirm" method="post" action="/passkeys" {...askingForPasskey(language)}>
      <h2>{words.addTitle}</h2>
      <p>{passkeys.length === 0 ? words.addMore : words.addWithOld}</p>
      <HiddenNonce frame={frame} />
      <TextField
        language={language}
        name="name"
        label={words.name}
        hint={words.nameHint}
        value={typed?.["name"]}
        errors={errors}
        maxlength={60}
      />
      {passkeys.length > 0 && <Proof challenge={challenge} passkeys={passkeys} />}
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
        <p>{words.noScript}</p>
      </noscript>
      <p role="alert" data-failed></p>
      <div class="acts">
        <Button name="act" value="add">
          {words.add}
        </Button>
      </div>
    </form>
  );
};

const LostForm = ({ frame, typed, errors }: FormProps) => {
  const { language } = frame;
  const words = ownPasskeysWords[language];
  return (
    <form class="confirm" method="post" action="/passkeys">
      <h2>{words.lostTitle}</h2>
      <p>{words.lost}</p>
      <HiddenNonce frame={frame} />
      <TextField
        language={language}
        name="reason"
        label={words.reason}
        hint={words.reasonHint}
        value={typed?.["reason"]}
        errors={errors}
        maxlength={500}
      />
      <div class="acts">
        <Button kind="secondary" name="act" value="ask">
          {words.ask}
        </Button>
      </div>
    </form>
  );
};
