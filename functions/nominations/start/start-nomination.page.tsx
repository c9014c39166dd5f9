import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { isDrawn, slots } from "../../../schemas/catalogue/slots.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  SelectField,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { TypedStart } from "./read-start.rules.ts";
import { startWords } from "./start.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly season: Season;
  readonly award: AwardCode;
  /** For which the visitor may nominate; the choice is shown only when there is one. */
  readonly organisations: readonly Organisation[];
  /** Points for the criteria of the cluster take the place of a score sheet. */
  readonly isScored: boolean;
  /** The cooperative for which somebody else writes. */
  readonly unit: string | undefined;
  readonly typed: TypedStart;
  readonly errors: readonly FieldError[];
  readonly id: string;
};

/** Who is nominated; sending it creates the draft. */
export const StartNominationPage = (props: Props) => {
  const { frame, season, award, organisations, isScored, unit, typed, errors, id } = props;
  const { language } = frame;
  const words = startWords[language];
  const rule = awardOf(award);
  const toBring = rule.required.filter(
    (slot) => !isDrawn(slot) && !(isScored && slot === "score-sheet"),
  );
  return (
    <Layout frame={frame} title={words.nomineeTitle}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead
        title={words.nomineeTitle}
        over={`${rule.name[language]} · ${season.name}`}
        lead={words.nomineeLead}
      />
      <form method="post" action={frame.path}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="id" value={id} />
        <input type="hidden" name="season" value={season.id} />
        <input type="hidden" name="award" value={award} />
        {unit !== undefined && <input type="hidden" name="unit" value={unit} />}
        {organisations.length > 1 && (
          <SelectField
            language={language}
            name="organisation"
            label={words.organisation}
            options={organisations.map((one) => ({ value: one.id, label: one.name }))}
            value={typed.organisationId}
          />
        )}
        {rule.for.includes("collective") ? (
          <Who {...props} />
        ) : (
          <>
            <input type="hidden" name="who" value="person" />
            <Person {...props} />
          </>
        )}
        <div class="acts">
          <Button>{words.act}</Button>
          <a href={`/nominations/new${unit === undefined ? "" : `?unit=${unit}`}`}>
            {words.otherAward}
          </a>
        </div>
      </form>
      {unit === undefined && rule.for.includes("individual") && (
        <p>
          <a href={`/nominations/lists/new?season=${season.id}&award=${award}`}>{words.many}</a>
        </p>
      )}
      <section aria-labelledby="papers">
        <h2 id="papers">{words.papers}</h2>
        <p>
          {words.drawn} {isScored && words.scored}
        </p>
        {toBring.length > 0 && (
          <>
            <p>{words.papersHint}</p>
            <ul>
              {toBring.map((slot) => (
                <li>{slots[slot][language]}</li>
              ))}
            </ul>
          </>
        )}
        {rule.optional.length > 0 && (
          <p class="muted">
            {words.extraPapers} {rule.optional.map((slot) => slots[slot][language]).join(", ")}.
          </p>
        )}
      </section>
    </Layout>
  );
};

const Who = (props: Props) => {
  const { frame, award, organisations, typed, errors } = props;
  const { language } = frame;
  const words = startWords[language];
  const [only] = organisations;
  return (
    <RadioGroup
      language={language}
      name="who"
      label={words.who}
      errors={errors}
      value={typed.who}
      options={[
        {
          value: "unit",
          label: words.wholeUnit(organisations.length === 1 ? only?.name : undefined),
        },
        {
          value: "team",
          label: words.team,
          more: (
            <TextField
              language={language}
              name="teamName"
              label={words.teamName}
              hint={words.teamHint}
              value={typed.teamName}
              errors={errors}
              maxlength={200}
            />
          ),
        },
        ...(awardOf(award).for.includes("individual")
          ? [{ value: "person", label: words.person, more: <Person {...props} /> }]
          : []),
      ]}
    />
  );
};

const Person = ({ frame: { language }, typed, errors }: Props) => {
  const words = startWords[language];
  return (
    <>
      <TextField
        language={language}
        name="personName"
        label={words.personName}
        hint={words.personHint}
        value={typed.personName}
        errors={errors}
        maxlength={200}
      />
      <TextField
        language={language}
        name="position"
        label={words.position}
        hint={words.positionHint}
        value={typed.position}
        errors={errors}
        maxlength={200}
      />
    </>
  );
};
