import type { Campaign } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { ChooseCampaign } from "../choose-campaign.page.tsx";
import { campaignWords } from "../choose-campaign.messages.ts";
import type { LaunchError, LaunchForm } from "./launch.rules.ts";
import { launchWords } from "./launch.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly campaigns: readonly Campaign[];
  readonly form: LaunchForm;
  readonly errors?: readonly LaunchError[];
};

/** Lets units register for a campaign in a year: until when, and what they pledge. */
export const LaunchPage = ({ frame, campaigns, form, errors = [] }: Props) => {
  const { language } = frame;
  const words = launchWords[language];
  const said = { ...campaignWords[language].errors, ...words.errors };
  const mistakes = errors.map(({ field, problem }) => ({ field, message: said[problem] }));
  const field = (name: "pledge" | "until" | "year") => ({
    language,
    name,
    label: words[name],
    errors: mistakes,
    value: form[name],
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} lead={words.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        back={{ href: "/campaigns", label: words.back }}
      >
        <ChooseCampaign language={language} campaigns={campaigns} form={form} mistakes={mistakes} />
        <TextField {...field("year")} width="short" inputmode="numeric" maxlength={4} />
        {errors.some(({ problem }) => problem === "no-clusters") && (
          <p>
            <a href={`/registry?year=${form.year}#clusters`}>{words.clusters(form.year)}</a>
          </p>
        )}
        <TextField {...field("until")} hint={words.untilHint} type="date" width="medium" />
        <TextArea {...field("pledge")} hint={words.pledgeHint} rows={8} />
        <p>{words.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
