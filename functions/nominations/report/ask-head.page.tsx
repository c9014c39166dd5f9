import type { Confirmed } from "../../../schemas/dossier.ts";
import { type DrawnSlot, drawnSlots } from "../../../schemas/catalogue/slots.ts";
import type { LetterPaper } from "../../../schemas/papers/letter-paper.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { askedHead } from "../checklist.rules.ts";
import { answerPlace, type MissingAnswer } from "../describe/report.rules.ts";
import { LetterText } from "./letter-text.page.tsx";
import type { HeadError, TypedHead } from "./read-head.rules.ts";
import { reportWords } from "./report.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly owner: Pick<Organisation, "name">;
  readonly mayConfirm: boolean;
  readonly missing: readonly MissingAnswer[];
  /** The unit has yet to score itself. */
  readonly unscored: boolean;
  readonly papers: Readonly<Record<DrawnSlot, LetterPaper>>;
  /** Digest of what is shown. */
  readonly seen: string;
  readonly open: readonly DrawnSlot[];
  readonly confirmed: Confirmed | undefined;
  readonly reopened: boolean;
  /** The mail to the head did not arrive. */
  readonly cameBack: boolean;
  readonly changed: boolean;
  readonly typed: TypedHead;
  readonly errors: readonly HeadError[];
};

/** The papers that were made of the answers, and the one question that is left: who answers for them. */
export const AskHeadPage = (props: Props) => {
  const { frame, nomination, missing, unscored, open, errors } = props;
  const { language } = frame;
  const words = reportWords[language];
  const here = `/nominations/${nomination.id}`;
  const [unanswered] = missing;
  const toScore = open.length > 0 && !unanswered && unscored;
  const toConfirm = open.length > 0 && !unanswered && !unscored;
  const waits = askedHead(nomination) !== undefined && !props.cameBack && errors.length === 0;
  const mistakes = errors.map(({ field, word }) => ({ field, message: words.errors[word] }));
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <Standing {...props} />
      <PageHead
        title={words.title}
        over={nomination.nominee.name}
        {...(toConfirm && !waits && { lead: words.ready })}
      />
      {toScore && (
        <>
          <Notice kind="info" title={words.scoreTitle}>
            <p>{words.score}</p>
          </Notice>
          <div class="acts">
            <ButtonLink href={`${here}/scores`}>{words.toScore}</ButtonLink>
            <a href={here}>{words.back}</a>
          </div>
        </>
      )}
      {toConfirm && !waits && <WhoIsHead {...props} mistakes={mistakes} />}
      {toConfirm && waits && (
        <>
          <div class="acts">
            <ButtonLink href={here}>{words.back}</ButtonLink>
          </div>
          <details>
            <summary>{words.askAgain}</summary>
            <WhoIsHead {...props} mistakes={mistakes} />
          </details>
        </>
      )}
      {open.length === 0 && (
        <div class="acts">
          <ButtonLink href={here}>{words.back}</ButtonLink>
        </div>
      )}
      {open.length > 0 && unanswered && (
        <div class="acts">
          <ButtonLink href={`${here}/${answerPlace(unanswered)}`}>{words.fill}</ButtonLink>
          <a href={here}>{words.back}</a>
        </div>
      )}
      {missing.length === 0 && (
        <section aria-label={words.title}>
          {drawnSlots.map((slot) => (
            <details>
              <summary>{words.read[slot]}</summary>
              <LetterText paper={props.papers[slot]} />
            </details>
          ))}
          <p>
            <a href={`${here}/details`}>{words.change}</a>
          </p>
        </section>
      )}
      {toConfirm && (
        <details>
          <summary>{words.own}</summary>
          <p>{words.ownLead}</p>
          <ul>
            {drawnSlots.map((slot) => (
              <li>
                <a href={`${here}/report?print=${slot}`}>{words.download[slot]}</a>
              </li>
            ))}
            <li>
              <a href={`${here}/files#submission-letter`}>{words.upload}</a>
            </li>
          </ul>
        </details>
      )}
    </Layout>
  );
};

/** What became of the papers so far. */
const Standing = (props: Props) => {
  const { frame, nomination, missing, open, confirmed, reopened, changed } = props;
  const { language } = frame;
  const words = reportWords[language];
  const { head } = nomination;
  const asked = askedHead(nomination);
  if (open.length === 0) {
    return (
      <Notice kind="done" title={words.doneTitle}>
        {confirmed && (
          <p>
            {words.confirmedBy(confirmed.by, dateAndTime(confirmed.at, language))} {words.reopens}
          </p>
        )}
      </Notice>
    );
  }
  return (
    <>
      {changed && (
        <Notice kind="warning" title={words.link.changedTitle}>
          <p>{words.link.changed}</p>
        </Notice>
      )}
      {reopened && asked === undefined && (
        <Notice kind="warning" title={words.reopenedTitle}>
          <p>{words.reopened}</p>
        </Notice>
      )}
      {missing.length > 0 && (
        <Notice kind="info" title={words.missingTitle}>
          <ul>
            {missing.map(({ part, key, label }) => (
              <li>
                <a href={`/nominations/${nomination.id}/details?part=${part}#${key}`}>
                  {label[language]}
                </a>
              </li>
            ))}
          </ul>
          <p>{words.missing}</p>
        </Notice>
      )}
      {missing.length === 0 &&
        head &&
        asked !== undefined &&
        (props.cameBack ? (
          <Notice kind="warning" title={words.cameBackTitle(head.email)}>
            <p>{words.cameBack}</p>
          </Notice>
        ) : (
          <Notice kind="info" title={words.askedTitle(asked)}>
            <p>{words.asked(head.email)}</p>
          </Notice>
        ))}
    </>
  );
};

type WhoProps = Props & { readonly mistakes: readonly FieldError[] };

const WhoIsHead = (props: WhoProps) => {
  const { frame, nomination, owner, mayConfirm, typed, seen, mistakes } = props;
  const { language } = frame;
  const words = reportWords[language];
  return (
    <form method="post" action={`/nominations/${nomination.id}/report`} class="confirm">
      <HiddenNonce frame={frame} />
      <input type="hidden" name="seen" value={seen} />
      <input type="hidden" name="shown" value={String(nomination.version)} />
      {mayConfirm ? (
        <RadioGroup
          language={language}
          name="who"
          label={words.who(owner.name)}
          value={typed.who}
          errors={mistakes}
          options={[
            { value: "me", label: words.me },
            { value: "other", label: words.other, more: <OtherHead {...props} /> },
          ]}
        />
      ) : (
        <>
          <input type="hidden" name="who" value="other" />
          <OtherHead {...props} />
        </>
      )}
      <Button>{words.act}</Button>
    </form>
  );
};

const OtherHead = ({ frame: { language }, typed, mistakes }: WhoProps) => {
  const words = reportWords[language];
  return (
    <>
      <TextField
        language={language}
        name="headName"
        label={words.name}
        value={typed.name}
        errors={mistakes}
        maxlength={120}
      />
      <TextField
        language={language}
        name="headEmail"
        type="email"
        label={words.email}
        hint={words.emailHint}
        value={typed.email}
        errors={mistakes}
        maxlength={200}
      />
    </>
  );
};
