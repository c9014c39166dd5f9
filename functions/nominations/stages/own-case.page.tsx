import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { ownCaseMessages } from "./own-case.messages.ts";

export function OwnCasePage({ id, names }: { readonly id: string; readonly names: readonly string[] }) {
  const { language } = usePageContext();
  const messages = ownCaseMessages[language];
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} lead={messages.lead} />
      <p>{messages.others(names)}</p>
      <ButtonLink href={routes.nomination(id)}>{dossierMessages[language].back}</ButtonLink>
    </Layout>
  );
}
