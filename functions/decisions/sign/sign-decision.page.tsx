import { signatureDue } from "../../../schemas/rules/deadline.rules.ts";
import type { Awardee, Decision } from "../../../schemas/decision.ts";
import type { DecisionDocument } from "../../../schemas/documents/document.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { CsrfField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import {
  passkeyFormAttributes,
  type PasskeyRequest,
  PasskeyFields,
  PasskeyRejectedNotice,
} from "../../platform/components/passkey-fields.tsx";
import { FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { formatDateTime } from "../../../schemas/values/dates.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { formatAwardeeCount } from "../../nominations/letter/grant.rules.ts";
import {
  formatDecisionNumber,
  verifyPath,
  yearOf,
} from "../../../schemas/rules/decision-number.rules.ts";
import { decisionLabel } from "../decision-names.rules.ts";
import { DecisionText } from "../decision-text.page.tsx";
import type { DraftPart } from "./draft-fingerprint.rules.ts";
import type { signForm } from "./sign-form.rules.ts";
import { signMessages } from "./sign.messages.ts";
import type { UnprintableText } from "../../../schemas/values/printable.ts";
import { UnprintableNotice } from "../../platform/components/unprintable-notice.tsx";
import { spellingMessages } from "../amend/spelling.messages.ts";
import { MissingSubmissionNotice } from "../../nominations/dossier-parts.page.tsx";
import { formatDeadline } from "../../platform/messages/deadline.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly season: string;
  /** Undefined when no awardees are left. */
  readonly paper: DecisionDocument | undefined;
  /** Fingerprint of the displayed draft, which the form posts back. */
  readonly shown: string;
  readonly withdrawn: readonly Awardee[];
  /** Frozen awardees, who block the signing. */
  readonly frozen: readonly Awardee[];
  /** Awardees for whom the signer has a conflict of interest. */
  readonly own: readonly Awardee[];
  /** Texts that would print with boxes, which block the signing. */
  readonly unprintable?: readonly UnprintableText[];
  /** Awardees whose province has issued no submission. */
  readonly unsubmitted?: readonly Awardee[] | undefined;
  /**
   * Sections that changed between display and submission; undefined unless the signature was
   * refused for that reason.
   */
  readonly changed: readonly DraftPart[] | undefined;
  /**
   * The passkey challenge, if the signer has a passkey. `unproven` is set when its verification has
   * just failed.
   */
  readonly proof?: PasskeyRequest;
  readonly unproven?: boolean;
  readonly form: StateOf<typeof signForm>;
};

/**
 * Renders the draft decision, the effect of signing and the signing form, or the reason why it
 * cannot be signed.
 */
export const SignDecisionPage = (props: Props) => {
  const { pageContext, decision, season, paper, withdrawn, changed, proof } = props;
  const { language } = pageContext;
  const messages = signMessages[language];
  const due = formatDeadline(signatureDue(decision), pageContext);
  const names = withdrawn.map(({ nominee }) => nominee.name).join("; ");
  if (!paper) {
    return (
      <Layout pageContext={pageContext} title={messages.nobodyTitle}>
        <PageHead title={messages.nobodyTitle} caption={season} lead={messages.nobody} />
      </Layout>
    );
  }
  const blocker = (["frozen", "own"] as const).find((reason) => props[reason].length > 0);
  if (blocker) {
    const { title: blockedTitle, lead, next } = messages.blocked[blocker];
    const blockingNames = props[blocker].map(({ nominee }) => nominee.name).join("; ");
    return (
      <Layout pageContext={pageContext} title={blockedTitle}>
        <PageHead title={blockedTitle} caption={season} lead={lead(blockingNames)} />
        <SummaryList rows={[{ label: messages.award, value: decisionLabel(decision, language) }]} />
        <p>{next}</p>
      </Layout>
    );
  }
  if (props.unprintable?.[0]) {
    return (
      <Layout pageContext={pageContext} title={messages.blocked.frozen.title}>
        <PageHead title={messages.blocked.frozen.title} caption={season} />
        <UnprintableNotice language={language} texts={props.unprintable}>
          {spellingMessages[language].forSigner}
        </UnprintableNotice>
      </Layout>
    );
  }
  return (
    <Layout pageContext={pageContext} title={messages.title} {...(proof && { script: "passkey" })}>
      <FormProblems form={props.form} />
      <PageHead title={messages.title} caption={season} lead={messages.asks(due)} />
      {props.unproven === true && <PasskeyRejectedNotice language={language} />}
      {changed && (
        <Notice kind="problem" title={messages.changedTitle}>
          <p>{messages.changed(changed.map((part) => messages.parts[part]).join("; "))}</p>
        </Notice>
      )}
      {withdrawn.length > 0 && (
        <Notice kind="warning" title={messages.withdrawnTitle}>
          <p>{messages.withdrawn(names)}</p>
        </Notice>
      )}
      <MissingSubmissionNotice language={language} awardees={props.unsubmitted ?? []} />
      <SummaryList
        rows={[
          { label: messages.award, value: decisionLabel(decision, language) },
          {
            label: decision.amends ? messages.concerned : messages.count,
            value: formatAwardeeCount(decision.awardees, language),
          },
          { label: messages.due, value: due },
        ]}
      />
      <section aria-labelledby="text">
        <h2 id="text">{messages.textTitle}</h2>
        <p>
          <a href={`${pagePathname(pageContext)}/draft.pdf`}>{messages.draft}</a>
        </p>
        <DecisionText paper={paper} />
      </section>
      <form
        class="confirm"
        method="post"
        action={pagePathname(pageContext)}
        {...(proof && passkeyFormAttributes(language, "sign"))}
      >
        <h2>{messages.actTitle}</h2>
        <p>{messages.consequence}</p>
        <p>{messages.notYet}</p>
        <CsrfField pageContext={pageContext} />
        <input type="hidden" name="shown" value={props.shown} />
        <FormFields form={props.form} />
        {proof && <PasskeyFields language={language} proof={proof} />}
        <div class="acts">
          <Button kind="agree">{messages.act}</Button>
        </div>
      </form>
    </Layout>
  );
};

type DecisionSignedPageProps = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly season: string;
  /** Number of passkeys that the signer has registered. */
  readonly passkeyCount: number;
};

/**
 * Renders the confirmation of a signed decision: who signed, when, and whether it has been issued.
 */
export const DecisionSignedPage = (props: DecisionSignedPageProps) => {
  const { pageContext, decision, season, passkeyCount } = props;
  const { language } = pageContext;
  const messages = signMessages[language];
  const { approval, number, date, file } = decision;
  const issued =
    number !== undefined && date !== undefined && file
      ? { number: formatDecisionNumber(number), href: verifyPath(number, yearOf(date)) }
      : undefined;
  return (
    <Layout pageContext={pageContext} title={messages.signedTitle}>
      <PageHead title={messages.signedTitle} caption={season} />
      <Notice kind="done" title={issued ? messages.issued(issued.number) : messages.recorded}>
        {approval && (
          <p>{messages.signedBy(approval.name, formatDateTime(approval.at, language))}</p>
        )}
        {!issued && <p>{messages.issuing}</p>}
        <p>{messages.done}</p>
      </Notice>
      <SummaryList
        rows={[
          { label: messages.award, value: decisionLabel(decision, language) },
          {
            label: decision.amends ? messages.concerned : messages.count,
            value: formatAwardeeCount(decision.awardees, language),
          },
          ...(approval
            ? [
                {
                  label: messages.identification,
                  value: messages.identifiedBy[approval.by](approval.link.email),
                },
                { label: messages.draftDigest, value: <code>{approval.draft}</code> },
              ]
            : []),
        ]}
      />
      <div class="acts">
        {issued ? (
          <ButtonLink href={issued.href}>{messages.see}</ButtonLink>
        ) : (
          <ButtonLink href={pagePathname(pageContext)} kind="secondary">
            {messages.reload}
          </ButtonLink>
        )}
      </div>
      {passkeyCount === 0 && (
        <section aria-labelledby="passkey">
          <h2 id="passkey">{messages.passkey.title}</h2>
          <p>{messages.passkey.why}</p>
          <p>
            <a href="/passkeys">{messages.passkey.add}</a>
          </p>
        </section>
      )}
    </Layout>
  );
};
