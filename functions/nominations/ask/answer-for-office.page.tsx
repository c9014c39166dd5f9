import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { ConsultedList } from "../questions.page.tsx";
import { type Consulted, type TypedAnswer, verdicts } from "./offices.rules.ts";
import { officeWords } from "./offices.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly asked: Consulted;
  readonly typed?: TypedAnswer;
  readonly errors?: readonly (keyof TypedAnswer)[];
};

/** For an office without an account: who is nominated for what, what is asked, and three answers. */
export const AnswerForOfficePage = (props: Props) => {
  const { frame, nomination, unit, asked, typed } = props;
  const { language } = frame;
  const words = officeWords[language];
  const errors = (props.errors ?? []).map((field) => ({
    field,
    message: words.answerErrors[field],
  }));
  const { nominee, province, award } = nomination;
  const shared = { language, errors };
  return (
    <Layout frame={frame} title={words.answerTitle}>
      <ErrorSummary {...shared} />
      {asked.answer && (
        <Notice kind="done" title={words.answeredTitle}>
          <p>{words.answered}</p>
        </Notice>
      )}
      <PageHead title={words.answerTitle} lead={words.answerLead(asked.from, asked.office)} />
      <SummaryList
        rows={[
          {
            label: words.nominee,
            value: [nominee.name, nominee.position].filter(Boolean).join(", "),
          },
          { label: words.award, value: awardOf(award).name[language] },
          { label: words.unit, value: `${unit}, ${province}` },
          ...(asked.answer
            ? []
            : [
                { label: words.asks, value: asked.text },
                { label: words.due, value: longDate(dayOf(asked.due), language) },
              ]),
        ]}
      />
      {asked.answer ? (
        <ConsultedList language={language} consulted={[asked]} />
      ) : (
        <ConfirmStep frame={frame} action={pathOf(frame)} act={words.answerAct}>
          <RadioGroup
            {...shared}
            name="verdict"
            label={words.verdict}
            value={typed?.verdict}
            options={verdicts.map((value) => ({
              value,
              label: words.verdicts[value],
              more:
                value === "against" ? (
                  <TextArea
                    {...shared}
                    name="what"
                    label={words.what}
                    hint={words.whatHint}
                    value={typed?.what}
                    rows={4}
                  />
                ) : undefined,
            }))}
          />
          <TextField
            {...shared}
            name="name"
            label={words.name}
            value={typed?.name}
            autocomplete="name"
            maxlength={120}
          />
          <TextField
            {...shared}
            name="position"
            label={words.position}
            value={typed?.position}
            autocomplete="organization-title"
            maxlength={120}
          />
          <p class="hint">{words.seen}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
};
