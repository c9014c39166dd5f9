import { ButtonLink } from "../../frame/parts/button.tsx";
import { Layout, PageHead } from "../../frame/parts/layout.tsx";
import type { Frame } from "../../frame/pure/frame.ts";
import { listAbove } from "../waiting/waiting.rules.ts";
import { waitingWords } from "../waiting/waiting.words.ts";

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
