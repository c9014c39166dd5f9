import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { warningMessages } from "../eligibility/warnings.messages.ts";

export function ResolveDuplicateLink({ id, noted = [] }: Pick<Nomination, "id" | "noted">) {
  const { language, viewer } = usePageContext();
  return findDeskSeat(viewer) && noted.some(({ kind }) => kind === "duplicate" || kind === "namesake") ? (
    <p class="action">
      <a href={routes.deskNominationDuplicate(id)}>{warningMessages[language].resolve}</a>
    </p>
  ) : null;
}
