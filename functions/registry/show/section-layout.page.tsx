import type { Child } from "hono/jsx";
import type { ActionLinks } from "#functions/platform/components/actions.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { registryMessages } from "../registry.messages.ts";
import { readYear } from "./registry-view.rules.ts";

type Props = {
  readonly title: string;
  readonly actions?: ActionLinks;
  readonly children?: Child;
};

/** Renders a page below the registry's start page, with the link back to it. */
export function SectionLayout({ title, actions = [], children }: Props) {
  const { language, path } = usePageContext();
  const year = readYear(new URLSearchParams(path.split("?")[1]));
  const back = routes.registry() + (year === undefined ? "" : `?year=${year}`);
  return (
    <Layout title={title} width="board">
      <PageHead
        title={title}
        caption={<a href={back}>{registryMessages[language].handOver.back}</a>}
        actions={actions}
      />
      {children}
    </Layout>
  );
}
