import { awardCodes, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { Cluster } from "../../../schemas/registry.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, type FieldError, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { ruleFor } from "../../votes/applicable-rule.rules.ts";
import { describePassing } from "../../votes/describe-rule.rules.ts";
import { regulateWords } from "./regulate.messages.ts";
import type { RegulationError, RegulationForm } from "./regulation-form.rules.ts";
import { shareText, votingBodiesOf } from "./regulation.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly today: LocalDate;
  /** Those that were entered before. */
  readonly standing: readonly VoteRegulation[];
  readonly clusters: readonly Pick<Cluster, "id" | "name">[];
  readonly form: RegulationForm;
  readonly errors: readonly RegulationError[];
};

const bodies = ["cluster", "council"] as const;

/** A regulation, and what it changes in how votes are counted. */
export const RegulationPage = ({ frame, today, standing, clusters, form, errors }: Props) => {
  const { language } = frame;
  const words = regulateWords[language];
  const mistakes = errors.map(({ field, problem, other = "" }) => ({
    field,
    message: words.errors[problem](other),
  }));
  const shared = { language, errors: mistakes };
  const text = (name: "number" | "issuer" | "from" | "note") => ({
    ...shared,
    name,
    label: words[name],
    hint: words[`${name}Hint`],
    value: form[name],
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary {...shared} />
      <PageHead title={words.title} lead={words.lead} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.look}
        back={{ href: "/registry", label: words.back }}
      >
        <TextField {...text("number")} maxlength={60} />
        <TextField {...text("issuer")} maxlength={200} />
        <TextField {...text("from")} type="date" width="medium" />
        <TextField {...text("note")} maxlength={500} />
        <CheckboxGroup
          {...shared}
          name="bodies"
          label={words.bodies}
          values={form.bodies}
          options={bodies.map((body) => ({ value: body, label: words.bodyNames[body] }))}
        />
        {clusters.length > 0 && (
          <CheckboxGroup
            {...shared}
            name="clusters"
            label={words.clusters}
            hint={words.clustersHint}
            values={form.clusters}
            options={clusters.map(({ id, name }) => ({ value: id, label: name }))}
          />
        )}
        <CheckboxGroup
          {...shared}
          name="awards"
          label={words.awards}
          values={form.awards}
          options={awardCodes.map((award) => ({
            value: award,
            label: awardTitle(award, language),
            hint: words.today(shareToday(award, today, standing, language)),
          }))}
        />
        <RadioGroup
          {...shared}
          name="passing"
          label={words.passing}
          hint={words.passingHint}
          value={form.passing}
          options={[
            { value: "same", label: words.same },
            { value: "majority", label: words.majority },
            {
              value: "percent",
              label: words.percent,
              more: (
                <TextField
                  {...shared}
                  name="percent"
                  label={words.percentValue}
                  hint={words.percentHint}
                  value={form.percent}
                  width="short"
                  maxlength={5}
                />
              ),
            },
          ]}
        />
        <TextField
          {...shared}
          name="quorum"
          label={words.quorum}
          hint={words.quorumHint(quorumToday(today, standing))}
          value={form.quorum}
          width="short"
          maxlength={7}
          optional
        />
        <CountingFields {...shared} form={form} />
      </ConfirmStep>
    </Layout>
  );
};

type CountingFieldsProps = {
  readonly language: Language;
  readonly errors: readonly FieldError[];
  readonly form: RegulationForm;
};

/** Who counts towards the share, how ties are settled, and how places are divided. */
const CountingFields = ({ form, ...shared }: CountingFieldsProps) => {
  const words = regulateWords[shared.language];
  const same = { value: "same", label: words.same };
  return (
    <>
      {(["absent", "basis", "ties"] as const).map((name) => (
        <RadioGroup
          {...shared}
          name={name}
          label={words[name]}
          value={form[name]}
          options={[
            same,
            ...Object.entries(words[`${name}Options`]).map(([value, label]) => ({ value, label })),
          ]}
        />
      ))}
      <RadioGroup
        {...shared}
        name="rounds"
        label={words.rounds}
        hint={words.roundsHint}
        value={form.rounds}
        options={[same, { value: "2", label: words.again }, { value: "1", label: words.chair }]}
      />
      {(["alliancePlaces", "cooperativePlaces"] as const).map((name) => (
        <TextField
          {...shared}
          name={name}
          label={words[name]}
          hint={words[`${name}Hint`]}
          value={form[name]}
          inputmode="numeric"
          width="short"
          maxlength={2}
          optional
        />
      ))}
    </>
  );
};

const rulesToday = (award: AwardCode, today: LocalDate, standing: readonly VoteRegulation[]) =>
  votingBodiesOf(award).map((body) => ({
    body,
    rule: ruleFor({ body }, award, today, standing),
  }));

/** The share that an award needs today, for each body where they differ. */
const shareToday = (
  award: AwardCode,
  today: LocalDate,
  standing: readonly VoteRegulation[],
  language: Language,
): string => {
  const shares = rulesToday(award, today, standing).map(({ body, rule: { passing } }) => ({
    body: regulateWords[language].bodyNames[body],
    share: `${describePassing(passing, language)}.`,
  }));
  const [first, ...others] = shares;
  return others.every(({ share }) => share === first?.share)
    ? (first?.share ?? "")
    : shares.map(({ body, share }) => `${body}: ${share}`).join(" ");
};

const quorumToday = (today: LocalDate, standing: readonly VoteRegulation[]): string => {
  const rules = awardCodes.flatMap((award) => rulesToday(award, today, standing));
  return [...new Set(rules.map(({ rule }) => shareText(rule.quorum)))].join("; ");
};
