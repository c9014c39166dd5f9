import { consultRules } from "../../../schemas/catalogue/consult-rules.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { ConsultedList } from "../questions.page.tsx";
import type { Consulted, OfficeError, TypedOffice } from "./offices.rules.ts";
import { officeWords } from "./offices.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly back: string;
  readonly consulted: readonly Consulted[];
  readonly done: boolean;
  readonly typed: TypedOffice;
  readonly errors?: readonly OfficeError[];
};

/** For whoever appraises: a question to an office outside the alliance, and what offices said before. */
export const AskOfficePage = (props: Props) => {
  const { frame, nomination, back, consulted, done, typed } = props;
  const { language } = frame;
  const words = officeWords[language];
  const errors = (props.errors ?? []).map(({ field, word }) => ({
    field,
    message: word === "until" ? words.errors.until(consultRules.mostDays) : words.errors[word],
  }));
  const field = (name: keyof TypedOffice) => ({
    language,
    name,
    errors,
    label: words[name],
    value: typed[name],
  });
  return (
    <Layout frame={frame} title={words.askTitle}>
      <ErrorSummary language={language} errors={errors} />
      {done && (
        <Notice kind="done" title={words.askedTitle}>
          <p>{words.asked}</p>
        </Notice>
      )}
      <PageHead title={words.askTitle} over={nomination.nominee.name} lead={words.askLead} />
      {consulted.length > 0 && <ConsultedList language={language} consulted={consulted} />}
      {nomination.state === "in-stage" ? (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.askAct}
          values={{ whom: "office" }}
          back={{ href: back, label: words.back }}
        >
          <TextField {...field("office")} hint={words.officeHint} maxlength={120} />
          <TextField {...field("email")} type="email" maxlength={200} />
          <TextArea {...field("question")} rows={5} />
          <TextField {...field("until")} type="date" width="medium" />
        </ConfirmStep>
      ) : (
        <p>
          {words.over} <a href={back}>{words.back}</a>
        </p>
      )}
    </Layout>
  );
};
