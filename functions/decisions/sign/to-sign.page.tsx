import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { UnreachedRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { pagingMessages } from "#functions/platform/messages/paging.messages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { decisionLabel } from "../document/decision-names.rules.ts";
import { pendingSignatureMessages } from "./to-sign.messages.ts";

/**
 * Outcomes of a request to resend the signing link: sent, signer not eligible (`nobody`), or no longer awaiting
 * signature (`gone`).
 */
export const resendLinkOutcomes = ["sent", "nobody", "gone"] as const;

export type PostponedRequest = {
  /** Set while the desk proofreads the draft. */
  readonly proofreadUntil?: Instant | undefined;
  /** This signer has no email about it yet. */
  readonly isUnasked?: boolean;
};

/** A decision awaiting signature. `missed` says why its email has not reached this signer, if it has not. */
type PendingSignature = PostponedRequest & {
  readonly decision: Decision;
  readonly missed: UnreachedRecipient["mail"] | undefined;
};

type Props = {
  readonly email: string;
  readonly waiting: readonly PendingSignature[];
  readonly next: string | undefined;
  /** Set if only this season's decisions are listed. */
  readonly seasonName?: string | undefined;
  readonly now: Instant;
  readonly notice: (typeof resendLinkOutcomes)[number] | undefined;
};

/**
 * Renders the decisions awaiting the viewer's signature, each with its dates and a button that resends the signing
 * link.
 */
export function PendingSignaturesPage({ email, waiting, next, seasonName, now, notice }: Props) {
  const pageContext = usePageContext();
  const messages = pendingSignatureMessages[pageContext.language];
  const isPart = next !== undefined || /[?&]after=/u.test(pageContext.path);
  const isEmpty = waiting.length === 0 && !isPart;
  const own = waiting.filter(({ proofreadUntil }) => proofreadUntil === undefined);
  const withDesk = waiting.filter(({ proofreadUntil }) => proofreadUntil !== undefined);
  const count = own.length === 0 ? messages.none : messages.title(own.length);
  const title = isPart ? messages.titleOfPart : count;
  const describeSigning = waiting.some(({ isUnasked }) => isUnasked) ? messages.leadBeforeMail : messages.lead;

  return (
    <Layout title={title}>
      {notice && (
        <Notice kind={notice === "sent" ? "done" : "warning"} title={messages.notices[notice].title}>
          <p>{messages.notices[notice].next}</p>
        </Notice>
      )}
      <PageHead title={title} caption={seasonName} lead={isEmpty ? messages.noneLead : describeSigning(email)} />
      {[...own, ...withDesk].map((pending, index) => (
        <PendingDecision {...pending} now={now} isFirst={index === 0} />
      ))}
      <PageLinks next={next} note={pagingMessages[pageContext.language].mayBeCut} />
    </Layout>
  );
}

type PendingDecisionProps = PendingSignature & { readonly now: Instant; readonly isFirst: boolean };

function PendingDecision({ decision, missed, proofreadUntil, isUnasked = false, now, isFirst }: PendingDecisionProps) {
  const { language } = usePageContext();
  const messages = pendingSignatureMessages[language];
  // Two drafts of one award have the same heading, so it cannot name a landmark.
  return (
    <section>
      <h2>{decisionLabel(decision, language)}</h2>
      {proofreadUntil !== undefined && <p>{messages.proofreading(formatDateTime(proofreadUntil, language))}</p>}
      <SummaryList
        rows={[
          { label: messages.concerned, value: formatAwardeeCount(decision.awardees, language) },
          { label: messages.since, value: formatDateTime(decision.openedAt, language) },
          {
            label: messages.due,
            value: formatDeadline(signatureDue(decision), { language, now }),
          },
          ...(missed ? [{ label: messages.mail, value: messages.missed[missed] }] : []),
          ...(isUnasked ? [{ label: messages.mail, value: messages.unasked[proofreadUntil ? "later" : "soon"] }] : []),
        ]}
      />
      <form method="post" action={routes.toSign()}>
        <CsrfField />
        <input type="hidden" name="decision" value={decision.id} />
        <div class="acts">
          <Button kind={isFirst && proofreadUntil === undefined ? "primary" : "secondary"}>
            {isUnasked ? messages.askFirst : messages.ask}
            <span class="hidden">{`: ${decisionLabel(decision, language)}`}</span>
          </Button>
        </div>
      </form>
    </section>
  );
}
