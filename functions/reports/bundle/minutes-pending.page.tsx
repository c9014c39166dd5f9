import { filesMessages } from "#functions/nominations/documents/files.messages.ts";
import type { UnrecordedUpload } from "#functions/nominations/documents/files.rules.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";

type Props = {
  readonly sessionId: string;
  readonly bloc: string;
  readonly pending: readonly UnrecordedUpload[];
  readonly backUrl: string;
};

/** A bundle waits for every page of a vote's signed minutes, or it would seem whole without one. */
export function MinutesPendingPage({ sessionId, bloc, pending, backUrl }: Props) {
  const messages = filesMessages[usePageContext().language];
  return (
    <Layout title={messages.checking}>
      <PageHead title={messages.checking} caption={bloc} lead={messages.checkingNext} />
      <p class="action">
        <a href={routes.sessionMinutes(sessionId)}>{pending.map(({ name }) => name).join(", ")}</a>
      </p>
      <ButtonLink href={backUrl}>{messages.tryAgain}</ButtonLink>
    </Layout>
  );
}
