import type { Language } from "../../schemas/primitives.ts";
import { ButtonLink } from "./components/button.tsx";
import { HelpLine } from "./components/help-line.tsx";
import { Layout, PageHead } from "./components/layout.tsx";
import { problemWords } from "./messages/problems.messages.ts";

/** What did not work, in the words of failures, not of people. */
export type Problem =
  | "invalid-input"
  | "signed-out"
  | "forbidden"
  | "not-found"
  | "stale"
  | "altered"
  | "unavailable"
  | "unexpected";

type Props = {
  readonly language: Language;
  readonly problem: Problem;
  readonly helpLine?: string | undefined;
};

/** Says what happened, what was kept, what to do next and whom to ask; knows nothing about anyone. */
export const ProblemPage = ({ language, problem, helpLine }: Props) => {
  const words = problemWords[language];
  const { title, kept, next } = words.problems[problem];
  return (
    <Layout frame={{ language, path: "/", nonce: "", mock: false, helpLine }} title={title}>
      <PageHead title={title} lead={kept} />
      <p>{next}</p>
      <p>
        {words.ask} <HelpLine language={language} line={helpLine} />
      </p>
      <div class="acts">
        <ButtonLink href="/" kind="secondary">
          {words.home}
        </ButtonLink>
      </div>
    </Layout>
  );
};
