import type { AmendingAct } from "../../../schemas/nomination.ts";
import type { DecisionPaper } from "../../../schemas/papers/paper.ts";
import { Button } from "../../platform/components/button.tsx";
import { CheckboxGroup, RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  SelectField,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { CurrentLine } from "../awardee-lines.rules.ts";
import { DecisionText } from "../decision-text.page.tsx";
import { amendWords } from "./amend.messages.ts";
import type { AmendError, TypedAmendment } from "./read-amend-form.rules.ts";

/** What the pages of an amendment share. */
export type AmendView = {
  readonly frame: Frame;
  readonly act: AmendingAct;
  readonly decisionId: string;
  /** Number of the decision to be amended, and its subject. */
  readonly number: string;
  readonly subject: string;
  readonly lines: readonly CurrentLine[];
  /** How many it still honours, in words. */
  readonly count: string;
  /** The provision that it usually rests on; empty when we know of none. */
  readonly provision: string;
  readonly typed: TypedAmendment;
  /** The id that the new decision will have. */
  readonly formId: string;
};

/** What is to be corrected, changed or revoked, why, on what ground and on whose request. */
export const AmendDecisionPage = (view: AmendView & { readonly errors: readonly AmendError[] }) => {
  const { frame, act, decisionId, number, subject, typed, formId, provision } = view;
  const { language } = frame;
  const words = amendWords[language];
  const errors = view.errors.map(({ field, error }) => ({ field, message: words.errors[error] }));
  const title = words.titles[act](number);
  const common = { language, errors };
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={title} over={subject} lead={words.leads[act]} />
      <form method="post" action={`/decisions/${decisionId}/amend/${act}`}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="decision" value={formId} />
        {act === "revoke" ? (
          <AmendScope {...view} errors={errors} />
        ) : (
          <AmendRows {...view} errors={errors} />
        )}
        <TextArea
          {...common}
          name="reason"
          label={words.reason}
          hint={words.reasonHint[act]}
          value={typed.reason}
          rows={3}
        />
        <TextField
          {...common}
          name="basis"
          label={words.basis}
          hint={words.basisHint(provision)}
          value={typed.basis}
          maxlength={300}
        />
        <TextField
          {...common}
          name="askedBy"
          label={words.askedBy}
          hint={words.askedByHint}
          value={typed.askedBy}
          maxlength={300}
        />
        <div class="acts">
          <Button name="action" value="preview">
            {words.preview}
          </Button>
          <a href={`/decisions/${decisionId}`}>{words.back}</a>
        </div>
      </form>
    </Layout>
  );
};

type Props = AmendView & { readonly errors: readonly FieldError[] };

/** Whose award is taken back: everybody's whom the decision still honours, or some of them. */
const AmendScope = ({ frame: { language }, lines, count, typed, errors }: Props) => {
  const words = amendWords[language];
  return (
    <RadioGroup
      language={language}
      errors={errors}
      name="scope"
      label={words.scope}
      value={typed.scope}
      options={[
        { value: "whole", label: words.whole(count) },
        {
          value: "named",
          label: words.named,
          more: (
            <CheckboxGroup
              language={language}
              errors={errors}
              name="who"
              label={words.who}
              values={typed.who}
              options={lines
                .filter(({ revokedBy }) => revokedBy === undefined)
                .map(({ nominationId, line: { name, kind, place } }) => ({
                  value: nominationId,
                  label: name,
                  hint: [kind, place].filter((part) => part !== undefined).join(", ") || undefined,
                }))}
            />
          ),
        },
      ]}
    />
  );
};

/** The places to change, one under the other, and a button for one more. */
const AmendRows = ({ frame: { language }, lines, typed, errors }: Props) => {
  const words = amendWords[language];
  const nominees = lines
    .filter(({ revokedBy }) => revokedBy === undefined)
    .map(({ nominationId, line: { name, kind, place } }, index) => ({
      value: nominationId,
      label: `${index + 1}. ${[name, kind, place].filter((part) => part !== undefined).join(", ")}`,
    }));
  return (
    <>
      {typed.rows.map(({ nominee, part, to }, at) => (
        <fieldset class="field">
          <legend>{words.change(at + 1)}</legend>
          <SelectField
            language={language}
            errors={errors}
            name={`nominee-${at}`}
            label={words.nominee}
            value={nominee}
            options={[{ value: "", label: words.choose }, ...nominees]}
          />
          <RadioGroup
            language={language}
            errors={errors}
            name={`part-${at}`}
            label={words.part}
            value={part}
            inline
            options={(["name", "kind", "place"] as const).map((value) => ({
              value,
              label: words.parts[value],
            }))}
          />
          <TextField
            language={language}
            errors={errors}
            name={`to-${at}`}
            label={words.to}
            hint={words.toHint}
            value={to}
            maxlength={300}
          />
        </fieldset>
      ))}
      <p>
        <Button kind="secondary" name="action" value="more">
          {words.more}
        </Button>
      </p>
    </>
  );
};

/** The amending decision as the chairman will read it; then the way to him, or back to the form. */
export const AmendPreviewPage = (view: AmendView & { readonly paper: DecisionPaper }) => {
  const { frame, act, decisionId, number, typed, formId, paper } = view;
  const words = amendWords[frame.language];
  return (
    <Layout frame={frame} title={words.previewTitle}>
      <PageHead
        title={words.previewTitle}
        over={words.titles[act](number)}
        lead={words.previewLead}
      />
      <DecisionText paper={paper} />
      <form class="confirm" method="post" action={`/decisions/${decisionId}/amend/${act}`}>
        <h2>{words.sendTitle}</h2>
        <p>{words.consequence}</p>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="decision" value={formId} />
        {typed.rows.flatMap(({ nominee, part, to }, at) => [
          <input type="hidden" name={`nominee-${at}`} value={nominee} />,
          <input type="hidden" name={`part-${at}`} value={part} />,
          <input type="hidden" name={`to-${at}`} value={to} />,
        ])}
        {typed.who.map((one) => (
          <input type="hidden" name="who" value={one} />
        ))}
        {(["scope", "reason", "basis", "askedBy"] as const).map((name) => (
          <input type="hidden" name={name} value={typed[name]} />
        ))}
        <div class="acts">
          <Button name="action" value="send">
            {words.send}
          </Button>
          <Button kind="secondary" name="action" value="edit">
            {words.edit}
          </Button>
        </div>
      </form>
    </Layout>
  );
};
