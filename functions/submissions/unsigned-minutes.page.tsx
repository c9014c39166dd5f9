import type { UnfinishedPaper } from "#functions/nominations/documents/pages/list.rules.ts";
import { describeMissing } from "#functions/nominations/documents/pages/places.messages.ts";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { answerMessages } from "./answers/answers.messages.ts";

export type UnsignedBallot = NonNullable<ProvinceSubmission["ballots"]>[number] & {
  /** Set if only some pages of its signed minutes are there. */
  readonly unfinished?: UnfinishedPaper;
};

export type UnsignedMinutesProps = { readonly unsignedBallots: readonly UnsignedBallot[] | undefined };

/** Warns of blocs whose minutes would enter the bundle unsigned, or without some of their pages. */
export function UnsignedMinutes({ unsignedBallots = [] }: UnsignedMinutesProps) {
  const messages = answerMessages[usePageContext().language];
  const unsigned = unsignedBallots.filter(({ unfinished }) => !unfinished);
  const partial = unsignedBallots.filter(({ unfinished }) => unfinished);
  return (
    <>
      <BallotsNotice ballots={unsigned} title={messages.unsignedTitle} effect={messages.unsigned} />
      <BallotsNotice ballots={partial} title={messages.partialTitle} effect={messages.partial} />
    </>
  );
}

type NoticeProps = { readonly ballots: readonly UnsignedBallot[]; readonly title: string; readonly effect: string };

function BallotsNotice({ ballots, title, effect }: NoticeProps) {
  const { language } = usePageContext();
  return ballots.length === 0 ? null : (
    <Notice kind="warning" title={title}>
      <ul class="action">
        {ballots.map(({ sessionId, bloc, unfinished }) => (
          <li>
            <a href={routes.sessionMinutes(sessionId)}>
              {unfinished ? `${bloc}: ${describeMissing(unfinished, language)}` : bloc}
            </a>
          </li>
        ))}
      </ul>
      <p>{effect}</p>
    </Notice>
  );
}
