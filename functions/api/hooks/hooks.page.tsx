import type { Hook } from "../../../schemas/hook.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { Button } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, HiddenNonce, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { HookProblem } from "./hooks.rules.ts";
import { hooksWords } from "./hooks.messages.ts";

/** What came of an act on this page. */
export type HookSaid = keyof (typeof hooksWords)["vi"]["said"];

type Props = {
  readonly frame: Frame;
  readonly hooks: readonly Hook[];
  readonly said?: HookSaid | undefined;
  /** Why a test was not taken. */
  readonly why?: string;
  readonly typed?: string;
  readonly problem?: HookProblem;
};

/** Which systems are told of changes, whether they listen, and a form for one more. */
export const HooksPage = ({ frame, hooks, said, why = "", typed, problem }: Props) => {
  const { language } = frame;
  const words = hooksWords[language];
  const errors = problem ? [{ field: "url", message: words.problems[problem] }] : [];
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      {said && (
        <Notice
          kind={said === "not-taken" || said === "changed" ? "warning" : "done"}
          title={said === "not-taken" ? words.said[said](whyNot(why, language)) : words.said[said]}
        />
      )}
      <PageHead title={words.title} lead={words.lead} />
      <section aria-labelledby="known">
        <h2 id="known">{words.known}</h2>
        {hooks.length === 0 ? (
          <p class="empty">{words.none}</p>
        ) : (
          hooks.map((hook) => <KnownHook frame={frame} hook={hook} />)
        )}
      </section>
      <section aria-labelledby="new">
        <h2 id="new">{words.newTitle}</h2>
        <ConfirmStep
          frame={frame}
          action="/registry/hooks"
          act={words.add}
          back={{ href: "/registry", label: words.back }}
        >
          <TextField
            language={language}
            errors={errors}
            name="url"
            label={words.url}
            hint={words.urlHint}
            value={typed}
            maxlength={500}
          />
        </ConfirmStep>
      </section>
    </Layout>
  );
};

const KnownHook = ({ frame, hook }: { readonly frame: Frame; readonly hook: Hook }) => {
  const words = hooksWords[frame.language];
  return (
    <section aria-labelledby={hook.id}>
      <h3 id={hook.id}>{hook.url}</h3>
      <p>{stateOf(hook, frame.language)}</p>
      <p class="hint">{words.added(hook.by.name, shortDate(dayOf(hook.since)))}</p>
      <details>
        <summary>{words.secret}</summary>
        <p>{words.secretHint}</p>
        <p>
          <code>{hook.secret}</code>
        </p>
      </details>
      <HookAct frame={frame} hook={hook} kind="secondary" act="test" />
      <details>
        <summary>
          {words.ending}
          <span class="hidden"> – {hook.url}</span>
        </summary>
        <p>{words.endHint}</p>
        <HookAct frame={frame} hook={hook} kind="danger" act="end" />
      </details>
    </section>
  );
};

type HookActProps = {
  readonly frame: Frame;
  readonly hook: Hook;
  readonly kind: "danger" | "secondary";
  readonly act: "end" | "test";
};

const HookAct = ({ frame, hook, kind, act }: HookActProps) => (
  <form method="post" action="/registry/hooks" class="acts">
    <HiddenNonce frame={frame} />
    <input type="hidden" name="hook" value={hook.id} />
    <Button kind={kind} name="act" value={act}>
      {hooksWords[frame.language][act]}
      <span class="hidden"> – {hook.url}</span>
    </Button>
  </form>
);

const stateOf = ({ failing, toldAt }: Hook, language: Language): string => {
  const words = hooksWords[language];
  if (failing) {
    return words.failing(dateAndTime(failing.since, language), whyNot(failing.why, language));
  }
  return toldAt === undefined ? words.never : words.toldAt(dateAndTime(toldAt, language));
};

/** What the network or the other system said, in words. */
const whyNot = (why: string, language: Language): string => {
  const words = hooksWords[language].why;
  const [, status] = /^HTTP (\d{3})$/.exec(why) ?? [];
  if (status !== undefined) return words.refused(status);
  if (/^(ENOTFOUND|EAI_AGAIN)$/.test(why)) return words.unknownName;
  if (/CERT|SSL|TLS|VERIFY/.test(why)) return words.insecure;
  return /TIMEOUT|^no answer$/.test(why) ? words.slow : words.unreachable;
};
