import type { Nomination } from "../../schemas/nomination.ts";
import type { Language } from "../../schemas/primitives.ts";
import { dateAndTime, dayOf, shortDate } from "../../schemas/values/dates.ts";
import type { Consulted } from "./ask/offices.rules.ts";
import { officeWords } from "./ask/offices.messages.ts";
import type { Question } from "./ask/questions.rules.ts";
import { questionWords } from "./ask/questions.messages.ts";
import type { AnsweredObjection } from "./objections/objections.rules.ts";
import { objectionWords } from "./objections/objections.messages.ts";

type Props = { readonly language: Language; readonly questions: readonly Question[] };

/** What the unit was asked, each with its answer. */
export const QuestionList = ({ language, questions }: Props) => {
  const words = questionWords[language];
  return (
    <dl class="summary">
      {questions.map(({ text, from, at, answer }) => (
        <div>
          <dt>{text}</dt>
          <dd>
            <p class="hint">{words.askedBy(from, dateAndTime(at, language))}</p>
            {answer ? answer.text : words.waits}
            {answer && (
              <p class="hint">{words.answeredBy(answer.from, dateAndTime(answer.at, language))}</p>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
};

type ConsultedProps = { readonly language: Language; readonly consulted: readonly Consulted[] };

/** What other offices were asked about the nominee, each with its answer, or that it is silent. */
export const ConsultedList = ({ language, consulted }: ConsultedProps) => {
  const words = officeWords[language];
  return (
    <dl class="summary">
      {consulted.map(({ office, text, from, at, due, late, unreached, verdict, answer }) => (
        <div>
          <dt>{office}</dt>
          <dd>
            <p>
              <strong>
                {verdict
                  ? words.verdicts[verdict]
                  : words[unreached ? "unreached" : late ? "silent" : "waits"]}
              </strong>
            </p>
            {answer?.text && <p class="as-typed">{answer.text}</p>}
            {answer && (
              <p class="hint">
                {words.answeredBy(answer.from, dateAndTime(answer.at, language))}
                {late && ` – ${words.late}`}
              </p>
            )}
            <p class="as-typed">{text}</p>
            <p class="hint">
              {words.askedBy(from, dateAndTime(at, language), shortDate(dayOf(due)))}
            </p>
          </dd>
        </div>
      ))}
    </dl>
  );
};

/** The same under a heading, with the way to ask for whoever may; nothing where there is neither. */
export const ConsultedOffices = ({
  askAt,
  ...shown
}: ConsultedProps & { readonly askAt?: string | undefined }) => {
  const words = officeWords[shown.language];
  if (shown.consulted.length === 0 && askAt === undefined) return null;
  return (
    <section aria-labelledby="offices">
      <h2 id="offices">{words.title}</h2>
      {shown.consulted.length > 0 && <ConsultedList {...shown} />}
      {askAt !== undefined && (
        <p>
          <a href={`${askAt}?whom=office`}>{words.ask}</a>
        </p>
      )}
    </section>
  );
};

type ObjectionsProps = {
  readonly language: Language;
  readonly objections: readonly AnsweredObjection[];
  readonly published?: Nomination["published"];
};

/** Until when anybody may object to the nominee, and what was answered to whoever did; nothing where there is neither. */
export const PublicObjections = ({ language, objections, published }: ObjectionsProps) => {
  const words = objectionWords[language];
  if (objections.length === 0 && !published) return null;
  const day = (at: string) => shortDate(dayOf(at));
  return (
    <section aria-labelledby="objections">
      <h2 id="objections">{words.title}</h2>
      {published && (
        <p>
          {words.published(day(published.from), day(published.until))}{" "}
          <a href="/nominees">{words.see}</a>
        </p>
      )}
      {objections.length > 0 && <ObjectionList language={language} objections={objections} />}
    </section>
  );
};

/** Objections, each with its answer. */
export const ObjectionList = ({ language, objections }: ObjectionsProps) => {
  const words = objectionWords[language];
  return (
    <dl class="summary">
      {objections.map(({ number, finding, text, answer, from, at }) => (
        <div>
          <dt>{words.objection(number)}</dt>
          <dd>
            {text !== undefined && <p class="as-typed">{text}</p>}
            <p>
              <strong>{words.findings[finding]}</strong>
            </p>
            <p class="as-typed">{answer}</p>
            <p class="hint">{words.answeredBy(from, dateAndTime(at, language))}</p>
          </dd>
        </div>
      ))}
    </dl>
  );
};

type ToAnswerProps = { readonly language: Language; readonly nomination: Nomination };

/** Leads the desk to an objection that waits for its answer. */
export const ToAnswer = ({ language, nomination: { id, objected } }: ToAnswerProps) =>
  objected === undefined ? null : (
    <p>
      <a href={`/desk/nominations/${id}/objections`}>{objectionWords[language].toAnswer}</a>
    </p>
  );
