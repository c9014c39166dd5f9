import { renumberingMessages } from "#functions/nominations/dispatch/renumbering.messages.ts";
import {
  formatNameAs,
  renumberingPath,
  type WaitingRenumbering,
} from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { getStandingNumber } from "#schemas/submissions/province-submission.ts";

type Props = { readonly waiting: readonly WaitingRenumbering[]; readonly reader: "desk" | "signer" };

/** Names each submission that a draft cites under a number whose correction awaits its second person. */
export function WaitingRenumberingsNotice({ waiting, reader }: Props) {
  const { language } = usePageContext();
  const { cited, linkedChange } = renumberingMessages[language];
  if (waiting.length === 0) return null;

  return (
    <Notice kind="warning" title={cited.title}>
      <ul class={reader === "desk" ? "action" : undefined}>
        {waiting.map(({ paper, renumbering }) => {
          const from = formatNameAs(paper, getStandingNumber(paper), language);
          const change = `${paper.issuer}: ${linkedChange(from, formatNameAs(paper, renumbering, language))}`;
          return <li>{reader === "desk" ? <a href={renumberingPath(paper.id)}>{change}</a> : change}</li>;
        })}
      </ul>
      <p>
        {cited.effect} {cited[reader]}
      </p>
    </Notice>
  );
}
