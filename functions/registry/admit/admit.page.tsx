import type { Joining } from "../../../schemas/joining.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { Button } from "../../platform/components/button.tsx";
import { untickedError } from "../../platform/components/consent.tsx";
import {
  CheckboxField,
  ErrorSummary,
  HiddenNonce,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { AdmitError, AdmitForm } from "./admit.rules.ts";
import { admitWords } from "./admit.messages.ts";

/** What the page knows of a request. */
export type AdmitView = {
  readonly frame: Frame;
  readonly unit: Organisation;
  readonly joining: Joining;
  readonly asker: Person;
};

type Props = AdmitView & {
  /** What was read: an answer counts for this alone. */
  readonly seen: string;
  readonly form: AdmitForm;
  /** The unit on record that is meant, and who nominates for it. */
  readonly twin: Organisation | undefined;
  readonly officers: readonly string[];
  readonly errors?: readonly AdmitError[];
  readonly changed?: boolean;
  /** The form was submitted without the choice to confirm. */
  readonly unticked?: boolean;
};

/** Who asks for what; to be corrected and confirmed, or refused with a reason. */
export const AdmitPage = (props: Props) => {
  const { frame, joining, form, twin, errors = [], changed } = props;
  const { language } = frame;
  const words = admitWords[language];
  const mistakes = [
    ...errors.map((error) => ({
      field: error === "alliance" ? "name" : error,
      message: words.errors[error],
    })),
    ...(props.unticked === true ? [untickedError("answer", language)] : []),
  ];
  const day = (instant: string) => longDate(dayOf(instant), language);
  const field = (name: keyof AdmitForm) => ({
    language,
    name,
    label: words[name],
    value: form[name],
    errors: mistakes,
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      {changed === true && (
        <Notice kind="warning" title={words.changedTitle}>
          <p>{words.changed}</p>
        </Notice>
      )}
      <PageHead title={words.title} lead={words.lead(day(joining.at), day(joining.due))} />
      <Facts {...props} />
      <form class="confirm" method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="seen" value={props.seen} />
        <h2>{words.check}</h2>
        <TextField {...field("name")} maxlength={200} />
        <TextField {...field("registrationNumber")} maxlength={30} width="medium" optional />
        <TextField {...field("place")} maxlength={200} optional />
        {twin && <Twin {...props} twin={twin} />}
        <p>{words.consequence}</p>
        <CheckboxField
          language={language}
          name="answer"
          value="confirmed"
          label={words.choice}
          errors={mistakes}
        />
        <div class="acts">
          <Button kind="agree">{twin ? words.confirmOfficer : words.confirm}</Button>
        </div>
      </form>
      {/* A form of its own: the enter key after the reason must not confirm. */}
      <form class="confirm" method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        <h2>{words.refuseTitle}</h2>
        <TextField {...field("reason")} hint={words.reasonHint} maxlength={500} />
        <div class="acts">
          <Button kind="secondary" name="answer" value="refused">
            {words.refuse}
          </Button>
        </div>
      </form>
      <Back frame={frame} />
    </Layout>
  );
};

const Facts = ({ frame: { language }, unit, joining, asker }: AdmitView) => {
  const words = admitWords[language];
  return (
    <SummaryList
      rows={[
        { label: words.asker, value: asker.name },
        { label: words.position, value: joining.position },
        { label: words.email, value: asker.email },
        ...(joining.phone === undefined ? [] : [{ label: words.phone, value: joining.phone }]),
        { label: words.province, value: unit.province },
      ]}
    />
  );
};

const Twin = ({ frame, twin, officers }: Props & { readonly twin: Organisation }) => {
  const words = admitWords[frame.language];
  return (
    <Notice kind="warning" title={words.twinTitle(twin.name)}>
      <p>{words.twin}</p>
      <p>{officers.length > 0 ? words.officers(officers.join(", ")) : words.noOfficers}</p>
      <p>{words.different}</p>
    </Notice>
  );
};

/** What became of a request, or that its own sender cannot answer it. */
export const AdmittedPage = (view: AdmitView) => {
  const { frame, unit, joining } = view;
  const { language } = frame;
  const words = admitWords[language];
  const { answer } = joining;
  const title = answer ? words[answer.given](unit.name) : words.own;
  return (
    <Layout frame={frame} title={title}>
      <PageHead title={title} />
      {answer ? (
        <Notice
          kind={answer.given === "confirmed" ? "done" : "info"}
          title={answer.given === "confirmed" ? words.confirmedNext : words.refusedNext}
        >
          <p>{words.answered(answer.by.name, dateAndTime(answer.at, language))}</p>
          {answer.reason !== undefined && <p>{answer.reason}</p>}
        </Notice>
      ) : (
        <p>{words.ownNext}</p>
      )}
      <Facts {...view} />
      <Back frame={frame} />
    </Layout>
  );
};

/** For who came by the list, not by a mail. */
const Back = ({ frame }: Pick<AdmitView, "frame">) =>
  frame.viewer ? (
    <p>
      <a href="/registry/organisations">{admitWords[frame.language].back}</a>
    </p>
  ) : null;
