import type { LegalRowOf } from "../../../schemas/law/legal-register.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { FoldedList } from "../../platform/components/folded-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { abridgeNames } from "../../platform/messages/long-list.messages.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import { draftWarningMessages } from "./draft-warnings.messages.ts";

/** What should be corrected before a draft is signed. Only a certain repeat also blocks the signature. */
export type DraftWarnings = {
  /** Awardees who are listed twice, from duplicates that an earlier release accepted. */
  readonly repeated: readonly string[];
  readonly texts: readonly LegalRowOf<"basis">[];
  readonly addresses: readonly {
    readonly id: string;
    readonly name: string;
    readonly abolished: readonly string[];
  }[];
};

export const DraftWarningNotices = ({ repeated, texts, addresses }: DraftWarnings) => {
  const messages = draftWarningMessages[usePageContext().language];
  return (
    <>
      {repeated.length > 0 && (
        <Notice kind="warning" title={messages.repeated}>
          <p>{abridgeNames(repeated, usePageContext().language)}</p>
          <p>{messages.repeatedNext}</p>
        </Notice>
      )}
      <UnconfirmedTextsNotice texts={texts} />
      {addresses.length > 0 && (
        <Notice kind="warning" title={messages.addresses(addresses.length)}>
          <p>{messages.addressesLead}</p>
          <FoldedList
            items={addresses}
            title={messages.units}
            render={(part) => (
              <ul lang="vi">
                {part.map(({ id, name, abolished }) => (
                  <li>
                    <DeskLink href={routes.registryOrganisation(id)} text={name} />: {abolished.join(", ")}
                  </li>
                ))}
              </ul>
            )}
          />
        </Notice>
      )}
    </>
  );
};

export const UnconfirmedTextsNotice = ({ texts }: Pick<DraftWarnings, "texts">) => {
  const messages = draftWarningMessages[usePageContext().language];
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
};

/** The signer reads the same warnings, but cannot open the registry. */
const DeskLink = ({ href, text }: { readonly href: string; readonly text: string }) =>
  findDeskSeat(usePageContext().viewer) ? <a href={href}>{text}</a> : <span>{text}</span>;
