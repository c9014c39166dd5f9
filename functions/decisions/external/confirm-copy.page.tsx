import { submissionFactMessages } from "#functions/nominations/dossier/submission-facts.messages.ts";
import { DocumentViewer } from "#functions/platform/components/documents/document-viewer.tsx";
import { ButtonLink, ChoiceButton } from "#functions/platform/components/forms/button.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { PageHead, Layout } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { CheckedCopy, Filing } from "#schemas/documents/external-signing.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { routes } from "#schemas/routes/routes.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { AwardeeConcernsCard } from "../concerns/awardee-concerns.page.tsx";
import type { AwardeeConcerns } from "../concerns/awardee-concerns.rules.ts";
import { decisionCaption } from "../document/decision-names.rules.ts";
import { DecisionText } from "../document/decision-text.page.tsx";
import { replacementMessages } from "../replace/replacement.messages.ts";
import { confirmCopyMessages } from "./confirm-copy.messages.ts";
import { findingMessages } from "./findings.messages.ts";
import { FindingNotices } from "./findings.page.tsx";
import { summariseFindings } from "./findings.rules.ts";
import { SigningHoldNotice } from "./hold-notice.page.tsx";
import type { confirmCopyForm } from "./signing-forms.rules.ts";
import { signingMessages } from "./signing.messages.ts";

type Props = {
  readonly decision: Decision;
  readonly filing: Filing;
  readonly checked: CheckedCopy;
  readonly upload: AcceptedFile;
  readonly paper: DecisionDocument;
  readonly listed: readonly AwardeeConcerns[];
  readonly form: StateOf<typeof confirmCopyForm>;
  readonly replacementReason: string | undefined;
};

export function ConfirmCopyPage({ decision, filing, checked, upload, paper, listed, form, replacementReason }: Props) {
  const { language } = usePageContext();
  const messages = confirmCopyMessages[language];
  const { signedCopy } = signingMessages[language];
  const replacing = replacementMessages[language];
  const href = `${routes.decisionConfirm(decision.id)}?file=${upload.id}`;
  return (
    <Layout title={messages.title} width="board" script="viewer">
      <FormProblems form={form} />
      <PageHead
        title={messages.title}
        caption={decisionCaption(decision, language)}
        lead={messages.lead(filing.by.name, paper.signature.name)}
      />
      {replacementReason && (
        <Notice kind="warning" title={replacing.confirmTitle}>
          <p>{`${replacing.reason}: ${replacementReason}`}</p>
          <p class="action">
            <a href={routes.verifyDecisionPdf(decision.number ?? 0, yearOf(decision.date ?? ""))} target="_blank">
              {replacing.current}
            </a>
          </p>
        </Notice>
      )}
      <SigningHoldNotice listed={listed} />
      <AwardeeConcernsCard decision={decision} listed={listed} />
      <FindingNotices findings={checked.findings} />
      <Signatures filing={filing} checked={checked} />
      <div class="even">
        <section aria-labelledby="signed-copy">
          <h2 id="signed-copy">{signedCopy}</h2>
          <p class="action">
            <a href={href} target="_blank">
              {messages.open}
            </a>
          </p>
          <DocumentViewer href={href} title={signedCopy} isPdf />
        </section>
        <section aria-labelledby="approved-text">
          <h2 id="approved-text">{messages.approvedText}</h2>
          <DecisionText paper={paper} />
        </section>
      </div>
      <Form form={form}>
        <input type="hidden" name="sha256" value={upload.sha256} />
        <input type="hidden" name="findings" value={summariseFindings(checked.findings)} />
        <FormField
          form={form}
          name="answer"
          more={{
            approve: (
              <>
                <p>{(replacementReason ? replacing : messages).consequence}</p>
                <FormFields form={form} names={["number", "date"]} />
              </>
            ),
            return: <FormField form={form} name="reason" />,
          }}
        />
        <ChoiceButton label={messages.send} labels={messages.acts} />
      </Form>
    </Layout>
  );
}

function Signatures({ filing: { signers }, checked }: Pick<Props, "checked" | "filing">) {
  const { language } = usePageContext();
  const messages = confirmCopyMessages[language];
  const facts = submissionFactMessages[language];
  return (
    <Notice kind="info" title={findingMessages[language].kinds[checked.kind]}>
      {signers.map(({ name, validUntil, selfSigned, issuer }) => (
        <p>
          {facts.certificate(name, formatShortDate(validUntil))}{" "}
          {selfSigned ? facts.selfSigned : facts.issuedBy(issuer)}
        </p>
      ))}
      <p>{messages.ownEyes}</p>
    </Notice>
  );
}

export type ConfirmationState = keyof typeof confirmCopyMessages.vi.states;

type StateProps = Pick<Props, "decision" | "form"> & { readonly state: ConfirmationState };

export function ConfirmationStatePage({ decision, state, form }: StateProps) {
  const { language } = usePageContext();
  const messages = confirmCopyMessages[language];
  const { number, date } = decision;
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} caption={decisionCaption(decision, language)} lead={messages.states[state]} />
      <UnsavedInput form={form} />
      <div class="acts">
        {number !== undefined && date !== undefined && (
          <ButtonLink href={routes.verifyDecision(number, yearOf(date))}>{messages.verify}</ButtonLink>
        )}
        <a href={routes.home()}>{messages.home}</a>
      </div>
    </Layout>
  );
}
