import type { Campaign } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { ChooseCampaign } from "../choose-campaign.page.tsx";
import { campaignMessages } from "../choose-campaign.messages.ts";
import type { LaunchError, LaunchForm } from "./launch.rules.ts";
import { launchMessages } from "./launch.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly campaigns: readonly Campaign[];
  readonly form: LaunchForm;
  readonly errors?: readonly LaunchError[];
};

/**
 * Renders the form that opens a campaign's registration for a year, with its deadline and pledge
 * text.
 */
export const LaunchCampaignPage = ({ pageContext, campaigns, form, errors = [] }: Props) => {
  const { language } = pageContext;
  const messages = launchMessages[language];
  const errorMessages = { ...campaignMessages[language].errors, ...messages.errors };
  const fieldErrors = errors.map(({ field, problem }) => ({
    field,
    message: errorMessages[problem],
  }));
  const field = (name: "pledge" | "until" | "year") => ({
    language,
    name,
    label: messages[name],
    errors: fieldErrors,
    value: form[name],
  });
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <PageHead title={messages.title} lead={messages.lead} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.act}
        back={{ href: "/campaigns", label: messages.back }}
      >
        <ChooseCampaign
          language={language}
          campaigns={campaigns}
          form={form}
          fieldErrors={fieldErrors}
        />
        <TextField {...field("year")} width="short" inputmode="numeric" maxlength={4} />
        {errors.some(({ problem }) => problem === "no-clusters") && (
          <p>
            <a href={`/registry?year=${form.year}#clusters`}>{messages.clusters(form.year)}</a>
          </p>
        )}
        <TextField {...field("until")} hint={messages.untilHint} type="date" width="medium" />
        <TextArea {...field("pledge")} hint={messages.pledgeHint} rows={8} />
        <p>{messages.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
