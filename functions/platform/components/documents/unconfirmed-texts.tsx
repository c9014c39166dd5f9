import type { LegalRowOf } from "#schemas/law/legal-register.ts";
import { routes } from "#schemas/routes/routes.ts";
import { unconfirmedTextMessages } from "../../messages/unconfirmed-texts.messages.ts";
import { findDeskSeat } from "../../pure/permissions.ts";
import { Notice } from "../notice.tsx";
import { usePageContext } from "../use-page-context.ts";

type Props = {
  readonly texts: readonly LegalRowOf<"basis">[];
  /** Set for a paper whose file is already drawn, and which a later confirmation therefore does not change. */
  readonly redrawUrl?: string;
};

export function UnconfirmedTextsNotice({ texts, redrawUrl }: Props) {
  const { language, ownAlliance, viewer } = usePageContext();
  const messages = unconfirmedTextMessages[language];
  if (texts.length === 0) return null;
  return (
    <Notice kind="warning" title={messages.texts}>
      <p>{redrawUrl === undefined ? messages.textsLead : messages.drawnLead}</p>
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
      {!findDeskSeat(viewer) && <p>{ownAlliance ? messages.provinceConfirmers : messages.confirmers}</p>}
      {redrawUrl !== undefined && (
        <a class="action" href={redrawUrl}>
          {messages.redraw}
        </a>
      )}
    </Notice>
  );
}

/** A signer or a reviewer reads the same warning, but cannot open the registry. */
const DeskLink = ({ href, text }: { readonly href: string; readonly text: string }) =>
  findDeskSeat(usePageContext().viewer) ? <a href={href}>{text}</a> : <span>{text}</span>;
