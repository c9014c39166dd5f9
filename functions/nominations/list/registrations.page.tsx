import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { longDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { listWords } from "./list.messages.ts";

/** A unit with a campaign's year for which it registers now, or has registered. */
export type Registration = {
  readonly year: CampaignYear;
  readonly unitId: string;
  readonly state: "late" | "open" | "signed";
};

type Props = {
  readonly frame: Frame;
  readonly registrations: readonly Registration[];
  readonly own: readonly Organisation[];
};

/** Invites the viewer's units to register for campaigns, and leads to what they registered. */
export const Registrations = ({ frame: { language }, registrations, own }: Props) => {
  const words = listWords[language];
  return (
    <>
      {registrations.map(({ year, unitId, state }) => {
        const unit = own.find(({ id }) => id === unitId)?.name ?? "";
        const href = `/campaigns/${year.id}/units/${unitId}`;
        return state === "signed" ? (
          <p>
            <a href={href}>{words.registered(year.year, unit)}</a>
          </p>
        ) : (
          <Notice kind="info" title={words.registerTitle(year.year, unit)}>
            <p>
              {state === "late"
                ? words.registerLate
                : words.registerUntil(longDate(year.until, language))}
            </p>
            <ButtonLink href={href} kind="secondary">
              {words.register}
            </ButtonLink>
          </Notice>
        );
      })}
    </>
  );
};
