import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import type { SlowAnnouncement } from "#functions/platform/mails/announcements.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { SlowAnnouncementNote } from "../announcements/slow-announcement.page.tsx";
import { ChooseCampaign } from "../choose-campaign.page.tsx";
import { launchMessages } from "./launch.messages.ts";
import type { launchForm } from "./launch.rules.ts";

type Props = {
  readonly form: StateOf<typeof launchForm>;
  /** The chosen year, if it has no clusters to invite. */
  readonly yearWithoutClusters?: number | undefined;
  readonly slowAnnouncement?: SlowAnnouncement | undefined;
};

/** Renders the form that opens a campaign's registration for a year, with its deadline and pledge text. */
export function LaunchCampaignPage({ form, yearWithoutClusters, slowAnnouncement }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = launchMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} lead={messages.lead} />
      <ConfirmStep
        draftChoices
        form={form}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        back={{ href: routes.campaigns(), label: messages.back }}
      >
        <ChooseCampaign form={form} />
        <FormField form={form} name="year" />
        {yearWithoutClusters !== undefined && (
          <p class="action">
            <a href={`${routes.registry()}?year=${yearWithoutClusters}#clusters`}>
              {messages.clusters(String(yearWithoutClusters))}
            </a>
          </p>
        )}
        <FormFields form={form} names={["until", "pledge"]} />
        <p>{pageContext.ownAlliance ? messages.thenInProvince : messages.then}</p>
        {slowAnnouncement && <SlowAnnouncementNote {...slowAnnouncement} />}
      </ConfirmStep>
    </Layout>
  );
}
