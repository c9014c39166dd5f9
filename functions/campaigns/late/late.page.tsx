import type { CampaignYear } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { lateWords } from "./late.messages.ts";

/** What is wrong with a field; `signed`: the unit has nothing left to sign. */
export type LateError = {
  readonly field: "reason" | "unit";
  readonly problem: "reason" | "signed" | "unit";
};

type Props = {
  readonly frame: Frame;
  readonly year: CampaignYear;
  readonly search: string;
  readonly found: readonly Organisation[];
  /** Others fit, too, and were not read. */
  readonly more: boolean;
  readonly typed?: { readonly unit: string; readonly reason: string };
  readonly errors?: readonly LateError[];
};

/** Finds a unit by name, and lets it register after the last day for a reason that everybody sees. */
export const LatePage = ({ frame, year, search, found, more, typed, errors = [] }: Props) => {
  const { language } = frame;
  const words = lateWords[language];
  const mistakes = errors.map(({ field, problem }) => ({ field, message: words.errors[problem] }));
  const back = { href: `/campaigns?year=${year.id}`, label: words.back };
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} over={year.name} lead={words.lead(year.year)} />
      <form method="get" action={pathOf(frame)}>
        <TextField
          language={language}
          name="q"
          label={words.search}
          hint={words.searchHint}
          value={search}
          type="search"
          maxlength={80}
        />
        <Button kind={found.length > 0 ? "secondary" : "primary"}>{words.find}</Button>
      </form>
      {search !== "" && (more || found.length === 0) && (
        <p role="status">{more ? words.more : words.none}</p>
      )}
      {found.length > 0 && (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.act}
          values={{ q: search }}
          back={back}
        >
          <RadioGroup
            language={language}
            name="unit"
            label={words.unit}
            value={typed?.unit ?? (found.length === 1 ? found[0]?.id : undefined)}
            errors={mistakes}
            options={found.map(({ id, name, province }) => ({
              value: id,
              label: name,
              hint: province,
            }))}
          />
          <TextField
            language={language}
            name="reason"
            label={words.reason}
            hint={words.reasonHint}
            value={typed?.reason}
            errors={mistakes}
            maxlength={500}
          />
          <p>{words.then}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
};
