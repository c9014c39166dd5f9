import { Button } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { DataSubjectKey } from "#schemas/registry/data-subject-key.ts";
import { routes } from "#schemas/routes/routes.ts";
import { type Obstacle, type DataSubject, isUnknownAddress } from "./data-subject.rules.ts";
import { exportMessages } from "./export.messages.ts";
import { buildExport, labelExport } from "./export.rules.ts";
import { noticeMessages } from "./notice.messages.ts";
import { ListSection } from "./notice.page.tsx";
import type { Match } from "./request-forms.rules.ts";
import { requestMessages } from "./request.messages.ts";

type SearchProps = {
  readonly form: FormState;
  readonly matches?: readonly Match[];
  readonly isErased?: boolean;
};

export function SearchPage({ form, matches = [], isErased = false }: SearchProps) {
  const { language } = usePageContext();
  const messages = requestMessages[language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {isErased && (
        <Notice kind="done" title={messages.erased}>
          <p>{messages.erasedNext}</p>
        </Notice>
      )}
      <PageHead title={messages.title} lead={messages.lead} />
      <Form form={form} autocomplete="off">
        <FormFields form={form} />
        <Button>{messages.find}</Button>
      </Form>
      {matches.length > 0 && <h2>{messages.matches}</h2>}
      {matches.map(({ key, name, unit }) => (
        <>
          <h3>{`${name}, ${messages[classifyKey(key)]}, ${unit}`}</h3>
          <StepButtons subjectKey={key} labels={{ show: messages.open }} />
        </>
      ))}
      {isErased && <ListSection {...noticeMessages[language].kept} />}
    </Layout>
  );
}

function classifyKey(key: DataSubjectKey) {
  if ("person" in key) return "account";
  return "email" in key ? "objector" : "nominee";
}

type DataSubjectProps = {
  readonly subject: DataSubject;
  readonly obstacle: Obstacle | undefined;
  readonly form: FormState;
};

export function DataSubjectPage({ subject, obstacle, form }: DataSubjectProps) {
  const { language } = usePageContext();
  const messages = requestMessages[language];
  const path = routes.registryPersonalData();
  return (
    <Layout title={messages.title}>
      {obstacle === undefined && <FormProblems form={form} />}
      <PageHead title={messages.title} caption={subject.name} />
      {isUnknownAddress(subject) && (
        <Notice kind="info" title={messages.unknownAddress}>
          <p>{messages.unknownAddressNext}</p>
        </Notice>
      )}
      {labelExport(buildExport(subject, language), language).map(({ title, entries }) => (
        <>
          <h2>{title}</h2>
          {entries.map((rows) => (
            <SummaryList rows={rows} />
          ))}
        </>
      ))}
      <p class="hint">{exportMessages[language].omitted}</p>
      <StepButtons subjectKey={subject.key} labels={{ text: messages.downloadText, json: messages.downloadJson }} />
      <ListSection {...noticeMessages[language].kept} />
      <h2>{messages.eraseTitle}</h2>
      {obstacle === undefined ? (
        <ConfirmStep
          action={path}
          submitLabel={messages.erase}
          kind="danger"
          values={{ ...subject.key, step: "erase" }}
        >
          <p>{messages.consequence}</p>
          <p>{messages.hiddenObjections}</p>
          {subject.otherObjectors.length > 0 && <p>{messages.othersStay(subject.otherObjectors.join(", "))}</p>}
          <FormFields form={form} />
        </ConfirmStep>
      ) : (
        <p>{messages.obstacles[obstacle]}</p>
      )}
      <p class="action">
        <a href={path}>{messages.back}</a>
      </p>
    </Layout>
  );
}

type StepButtonsProps = {
  readonly subjectKey: DataSubjectKey;
  readonly labels: Readonly<Record<string, string>>;
};

const StepButtons = ({ subjectKey, labels }: StepButtonsProps) => (
  <form method="post" action={routes.registryPersonalData()} class="acts">
    <CsrfField />
    {Object.entries(subjectKey).map(([name, value]) => (
      <input type="hidden" name={name} value={value} />
    ))}
    {Object.entries(labels).map(([step, label]) => (
      <Button kind="secondary" name="step" value={step}>
        {label}
      </Button>
    ))}
  </form>
);
