import { ChooseCampaign } from "#functions/campaigns/choose-campaign.page.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { DayAskedField } from "../far-day.page.tsx";
import { PledgeWarningNotice } from "../pledge-warning.page.tsx";
import type { PledgeWarning } from "../pledge-warning.rules.ts";
import { provinceSeasonMessages } from "../province-season.messages.ts";
import { provinceSeasonsPath } from "../province-season.page.tsx";
import { seasonMessages } from "../season.messages.ts";

type Props = {
  readonly season: Season;
  readonly form: FormState;
  readonly removal: FormState;
  readonly warning: PledgeWarning | undefined;
  readonly isDatesOnly: boolean;
};

export function EditSeasonPage({ season: { allianceId, name, year }, form, removal, warning, isDatesOnly }: Props) {
  const pageContext = usePageContext();
  const { edit, remove, ...messages } = seasonMessages[pageContext.language];
  const action = pagePathname(pageContext);
  const isRemoving = removal.errors.length > 0;
  const back =
    allianceId === undefined || isDatesOnly
      ? { href: `${routes.deskSeason()}?year=${year}`, label: messages.back }
      : { href: provinceSeasonsPath(allianceId), label: provinceSeasonMessages[pageContext.language].back };
  return (
    <Layout title={edit.title}>
      <FormProblems form={isRemoving ? removal : form} />
      <PageHead title={edit.title} caption={name} lead={isDatesOnly ? edit.datesOnly : edit.lead} />
      <ConfirmStep form={form} action={action} submitLabel={edit.act} back={back}>
        <FormFields form={form} names={["name", "opens", "closes", "councilMeets"]} />
        <DayAskedField form={form} />
        <ChooseCampaign form={form} />
        <FormFields form={form} names={["awards", "flags", "merits", "published", "pledge"]} />
        <PledgeWarningNotice warning={warning} />
        <FormFields form={form} names={["reason"]} />
        <p>{edit.emailed}</p>
        {allianceId === undefined && <p>{edit.councilDayTold}</p>}
        {!isDatesOnly && <p>{edit.draftsKept}</p>}
      </ConfirmStep>
      {!isDatesOnly && (
        <Fold title={remove.title} open={isRemoving}>
          <ConfirmStep action={action} values={{ action: "remove" }} kind="secondary" submitLabel={remove.title}>
            <p>{remove.consequence}</p>
            <FormFields form={removal} />
          </ConfirmStep>
        </Fold>
      )}
    </Layout>
  );
}
