import type { Awardee, Decision } from "../../../schemas/decision.ts";
import type { DecisionPaper } from "../../../schemas/papers/paper.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { untickedError } from "../../platform/components/consent.tsx";
import { CheckboxField, ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import {
  askingForPasskey,
  type AskedProof,
  PasskeyFields,
  PasskeyRefused,
} from "../../platform/components/passkey-fields.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import {
  decisionNumber,
  verifyPath,
  yearOf,
} from "../../../schemas/rules/decision-number.rules.ts";
import { nameOfDecision } from "../decision-names.rules.ts";
import { DecisionText } from "../decision-text.page.tsx";
import type { DraftPart } from "./shown-draft.rules.ts";
import { signWords } from "./sign.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly decision: Decision;
  readonly season: string;
  /** Absent when nobody is left on the list. */
  readonly paper: DecisionPaper | undefined;
  /** Names the draft that is shown; the form brings it back. */
  readonly shown: string;
  readonly gone: readonly Awardee[];
  /** Who keeps it from being signed. */
  readonly frozen: readonly Awardee[];
  /** Whom the reader may not honour. */
  readonly own: readonly Awardee[];
  /** What changed between the showing and the signing; undefined when nothing was refused. */
  readonly changed: readonly DraftPart[] | undefined;
  /** What the signer's passkey has to answer, where there is one; and whether it just did not. */
  readonly proof?: AskedProof;
  readonly unproven?: boolean;
  /** The form was submitted without the choice to sign. */
  readonly unticked?: boolean;
};

/** The decision as it will be, what signing it does, and the choice to sign. */
export const SignDecisionPage = (props: Props) => {
  const { frame, decision, season, paper, gone, changed, proof } = props;
  const { language } = frame;
  const words = signWords[language];
  const due = longDate(dayOf(decision.due ?? decision.openedAt), language);
  const names = gone.map(({ nominee }) => nominee.name).join("; ");
  if (!paper) {
    return (
      <Layout frame={frame} title={words.nobodyTitle}>
        <PageHead title={words.nobodyTitle} over={season} lead={words.nobody} />
      </Layout>
    );
  }
  const hindering = (["frozen", "own"] as const).find((why) => props[why].length > 0);
  if (hindering) {
    const { title: stopped, lead, next } = words.hindered[hindering];
    const concerned = props[hindering].map(({ nominee }) => nominee.name).join("; ");
    return (
      <Layout frame={frame} title={stopped}>
        <PageHead title={stopped} over={season} lead={lead(concerned)} />
        <SummaryList rows={[{ label: words.award, value: nameOfDecision(decision, language) }]} />
        <p>{next}</p>
      </Layout>
    );
  }
  const errors = props.unticked === true ? [untickedError("action", language)] : [];
  return (
    <Layout frame={frame} title={words.title} {...(proof && { script: "passkey" })}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.title} over={season} lead={words.asks(due)} />
      {props.unproven === true && <PasskeyRefused language={language} />}
      {changed && (
        <Notice kind="problem" title={words.changedTitle}>
          <p>{words.changed(changed.map((part) => words.parts[part]).join("; "))}</p>
        </Notice>
      )}
      {gone.length > 0 && (
        <Notice kind="warning" title={words.goneTitle}>
          <p>{words.gone(names)}</p>
        </Notice>
      )}
      <SummaryList
        rows={[
          { label: words.award, value: nameOfDecision(decision, language) },
          {
            label: decision.amends ? words.concerned : words.count,
            value: counted(decision.awardees, language),
          },
          { label: words.due, value: due },
        ]}
      />
      <section aria-labelledby="text">
        <h2 id="text">{words.textTitle}</h2>
        <p>
          <a href={`${pathOf(frame)}/draft.pdf`}>{words.draft}</a>
        </p>
        <DecisionText paper={paper} />
      </section>
      <form
        class="confirm"
        method="post"
        action={pathOf(frame)}
        {...(proof && askingForPasskey(language, "sign"))}
      >
        <h2>{words.actTitle}</h2>
        <p>{words.consequence}</p>
        <p>{words.notYet}</p>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="shown" value={props.shown} />
        <CheckboxField
          language={language}
          name="action"
          value="sign"
          label={words.choice}
          errors={errors}
        />
        {proof && <PasskeyFields language={language} proof={proof} />}
        <div class="acts">
          <Button kind="agree">{words.act}</Button>
        </div>
      </form>
    </Layout>
  );
};

type DecisionSignedPageProps = {
  readonly frame: Frame;
  readonly decision: Decision;
  readonly season: string;
  /** How many passkeys the signer has. */
  readonly passkeys: number;
};

/** What stands once a decision is signed: by whom, when, and where it is now. */
export const DecisionSignedPage = (props: DecisionSignedPageProps) => {
  const { frame, decision, season, passkeys } = props;
  const { language } = frame;
  const words = signWords[language];
  const { approval, number, date, file } = decision;
  const issued =
    number !== undefined && date !== undefined && file
      ? { number: decisionNumber(number), href: verifyPath(number, yearOf(date)) }
      : undefined;
  return (
    <Layout frame={frame} title={words.signedTitle}>
      <PageHead title={words.signedTitle} over={season} />
      <Notice kind="done" title={issued ? words.issued(issued.number) : words.recorded}>
        {approval && <p>{words.signedBy(approval.name, dateAndTime(approval.at, language))}</p>}
        {!issued && <p>{words.issuing}</p>}
        <p>{words.done}</p>
      </Notice>
      <SummaryList
        rows={[
          { label: words.award, value: nameOfDecision(decision, language) },
          {
            label: decision.amends ? words.concerned : words.count,
            value: counted(decision.awardees, language),
          },
          ...(approval
            ? [
                { label: words.known, value: words.knownBy[approval.by](approval.link.email) },
                { label: words.draftDigest, value: <code>{approval.draft}</code> },
              ]
            : []),
        ]}
      />
      <div class="acts">
        {issued ? (
          <ButtonLink href={issued.href}>{words.see}</ButtonLink>
        ) : (
          <ButtonLink href={pathOf(frame)} kind="secondary">
            {words.reload}
          </ButtonLink>
        )}
      </div>
      {passkeys === 0 && (
        <section aria-labelledby="passkey">
          <h2 id="passkey">{words.passkey.title}</h2>
          <p>{words.passkey.why}</p>
          <p>
            <a href="/passkeys">{words.passkey.add}</a>
          </p>
        </section>
      )}
    </Layout>
  );
};
