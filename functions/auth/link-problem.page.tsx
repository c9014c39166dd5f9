import { HelpLine } from "../platform/components/help-line.tsx";
import { Layout, PageHead } from "../platform/components/layout.tsx";
import type { Frame } from "../platform/pure/page-context.ts";
import { linkProblemWords } from "./link-problem.messages.ts";

type Props = {
  readonly frame: Pick<Frame, "language" | "helpLine">;
  readonly why: keyof (typeof linkProblemWords)["vi"]["reasons"];
  /** Whom to ask; the desk when nobody nearer is known. */
  readonly contact: { readonly name: string; readonly organisation: string } | undefined;
};

/** For whoever follows a mailed link that no longer works: why, what stands, whom to ask. */
export const LinkProblemPage = ({ frame: { language, helpLine }, why, contact }: Props) => {
  const words = linkProblemWords[language];
  const { title, next } = words.reasons[why];
  return (
    <Layout frame={{ language, path: "/", nonce: "", mock: false, helpLine }} title={title}>
      <PageHead title={title} lead={next} />
      <p>{words.kept}</p>
      <p>
        {contact ? words.ask(contact.name, contact.organisation) : words.askDesk}{" "}
        <HelpLine language={language} line={helpLine} />
      </p>
    </Layout>
  );
};
