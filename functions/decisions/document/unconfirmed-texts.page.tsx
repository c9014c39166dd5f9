import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { LegalRowOf } from "#schemas/law/legal-register.ts";
import { routes } from "#schemas/routes/routes.ts";
import { unconfirmedTextMessages } from "./unconfirmed-texts.messages.ts";

export function UnconfirmedTextsNotice({ texts }: { readonly texts: readonly LegalRowOf<"basis">[] }) {
  const messages = unconfirmedTextMessages[usePageContext().language];
  if (texts.length === 0) return null;
  return (
    <Notice kind="warning" title={messages.texts}>
      <p>{messages.textsLead}</p>
      <ul lang="vi">
        {texts.map(({ id, kind, number, title }) => (
          <li>
            <DeskLink
              href={routes.registryLawRow(kind, id)}
              text={number === undefined ? title : `${title}, số ${number}`}
            />
          </li>
        ))}
      </ul>
    </Notice>
  );
}

/** The signer reads the same warning, but cannot open the registry. */
const DeskLink = ({ href, text }: { readonly href: string; readonly text: string }) =>
  findDeskSeat(usePageContext().viewer) ? <a href={href}>{text}</a> : <span>{text}</span>;
