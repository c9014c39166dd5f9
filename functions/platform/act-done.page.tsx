import { routes } from "#schemas/routes/routes.ts";
import { ButtonLink } from "./components/forms/button.tsx";
import { Layout, PageHead } from "./components/layout.tsx";
import { usePageContext } from "./components/use-page-context.ts";
import { problemMessages } from "./messages/problems.messages.ts";

/** Confirms an act whose author may no longer open the page that follows it. */
export function ActDonePage() {
  const { done, home } = problemMessages[usePageContext().language];
  return (
    <Layout title={done.title}>
      <PageHead title={done.title} lead={done.lead} />
      <ButtonLink href={routes.home()}>{home}</ButtonLink>
    </Layout>
  );
}
