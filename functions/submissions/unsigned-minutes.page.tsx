import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { answerMessages } from "./answers/answers.messages.ts";

export type UnsignedMinutesProps = { readonly unsignedBallots: ProvinceSubmission["ballots"] };

/** Warns of blocs whose minutes would enter the bundle unsigned. */
export function UnsignedMinutes({ unsignedBallots = [] }: UnsignedMinutesProps) {
  const messages = answerMessages[usePageContext().language];
  return unsignedBallots.length === 0 ? null : (
    <Notice kind="warning" title={messages.unsignedTitle}>
      <ul class="action">
        {unsignedBallots.map(({ sessionId, bloc }) => (
          <li>
            <a href={routes.sessionMinutes(sessionId)}>{bloc}</a>
          </li>
        ))}
      </ul>
      <p>{messages.unsigned}</p>
    </Notice>
  );
}
