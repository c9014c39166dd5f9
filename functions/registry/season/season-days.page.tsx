import type { Season } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { DaysError, DaysForm } from "./season-days.rules.ts";
import { seasonWords } from "./season.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly season: Season;
  readonly begun: boolean;
  readonly form: DaysForm;
  readonly errors?: readonly DaysError[];
};

/** Until when a season takes nominations; from when, as long as it has not begun. */
export const SeasonDaysPage = ({ frame, season, begun, form, errors = [] }: Props) => {
  const { language } = frame;
  const words = seasonWords[language];
  const said = { ...words.errors, ...words.days.errors };
  const mistakes = errors.map(({ field, problem }) => ({ field, message: said[problem] }));
  const field = (name: keyof DaysForm) => ({
    language,
    name,
    errors: mistakes,
    value: form[name],
  });
  return (
    <Layout frame={frame} title={words.days.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.days.title} over={season.name} lead={words.days.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.days.act}
        back={{ href: `/registry?year=${season.year}#seasons`, label: words.back }}
      >
        {!begun && <TextField {...field("opens")} label={words.opens} type="date" width="medium" />}
        <TextField {...field("closes")} label={words.closes} type="date" width="medium" />
        <PublishedField {...field("published")} />
        <TextField
          {...field("reason")}
          label={words.days.reason}
          hint={words.days.reasonHint}
          maxlength={500}
        />
      </ConfirmStep>
    </Layout>
  );
};

type PublishedProps = Pick<Parameters<typeof TextField>[0], "errors" | "language" | "value">;

/** For how many working days nominees are published; none, if left empty. */
export const PublishedField = (field: PublishedProps) => {
  const words = seasonWords[field.language];
  return (
    <TextField
      {...field}
      name="published"
      label={words.published}
      hint={words.publishedHint}
      width="short"
      inputmode="numeric"
      maxlength={2}
      optional
    />
  );
};
