import { requestMessages } from "#functions/nominations/questions/council-requests.messages.ts";
import { RequestList } from "#functions/nominations/questions/council-requests.page.tsx";
import type { CouncilRequest } from "#functions/nominations/questions/council-requests.rules.ts";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Id } from "#schemas/primitives.ts";

export type LateRequests = {
  readonly nominationId: Id;
  readonly name: string;
  readonly open: number;
  readonly hasLateAnswer: boolean;
  readonly requests: readonly CouncilRequest[];
};

/** Warns the signer of what the council asked for and did not get before it voted. */
export function LateRequestsNotice({ late }: { readonly late: readonly LateRequests[] }) {
  const pageContext = usePageContext();
  const messages = requestMessages[pageContext.language];
  if (late.length === 0) return null;
  return (
    <Notice kind="warning" title={messages.toSigner}>
      <FoldedList
        items={late}
        render={(part) =>
          part.map(({ nominationId, name, open, hasLateAnswer, requests }) => {
            const dossier = `${pagePathname(pageContext)}/nominations/${nominationId}`;
            const facts = [
              ...(open > 0 ? [messages.stillOpen(open)] : []),
              ...(hasLateAnswer ? [messages.lateAnswer] : []),
            ];
            return (
              <>
                <p>
                  <a href={`${dossier}#requests`} target="_blank">
                    {name}
                  </a>
                  : {facts.join("; ")}
                </p>
                <RequestList
                  requests={requests}
                  fileUrl={(file) => `${pagePathname(pageContext)}/nominations/${nominationId}/files/${file}`}
                />
              </>
            );
          })
        }
      />
    </Notice>
  );
}
