import { getAward } from "../../../schemas/catalogue/awards.ts";
import { isGeneratedSlot } from "../../../schemas/catalogue/slots.ts";
import type { Nomination, NominationDetails } from "../../../schemas/nomination.ts";
import { Button } from "../../platform/components/button.tsx";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  CsrfField,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { DoubtNotice, ReturnReasonsNotice } from "../dossier-parts.page.tsx";
import { dossierMessages, detailFieldLabel } from "../dossier.messages.ts";
import type { DetailField } from "../editing.rules.ts";
import { MeritField } from "../merit.page.tsx";
import type { Doubt } from "./doubts.rules.ts";
import { describeMessages } from "./describe.messages.ts";
import { maxDetailChars } from "./details.rules.ts";
import type { ReportPart } from "./parts.rules.ts";
import { type ReportFieldsProps, ReportFigures, ReportTexts } from "./report-fields.page.tsx";
import { splitEarlierAwards } from "./report.rules.ts";

type Props = ReportFieldsProps & {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly formInput: NominationDetails;
  readonly merit: string;
  readonly editable: readonly DetailField[];
  readonly errors: readonly FieldError[];
  readonly doubts: readonly Doubt[];
  /** Hash of this part's stored content, for detecting concurrent edits. */
  readonly seen: string;
  /** Another user or window saved different content for this part. */
  readonly hasConflict: boolean;
  /** Some answers are prefilled from an earlier report and not saved here yet. */
  readonly isPrefilled: boolean;
  readonly part: ReportPart;
  readonly parts: readonly ReportPart[];
  /** The nominee's past awards from the registry, one per line. */
  readonly registryAwards: readonly string[];
};

/** Renders the form for one part of the achievement report. Each part is saved separately. */
export const DescribeNominationPage = (props: Props) => {
  const { pageContext, nomination, editable, errors, doubts, part, parts } = props;
  const { language } = pageContext;
  const messages = describeMessages[language];
  const title = messages.parts[part];
  const reasons = nomination.returnReasons.flatMap(({ slot, reason }) =>
    slot === undefined || isGeneratedSlot(slot) ? [reason] : [],
  );
  return (
    <Layout pageContext={pageContext} title={title}>
      <ErrorSummary language={language} errors={errors} />
      {props.hasConflict && (
        <Notice kind="warning" title={messages.elsewhereTitle}>
          <p>{messages.elsewhere}</p>
          <p>
            <a
              href={`/nominations/${nomination.id}/details?part=${part}`}
              target="_blank"
              rel="noopener noreferrer"
            >
              {messages.elsewhereSee}
            </a>
          </p>
        </Notice>
      )}
      <PageHead
        title={title}
        caption={`${messages.step(parts.indexOf(part) + 1, parts.length)} · ${nomination.nominee.name}, ${getAward(nomination.award).name[language]}`}
        lead={messages.leads[part]}
      />
      <ReturnReasonsNotice language={language} reasons={reasons} />
      <DoubtNotice language={language} doubts={doubts} />
      {props.isPrefilled && <p>{messages.carried}</p>}
      <form method="post" action={`/nominations/${nomination.id}/details`}>
        <CsrfField pageContext={pageContext} />
        <input type="hidden" name="part" value={part} />
        <input type="hidden" name="seen" value={props.seen} />
        {part === "text" && <ReportTexts {...props} language={language} />}
        {part === "text" && (
          <MeritField
            language={language}
            kind={nomination.nominee.kind}
            value={props.merit}
            errors={errors}
          />
        )}
        {part === "figures" && <ReportFigures {...props} language={language} />}
        {part === "awards" && (
          <>
            {editable.includes("nomineeName") ? <NameField {...props} /> : <FixedName {...props} />}
            {editable.includes("position") && <PositionField {...props} />}
            <EarlierAwards {...props} />
          </>
        )}
        <div class="acts">
          <Button>{messages.save}</Button>
          <Button kind="secondary" name="later" value="yes">
            {messages.later}
          </Button>
        </div>
      </form>
    </Layout>
  );
};

const nameLabel = ({ pageContext: { language }, nomination }: Props) =>
  detailFieldLabel("nomineeName", nomination.nominee, language);

const NameField = (props: Props) => (
  <TextField
    language={props.pageContext.language}
    name="nomineeName"
    label={nameLabel(props)}
    hint={describeMessages[props.pageContext.language].nameHint}
    value={props.formInput.nomineeName}
    errors={props.errors}
    maxlength={maxDetailChars.nomineeName}
  />
);

const FixedName = (props: Props) => (
  <>
    <SummaryList rows={[{ label: nameLabel(props), value: props.nomination.nominee.name }]} />
    <p class="hint">{describeMessages[props.pageContext.language].nameFixed}</p>
  </>
);

const PositionField = ({ pageContext: { language }, formInput, errors }: Props) => (
  <TextField
    language={language}
    name="position"
    label={dossierMessages[language].fields.position}
    hint={describeMessages[language].positionHint}
    value={formInput.position}
    errors={errors}
    maxlength={maxDetailChars.position}
  />
);

/** Awards from the registry appear as checkboxes; others are entered as free text. */
const EarlierAwards = ({ pageContext: { language }, formInput, errors, registryAwards }: Props) => {
  const messages = describeMessages[language];
  const { ticked, others } = splitEarlierAwards(formInput.earlierAwards, registryAwards);
  return (
    <>
      {registryAwards.length > 0 && (
        <CheckboxGroup
          language={language}
          name="award"
          label={messages.known}
          hint={messages.knownHint}
          values={ticked}
          options={registryAwards.map((line) => ({ value: line, label: line }))}
        />
      )}
      <TextArea
        language={language}
        name="earlierAwards"
        label={
          registryAwards.length > 0
            ? messages.otherAwards
            : dossierMessages[language].fields.earlierAwards
        }
        hint={messages.earlierHint}
        value={others}
        errors={errors}
        rows={4}
        optional
      />
    </>
  );
};
