import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { isDrawn } from "../../../schemas/catalogue/slots.ts";
import type { Nomination, NominationDetails } from "../../../schemas/nomination.ts";
import { Button } from "../../platform/components/button.tsx";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { DoubtNotice, ReturnedFor } from "../dossier-parts.page.tsx";
import { dossierWords, fieldLabel } from "../dossier.messages.ts";
import type { DetailField } from "../editing.rules.ts";
import type { Doubt } from "./doubts.rules.ts";
import { describeWords } from "./describe.messages.ts";
import { longestDetails } from "./details.rules.ts";
import type { Part } from "./parts.rules.ts";
import { type ReportProps, ReportFigures, ReportTexts } from "./report-fields.page.tsx";
import { splitAwards } from "./report.rules.ts";

type Props = ReportProps & {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly typed: NominationDetails;
  readonly editable: readonly DetailField[];
  readonly errors: readonly FieldError[];
  readonly doubts: readonly Doubt[];
  /** Digest of what stands in the record on this page. */
  readonly seen: string;
  /** What stands there was kept by somebody else, and is not what was typed. */
  readonly elsewhere: boolean;
  /** Some of it was answered in an earlier report, and not yet here. */
  readonly carried: boolean;
  readonly part: Part;
  readonly parts: readonly Part[];
  /** What the register knows that the nominee was awarded, a line each. */
  readonly known: readonly string[];
};

/** One part of the achievement report, in questions; each part is kept when it is sent. */
export const DescribeNominationPage = (props: Props) => {
  const { frame, nomination, editable, errors, doubts, part, parts } = props;
  const { language } = frame;
  const words = describeWords[language];
  const title = words.parts[part];
  const reasons = nomination.returnReasons.flatMap(({ slot, reason }) =>
    slot === undefined || isDrawn(slot) ? [reason] : [],
  );
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={errors} />
      {props.elsewhere && (
        <Notice kind="warning" title={words.elsewhereTitle}>
          <p>{words.elsewhere}</p>
          <p>
            <a
              href={`/nominations/${nomination.id}/details?part=${part}`}
              target="_blank"
              rel="noopener noreferrer"
            >
              {words.elsewhereSee}
            </a>
          </p>
        </Notice>
      )}
      <PageHead
        title={title}
        over={`${words.step(parts.indexOf(part) + 1, parts.length)} · ${nomination.nominee.name}, ${awardOf(nomination.award).name[language]}`}
        lead={words.leads[part]}
      />
      <ReturnedFor language={language} reasons={reasons} />
      <DoubtNotice language={language} doubts={doubts} />
      {props.carried && <p>{words.carried}</p>}
      <form method="post" action={`/nominations/${nomination.id}/details`}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="part" value={part} />
        <input type="hidden" name="seen" value={props.seen} />
        {part === "text" && <ReportTexts {...props} language={language} />}
        {part === "figures" && <ReportFigures {...props} language={language} />}
        {part === "awards" && (
          <>
            {editable.includes("nomineeName") ? <Name {...props} /> : <FixedName {...props} />}
            {editable.includes("position") && <Position {...props} />}
            <EarlierAwards {...props} />
          </>
        )}
        <div class="acts">
          <Button>{words.save}</Button>
          <Button kind="secondary" name="later" value="yes">
            {words.later}
          </Button>
        </div>
      </form>
    </Layout>
  );
};

const nameLabel = ({ frame: { language }, nomination }: Props) =>
  fieldLabel("nomineeName", nomination.nominee, language);

const Name = (props: Props) => (
  <TextField
    language={props.frame.language}
    name="nomineeName"
    label={nameLabel(props)}
    hint={describeWords[props.frame.language].nameHint}
    value={props.typed.nomineeName}
    errors={props.errors}
    maxlength={longestDetails.nomineeName}
  />
);

const FixedName = (props: Props) => (
  <>
    <SummaryList rows={[{ label: nameLabel(props), value: props.nomination.nominee.name }]} />
    <p class="hint">{describeWords[props.frame.language].nameFixed}</p>
  </>
);

const Position = ({ frame: { language }, typed, errors }: Props) => (
  <TextField
    language={language}
    name="position"
    label={dossierWords[language].fields.position}
    hint={describeWords[language].positionHint}
    value={typed.position}
    errors={errors}
    maxlength={longestDetails.position}
  />
);

/** What the register knows is ticked, and needs no typing; the rest has a field. */
const EarlierAwards = ({ frame: { language }, typed, errors, known }: Props) => {
  const words = describeWords[language];
  const { ticked, others } = splitAwards(typed.earlierAwards, known);
  return (
    <>
      {known.length > 0 && (
        <CheckboxGroup
          language={language}
          name="award"
          label={words.known}
          hint={words.knownHint}
          values={ticked}
          options={known.map((line) => ({ value: line, label: line }))}
        />
      )}
      <TextArea
        language={language}
        name="earlierAwards"
        label={known.length > 0 ? words.otherAwards : dossierWords[language].fields.earlierAwards}
        hint={words.earlierHint}
        value={others}
        errors={errors}
        rows={4}
        optional
      />
    </>
  );
};
