import type { Season } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import type { SeasonDaysError, SeasonDaysForm } from "./season-days.rules.ts";
import { seasonMessages } from "./season.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly season: Season;
  readonly begun: boolean;
  readonly form: SeasonDaysForm;
  readonly errors?: readonly SeasonDaysError[];
};

/**
 * Renders the form that changes a season's closing date and, if it has not begun, its opening date.
 */
export const SeasonDaysPage = ({ pageContext, season, begun, form, errors = [] }: Props) => {
  const { language } = pageContext;
  const messages = seasonMessages[language];
  const errorMessages = { ...messages.errors, ...messages.days.errors };
  const fieldErrors = errors.map(({ field, problem }) => ({
    field,
    message: errorMessages[problem],
  }));
  const field = (name: keyof SeasonDaysForm) => ({
    language,
    name,
    errors: fieldErrors,
    value: form[name],
  });
  return (
    <Layout pageContext={pageContext} title={messages.days.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <PageHead title={messages.days.title} caption={season.name} lead={messages.days.lead} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.days.act}
        back={{ href: `/registry?year=${season.year}#seasons`, label: messages.back }}
      >
        {!begun && (
          <TextField {...field("opens")} label={messages.opens} type="date" width="medium" />
        )}
        <TextField {...field("closes")} label={messages.closes} type="date" width="medium" />
        <PublicationDaysField {...field("published")} />
        <TextField
          {...field("reason")}
          label={messages.days.reason}
          hint={messages.days.reasonHint}
          maxlength={500}
        />
      </ConfirmStep>
    </Layout>
  );
};

type PublicationDaysFieldProps = Pick<
  Parameters<typeof TextField>[0],
  "errors" | "language" | "value"
>;

/**
 * Renders the field for the number of working days that nominees are published. Empty means that
 * they are not published.
 */
export const PublicationDaysField = (field: PublicationDaysFieldProps) => {
  const messages = seasonMessages[field.language];
  return (
    <TextField
      {...field}
      name="published"
      label={messages.published}
      hint={messages.publishedHint}
      width="short"
      inputmode="numeric"
      maxlength={2}
      optional
    />
  );
};
