import { getAward, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { isGeneratedSlot, slots } from "../../../schemas/catalogue/slots.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  CsrfField,
  SelectField,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import type { CompetenceObstacle } from "./competence.rules.ts";
import type { StartFormInput } from "./start-form.rules.ts";
import { formatObstacle, startMessages } from "./start.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly season: Season;
  readonly award: AwardCode;
  /**
   * Organisations for which the user may nominate. A selector is shown only when there are several.
   */
  readonly organisations: readonly Organisation[];
  /** Set if none of the organisations may nominate for the award. */
  readonly grantedByOthers: CompetenceObstacle | undefined;
  /** Points on the cluster's scale replace an uploaded score sheet. */
  readonly isScored: boolean;
  /** Id of the cooperative on whose behalf the user writes. */
  readonly unit: string | undefined;
  readonly formInput: StartFormInput;
  readonly errors: readonly FieldError[];
  readonly id: string;
};

/** Renders the form that names the nominee. Submitting it creates the draft. */
export const StartNominationPage = (props: Props) => {
  const { pageContext, season, award, organisations, isScored, unit, formInput, errors, id } =
    props;
  const { language } = pageContext;
  const messages = startMessages[language];
  const rule = getAward(award);
  const chooserUrl = `/nominations/new${unit === undefined ? "" : `?unit=${unit}`}`;
  if (props.grantedByOthers) {
    return (
      <Layout pageContext={pageContext} title={messages.title}>
        <PageHead title={messages.title} caption={season.name} />
        <Notice kind="info" title={messages.grantedByOthers}>
          <p>{formatObstacle(props.grantedByOthers, language)}</p>
        </Notice>
        <p>
          <a href={chooserUrl}>{messages.otherAward}</a>
        </p>
      </Layout>
    );
  }
  const slotsToUpload = rule.required.filter(
    (slot) => !isGeneratedSlot(slot) && !(isScored && slot === "score-sheet"),
  );
  return (
    <Layout pageContext={pageContext} title={messages.nomineeTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead
        title={messages.nomineeTitle}
        caption={`${rule.name[language]} · ${season.name}`}
        lead={messages.nomineeLead}
      />
      <form method="post" action={pageContext.path}>
        <CsrfField pageContext={pageContext} />
        <input type="hidden" name="id" value={id} />
        <input type="hidden" name="season" value={season.id} />
        <input type="hidden" name="award" value={award} />
        {unit !== undefined && <input type="hidden" name="unit" value={unit} />}
        {organisations.length > 1 && (
          <SelectField
            language={language}
            name="organisation"
            label={messages.organisation}
            options={organisations.map((organisation) => ({
              value: organisation.id,
              label: organisation.name,
            }))}
            value={formInput.organisationId}
          />
        )}
        {rule.for.includes("collective") ? (
          <NomineeChoice {...props} />
        ) : (
          <>
            <input type="hidden" name="who" value="person" />
            <PersonFields {...props} />
          </>
        )}
        <div class="acts">
          <Button>{messages.act}</Button>
          <a href={chooserUrl}>{messages.otherAward}</a>
        </div>
      </form>
      {unit === undefined && rule.for.includes("individual") && (
        <p>
          <a href={`/nominations/lists/new?season=${season.id}&award=${award}`}>{messages.many}</a>
        </p>
      )}
      <section aria-labelledby="papers">
        <h2 id="papers">{messages.papers}</h2>
        <p>
          {messages.drawn} {isScored && messages.scored}
        </p>
        {slotsToUpload.length > 0 && (
          <>
            <p>{messages.papersHint}</p>
            <ul>
              {slotsToUpload.map((slot) => (
                <li>{slots[slot][language]}</li>
              ))}
            </ul>
          </>
        )}
        {rule.optional.length > 0 && (
          <p class="muted">
            {messages.extraPapers} {rule.optional.map((slot) => slots[slot][language]).join(", ")}.
          </p>
        )}
      </section>
    </Layout>
  );
};

const NomineeChoice = (props: Props) => {
  const { pageContext, award, organisations, formInput, errors } = props;
  const { language } = pageContext;
  const messages = startMessages[language];
  const [only] = organisations;
  return (
    <RadioGroup
      language={language}
      name="who"
      label={messages.who}
      errors={errors}
      value={formInput.who}
      options={[
        {
          value: "unit",
          label: messages.wholeUnit(organisations.length === 1 ? only?.name : undefined),
        },
        {
          value: "team",
          label: messages.team,
          more: (
            <TextField
              language={language}
              name="teamName"
              label={messages.teamName}
              hint={messages.teamHint}
              value={formInput.teamName}
              errors={errors}
              maxlength={200}
            />
          ),
        },
        ...(getAward(award).for.includes("individual")
          ? [{ value: "person", label: messages.person, more: <PersonFields {...props} /> }]
          : []),
      ]}
    />
  );
};

const PersonFields = ({ pageContext: { language }, formInput, errors }: Props) => {
  const messages = startMessages[language];
  return (
    <>
      <TextField
        language={language}
        name="personName"
        label={messages.personName}
        hint={messages.personHint}
        value={formInput.personName}
        errors={errors}
        maxlength={200}
      />
      <TextField
        language={language}
        name="position"
        label={messages.position}
        hint={messages.positionHint}
        value={formInput.position}
        errors={errors}
        maxlength={200}
      />
    </>
  );
};
