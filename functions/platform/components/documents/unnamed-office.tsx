import { originalOffice } from "#schemas/law/awards-office.ts";
import { routes } from "#schemas/routes/routes.ts";
import { unconfirmedTextMessages } from "../../messages/unconfirmed-texts.messages.ts";
import { Notice } from "../notice.tsx";
import { usePageContext } from "../use-page-context.ts";

/** Tells the desk which office a draft names while the legal register has none. */
export function UnnamedOfficeNotice() {
  const { language } = usePageContext();
  const { office } = unconfirmedTextMessages[language];
  return (
    <Notice kind="info" title={office.title(originalOffice.name)}>
      <a class="action" href={routes.registryLawRow("office", "new")}>
        {office.enter}
      </a>
    </Notice>
  );
}
