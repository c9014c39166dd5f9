import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { listMessages } from "./list.messages.ts";

/** A unit's registration status for a campaign year. */
export type UnitRegistration = {
  readonly year: CampaignYear;
  readonly unitId: string;
  readonly state: "late" | "open" | "signed";
};

type Props = {
  readonly registrations: readonly UnitRegistration[];
  readonly ownOrganisations: readonly Organisation[];
};

/** Renders invitations for the viewer's units to register for campaigns, and links to signed registrations. */
export function RegistrationNotices({ registrations, ownOrganisations }: Props) {
  const { language } = usePageContext();
  const messages = listMessages[language];
  return (
    <>
      {registrations.map(({ year, unitId, state }) => {
        const unit = ownOrganisations.find(({ id }) => id === unitId)?.name ?? "";
        const href = routes.campaignUnit(year.id, unitId);
        return state === "signed" ? (
          <p class="action">
            <a href={href}>{messages.registered(year.year, unit)}</a>
          </p>
        ) : (
          <Notice kind="info" title={messages.registerTitle(year.year, unit)}>
            <p>
              {state === "late" ? messages.registerLate : messages.registerUntil(formatLongDate(year.until, language))}
            </p>
            <ButtonLink href={href} kind="secondary">
              {messages.register}
            </ButtonLink>
          </Notice>
        );
      })}
    </>
  );
}
