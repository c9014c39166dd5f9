import { awardCodes, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { Cluster } from "../../../schemas/registry.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, type FieldError, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { resolveVoteRule } from "../../votes/applicable-rule.rules.ts";
import { describePassingShare } from "../../votes/describe-rule.rules.ts";
import { regulationMessages } from "./regulate.messages.ts";
import type { RegulationError, RegulationForm } from "./regulation-form.rules.ts";
import { formatShare, votingBodiesOf } from "./regulation.rules.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly today: LocalDate;
  readonly existingRegulations: readonly VoteRegulation[];
  readonly clusters: readonly Pick<Cluster, "id" | "name">[];
  readonly form: RegulationForm;
  readonly errors: readonly RegulationError[];
};

const bodies = ["cluster", "council"] as const;

/** Renders the form for a voting regulation and what it changes in how votes are counted. */
export const RegulationPage = ({
  pageContext,
  today,
  existingRegulations,
  clusters,
  form,
  errors,
}: Props) => {
  const { language } = pageContext;
  const messages = regulationMessages[language];
  const fieldErrors = errors.map(({ field, problem, other = "" }) => ({
    field,
    message: messages.errors[problem](other),
  }));
  const shared = { language, errors: fieldErrors };
  const textFieldProps = (name: "number" | "issuer" | "from" | "note") => ({
    ...shared,
    name,
    label: messages[name],
    hint: messages[`${name}Hint`],
    value: form[name],
  });
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary {...shared} />
      <PageHead title={messages.title} lead={messages.lead} />
      <ConfirmStep
        pageContext={pageContext}
        action={pagePathname(pageContext)}
        submitLabel={messages.simulateButton}
        back={{ href: "/registry", label: messages.back }}
      >
        <TextField {...textFieldProps("number")} maxlength={60} />
        <TextField {...textFieldProps("issuer")} maxlength={200} />
        <TextField {...textFieldProps("from")} type="date" width="medium" />
        <TextField {...textFieldProps("note")} maxlength={500} />
        <CheckboxGroup
          {...shared}
          name="bodies"
          label={messages.bodies}
          values={form.bodies}
          options={bodies.map((body) => ({ value: body, label: messages.bodyNames[body] }))}
        />
        {clusters.length > 0 && (
          <CheckboxGroup
            {...shared}
            name="clusters"
            label={messages.clusters}
            hint={messages.clustersHint}
            values={form.clusters}
            options={clusters.map(({ id, name }) => ({ value: id, label: name }))}
          />
        )}
        <CheckboxGroup
          {...shared}
          name="awards"
          label={messages.awards}
          values={form.awards}
          options={awardCodes.map((award) => ({
            value: award,
            label: awardTitle(award, language),
            hint: messages.today(describeCurrentShare(award, today, existingRegulations, language)),
          }))}
        />
        <RadioGroup
          {...shared}
          name="passing"
          label={messages.passing}
          hint={messages.passingHint}
          value={form.passing}
          options={[
            { value: "same", label: messages.same },
            { value: "majority", label: messages.majority },
            {
              value: "percent",
              label: messages.percent,
              more: (
                <TextField
                  {...shared}
                  name="percent"
                  label={messages.percentValue}
                  hint={messages.percentHint}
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
          label={messages.quorum}
          hint={messages.quorumHint(describeCurrentQuorum(today, existingRegulations))}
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

/**
 * Renders the fields for who counts towards the share, how ties are settled and how places are
 * divided.
 */
const CountingFields = ({ form, ...shared }: CountingFieldsProps) => {
  const messages = regulationMessages[shared.language];
  const noChangeOption = { value: "same", label: messages.same };
  return (
    <>
      {(["absent", "basis", "ties"] as const).map((name) => (
        <RadioGroup
          {...shared}
          name={name}
          label={messages[name]}
          value={form[name]}
          options={[
            noChangeOption,
            ...Object.entries(messages[`${name}Options`]).map(([value, label]) => ({
              value,
              label,
            })),
          ]}
        />
      ))}
      <RadioGroup
        {...shared}
        name="rounds"
        label={messages.rounds}
        hint={messages.roundsHint}
        value={form.rounds}
        options={[
          noChangeOption,
          { value: "2", label: messages.again },
          { value: "1", label: messages.chair },
        ]}
      />
      {(["alliancePlaces", "cooperativePlaces"] as const).map((name) => (
        <TextField
          {...shared}
          name={name}
          label={messages[name]}
          hint={messages[`${name}Hint`]}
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

const currentRules = (
  award: AwardCode,
  today: LocalDate,
  existingRegulations: readonly VoteRegulation[],
) =>
  votingBodiesOf(award).map((body) => ({
    body,
    rule: resolveVoteRule({ body }, award, today, existingRegulations),
  }));

/** Describes the share of votes that an award currently needs, per voting body if they differ. */
const describeCurrentShare = (
  award: AwardCode,
  today: LocalDate,
  existingRegulations: readonly VoteRegulation[],
  language: Language,
): string => {
  const shares = currentRules(award, today, existingRegulations).map(
    ({ body, rule: { passing } }) => ({
      body: regulationMessages[language].bodyNames[body],
      share: `${describePassingShare(passing, language)}.`,
    }),
  );
  const [first, ...others] = shares;
  return others.every(({ share }) => share === first?.share)
    ? (first?.share ?? "")
    : shares.map(({ body, share }) => `${body}: ${share}`).join(" ");
};

const describeCurrentQuorum = (
  today: LocalDate,
  existingRegulations: readonly VoteRegulation[],
): string => {
  const rules = awardCodes.flatMap((award) => currentRules(award, today, existingRegulations));
  return [...new Set(rules.map(({ rule }) => formatShare(rule.quorum)))].join("; ");
};
