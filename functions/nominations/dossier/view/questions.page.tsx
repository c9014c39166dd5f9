import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { withRemedyOrigin } from "#functions/platform/pure/list-filter.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime, toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { RequestList } from "../../questions/council-requests.page.tsx";
import { isCouncilRequest, toCouncilRequests } from "../../questions/council-requests.rules.ts";
import { officeMessages } from "../../questions/offices.messages.ts";
import type { OfficeConsultation } from "../../questions/offices.rules.ts";
import { questionMessages } from "../../questions/questions.messages.ts";
import type { Question } from "../../questions/questions.rules.ts";
import { objectionMessages } from "../objections.messages.ts";
import type { AnsweredObjection } from "../objections.rules.ts";

type Props = {
  readonly questions: readonly Question[];
  readonly fileUrl?: ((fileId: string) => string) | undefined;
};

/** Renders the questions to a unit, each with its answer. */
export const QuestionList = ({ questions, fileUrl }: Props) => (
  <>
    <ReviewerQuestions questions={questions.filter((question) => !isCouncilRequest(question))} />
    <RequestList requests={toCouncilRequests(questions)} fileUrl={fileUrl} />
  </>
);

function ReviewerQuestions({ questions }: Props) {
  const { language } = usePageContext();
  const messages = questionMessages[language];
  if (questions.length === 0) return null;
  return (
    <dl class="summary">
      {questions.map(({ text, from, at, answer }) => (
        <div>
          <dt>{text}</dt>
          <dd>
            <p class="hint">{messages.askedBy(from, formatDateTime(at, language))}</p>
            {answer ? answer.text : messages.waits}
            {answer && <p class="hint">{messages.answeredBy(answer.from, formatDateTime(answer.at, language))}</p>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

type ConsultationProps = {
  readonly consulted: readonly OfficeConsultation[];
};

/** Renders the questions to outside offices, each with its answer or status. */
export function ConsultationList({ consulted }: ConsultationProps) {
  return (
    <dl class="summary">
      {consulted.map((consultation) => (
        <Consultation consultation={consultation} />
      ))}
    </dl>
  );
}

function Consultation({ consultation }: { readonly consultation: OfficeConsultation }) {
  const { language } = usePageContext();
  const { office, text, from, at, due, late, answer } = consultation;
  const messages = officeMessages[language];
  return (
    <div>
      <dt>{office}</dt>
      <dd>
        <p>
          <strong>{describeStatus(consultation, language)}</strong>
        </p>
        {answer?.text && <p class="as-typed">{answer.text}</p>}
        {answer && (
          <p class="hint">
            {messages.answeredBy(answer.from, formatDateTime(answer.at, language))}
            {late && ` – ${messages.late}`}
          </p>
        )}
        <p class="as-typed">{text}</p>
        <p class="hint">{messages.askedBy(from, formatDateTime(at, language), formatShortDate(toLocalDate(due)))}</p>
      </dd>
    </div>
  );
}

function describeStatus({ verdict, unreached, late }: OfficeConsultation, language: Language): string {
  const messages = officeMessages[language];
  if (verdict) return messages.verdicts[verdict];
  if (unreached) return messages.unreached;
  return late ? messages.silent : messages.waits;
}

/** Renders the section on outside offices, with a link to ask one if `askAt` is set; nothing if both are absent. */
export function ConsultationsSection({
  askAt,
  ...listProps
}: ConsultationProps & { readonly askAt?: string | undefined }) {
  const { language } = usePageContext();
  const messages = officeMessages[language];
  if (listProps.consulted.length === 0 && askAt === undefined) return null;
  return (
    <section aria-labelledby="offices">
      <h2 id="offices">{messages.title}</h2>
      {listProps.consulted.length > 0 && <ConsultationList {...listProps} />}
      {askAt !== undefined && (
        <p class="action">
          <a href={`${askAt}?whom=office`}>{messages.ask}</a>
        </p>
      )}
    </section>
  );
}

type ObjectionsProps = {
  readonly objections: readonly AnsweredObjection[];
  readonly published?: Nomination["published"];
};

/**
 * Renders the objection period and the answered objections; nothing if there is neither. `readAt` is the page on which
 * the viewer may read those that were found vague.
 */
export function PublicObjections({
  objections,
  published,
  readAt,
}: ObjectionsProps & { readonly readAt?: string | undefined }) {
  const { language } = usePageContext();
  const messages = objectionMessages[language];
  if (objections.length === 0 && !published) return null;
  const day = (at: string) => formatShortDate(toLocalDate(at));
  return (
    <section aria-labelledby="objections">
      <h2 id="objections">{messages.title}</h2>
      {published && (
        <p>
          {messages.published(day(published.from), day(published.until))} <a href={routes.nominees()}>{messages.see}</a>
        </p>
      )}
      {objections.length > 0 && <ObjectionList objections={objections} />}
      {readAt !== undefined && objections.some(({ finding }) => finding === "vague") && (
        <p class="action">
          <a href={readAt}>{messages.readVague}</a>
        </p>
      )}
    </section>
  );
}

export function ObjectionList({ objections }: ObjectionsProps) {
  const { language } = usePageContext();
  const messages = objectionMessages[language];
  return (
    <dl class="summary">
      {objections.map(({ number, finding, text, answer, from, at }) => (
        <div>
          <dt>{messages.objection(number)}</dt>
          <dd>
            {text !== undefined && <p class="as-typed">{text}</p>}
            <p>
              <strong>{messages.findings[finding]}</strong>
            </p>
            <p class="as-typed">{answer}</p>
            <p class="hint">{messages.answeredBy(from, formatDateTime(at, language))}</p>
          </dd>
        </div>
      ))}
    </dl>
  );
}

type AnswerObjectionLinkProps = { readonly nomination: Nomination };

/** Renders the desk's link to an unanswered objection, if there is one. */
export function AnswerObjectionLink({ nomination: { id, objected } }: AnswerObjectionLinkProps) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  return objected === undefined ? null : (
    <p class="action">
      <a href={withRemedyOrigin(routes.deskNominationObjections(id), pageContext)}>
        {objectionMessages[language].toAnswer}
      </a>
    </p>
  );
}
