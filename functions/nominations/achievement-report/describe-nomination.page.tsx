import { Button } from "#functions/platform/components/forms/button.tsx";
import { CheckboxGroup } from "#functions/platform/components/forms/choices.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import { isGeneratedSlot } from "#schemas/catalogue/documents/slots.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import type { DetailField } from "../dossier/editing.rules.ts";
import { listReasonsAbout } from "../dossier/return.rules.ts";
import { ConfirmedTextNotice, DoubtNotice, ReturnReasonsNotice } from "../dossier/view/dossier-parts.page.tsx";
import { withoutListMark } from "../eligibility/declared-awards.rules.ts";
import { WaitingAttemptWarning } from "../submit/timely-attempt.page.tsx";
import { describeMessages } from "./describe.messages.ts";
import type { Doubt } from "./doubts.rules.ts";
import { meritMessages } from "./merit.messages.ts";
import type { ReportPart } from "./parts.rules.ts";
import { type ReportFieldsProps, ReportFigures } from "./report-fields.page.tsx";
import type { RegistryAwardLines } from "./report.rules.ts";

type Props = ReportFieldsProps & {
  readonly nomination: Nomination;
  readonly editable: readonly DetailField[];
  readonly doubts: readonly Doubt[];
  /** Hash of this part's stored content, for detecting concurrent edits. */
  readonly seen: string;
  /** Some answers are prefilled from an earlier report and not saved here yet. */
  readonly isPrefilled: boolean;
  readonly confirmedBy: string | undefined;
  readonly part: ReportPart;
  readonly parts: readonly ReportPart[];
  /** The merit line is asked for in order to generate the letter. */
  readonly leadsToReport: boolean;
  readonly registryAwards: RegistryAwardLines;
};

/** Renders the form for one part of the achievement report. Each part is saved separately. */
export function DescribeNominationPage(props: Props) {
  const { language } = usePageContext();
  const { nomination, editable, form, doubts, part, parts } = props;
  const messages = describeMessages[language];
  const title = messages.parts[part];
  const reasons = listReasonsAbout(nomination, (slot) => slot === undefined || isGeneratedSlot(slot));
  const step = part === "merit" ? "" : `${messages.step(parts.indexOf(part) + 1, parts.length)} · `;
  const action = routes.nominationDetails(nomination.id);

  return (
    <Layout title={title}>
      <FormProblems form={form} />
      <PageHead
        title={title}
        caption={`${step}${labelNominee(nomination.nominee)}, ${shortAwardName(nomination.award)[language]}`}
        lead={part === "merit" ? undefined : messages.leads[part]}
      />
      <ReturnReasonsNotice reasons={reasons} />
      <WaitingAttemptWarning press={props.nomination.press} />
      <ConfirmedTextNotice confirmedBy={props.confirmedBy} />
      <DoubtNotice doubts={doubts} />
      {props.isPrefilled && <p>{messages.carried}</p>}
      <Form form={form} action={action} draftChoices>
        <input type="hidden" name="part" value={part} />
        <input type="hidden" name="seen" value={props.seen} />
        {props.leadsToReport && <input type="hidden" name="next" value="report" />}
        {(part === "text" || part === "merit") && <FormFields form={form} />}
        {part === "figures" && <ReportFigures {...props} />}
        {part === "awards" && (
          <>
            <FormField form={form} name="nomineeName" />
            {!editable.includes("nomineeName") && <p class="hint">{messages.onlyTypo}</p>}
            <FormField form={form} name="salutation" />
            {editable.includes("position") && <FormField form={form} name="position" />}
            <EarlierAwards {...props} />
          </>
        )}
        <SaveButtons {...props} />
      </Form>
    </Layout>
  );
}

function SaveButtons({ part, leadsToReport }: Props) {
  const { language } = usePageContext();
  const messages = describeMessages[language];

  return (
    <div class="acts">
      <Button>{part === "merit" && !leadsToReport ? meritMessages[language].saveAndCheck : messages.save}</Button>
      {part === "awards" && (
        <Button kind="secondary" name="prove" value="yes">
          {messages.addAward}
        </Button>
      )}
      <Button kind="secondary" name="later" value="yes">
        {messages.later}
      </Button>
    </div>
  );
}

/** Awards are only ticked here. A new one is added in the form whose entries can be confirmed. */
function EarlierAwards({ form, nomination, registryAwards }: Props) {
  const { language } = usePageContext();
  const messages = describeMessages[language];

  const { confirmed, entered, recorded } = registryAwards;
  const ticked = (form.input.get("earlierAwards") ?? "").split("\n").filter((line) => line !== "");
  const declared = [...new Set([...ticked, ...entered])].filter(
    (line) => !confirmed.includes(line) && !recorded.includes(line),
  );

  const scanLink = <a href={routes.unitEarlierAwards(nomination.nominee.organisationId)}>{messages.sendScan}</a>;
  const toOptions = (lines: readonly string[]) => lines.map((line) => ({ value: line, label: withoutListMark(line) }));

  return (
    <>
      <h2>{dossierMessages[language].fields.earlierAwards}</h2>
      <p>{confirmed.length + recorded.length + declared.length > 0 ? messages.untick : messages.noAwards}</p>
      {confirmed.length > 0 && (
        <CheckboxGroup name="award" label={messages.confirmed} values={ticked} options={toOptions(confirmed)} />
      )}
      {recorded.length > 0 && (
        <CheckboxGroup name="recordedAward" label={messages.recorded} values={ticked} options={toOptions(recorded)} />
      )}
      {declared.length > 0 && (
        <CheckboxGroup
          name="earlierAwards"
          label={messages.declared}
          values={ticked}
          errors={form.errors}
          options={toOptions(declared)}
        />
      )}
      {entered.length > 0 && <p>{scanLink}</p>}
      {/* Without this field, unticking every line would leave the stored list unchanged. */}
      <input type="hidden" name="earlierAwards" value="" />
    </>
  );
}
