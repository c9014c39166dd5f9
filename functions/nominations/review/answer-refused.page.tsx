import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pendingReviewMessages } from "../stages/waiting.messages.ts";
import { pendingReviewsUrl } from "../stages/waiting.rules.ts";

/** Renders the error for an answer that was not recorded because neither it nor its link names a nomination. */
export function AnswerRefusedPage() {
  const pageContext = usePageContext();
  const messages = pendingReviewMessages[pageContext.language];
  return (
    <Layout title={messages.answerRefused}>
      <PageHead title={messages.answerRefused} lead={messages.answerRefusedNext} />
      <p>
        <ButtonLink href={pendingReviewsUrl(pageContext)}>{messages.back}</ButtonLink>
      </p>
    </Layout>
  );
}
