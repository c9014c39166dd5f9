import { awardCodes, awardOf } from "../../../schemas/catalogue/awards.ts";
import { type Campaign, type Season, SeasonKind } from "../../../schemas/registry.ts";
import { ChooseCampaign } from "../../campaigns/choose-campaign.page.tsx";
import { campaignWords } from "../../campaigns/choose-campaign.messages.ts";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { registryWords } from "../show/registry.messages.ts";
import { PublishedField } from "./season-days.page.tsx";
import type { SeasonError, SeasonForm } from "./season.rules.ts";
import { seasonWords } from "./season.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly campaigns: readonly Campaign[];
  /** The season that the form was filled in like. */
  readonly like?: Season | undefined;
  readonly form: SeasonForm;
  readonly errors?: readonly SeasonError[];
};

/** Opens a season: what it is called, its days, its campaign and its awards. */
export const SeasonPage = ({ frame, campaigns, like, form, errors = [] }: Props) => {
  const { language } = frame;
  const words = seasonWords[language];
  const said = { ...campaignWords[language].errors, ...words.errors };
  const mistakes = errors.map(({ field, problem }) => ({ field, message: said[problem] }));
  const field = (name: "closes" | "flags" | "kind" | "name" | "opens" | "year") => ({
    language,
    name,
    label: words[name],
    errors: mistakes,
    value: form[name],
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead
        title={words.title}
        {...(campaigns.length === 0 && { lead: words.first })}
        {...(like && { lead: words.lead(like.name) })}
      />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        back={{ href: "/registry", label: words.back }}
      >
        <RadioGroup
          {...field("kind")}
          options={SeasonKind.options.map((kind) => ({
            value: kind,
            label: registryWords[language].seasonKinds[kind],
          }))}
        />
        <TextField {...field("name")} hint={words.nameHint} maxlength={200} />
        <TextField {...field("year")} width="short" inputmode="numeric" maxlength={4} />
        <TextField {...field("opens")} type="date" width="medium" />
        <TextField {...field("closes")} type="date" width="medium" />
        <ChooseCampaign language={language} campaigns={campaigns} form={form} mistakes={mistakes} />
        <CheckboxGroup
          language={language}
          name="awards"
          label={words.awards}
          errors={mistakes}
          values={form.awards}
          options={awardCodes.map((code) => ({
            value: code,
            label: awardOf(code).name[language],
          }))}
        />
        <TextField {...field("flags")} width="short" inputmode="numeric" maxlength={2} />
        <PublishedField language={language} errors={mistakes} value={form.published} />
        <p>{words.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
