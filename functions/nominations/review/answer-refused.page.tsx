import { ButtonLink } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { listAbove } from "../waiting/waiting.rules.ts";
import { waitingWords } from "../waiting/waiting.messages.ts";

/** Says that an answer was not recorded because neither it nor its link names a nomination. */
export const AnswerRefusedPage = ({ frame }: { readonly frame: Frame }) => {
  const messages = waitingWords[frame.language];
  return (
    <Layout frame={frame} title={messages.answerRefused}>
      <PageHead title={messages.answerRefused} lead={messages.answerRefusedNext} />
      <p>
        <ButtonLink href={listAbove(frame)}>{messages.back}</ButtonLink>
      </p>
    </Layout>
  );
};
