import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Candidate, Voter } from "../../../schemas/session.ts";
import { Button } from "../../platform/components/button.tsx";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import {
  ErrorSummary,
  HiddenNonce,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { openingWords } from "./opening.messages.ts";
import type { SessionForm, SessionFormError } from "./session-form.rules.ts";
import type { WhyNotListed } from "./why-not-listed.rules.ts";

type Props = {
  readonly frame: Frame;
  /** Names the session before it exists, so that sending the form twice opens one. */
  readonly formId: string;
  readonly bodyName: string;
  readonly seasonName: string;
  /** What can be voted on, and what waits and cannot. */
  readonly fit: readonly Candidate[];
  readonly leftOut: readonly {
    readonly nomination: ListedNomination;
    readonly why: WhyNotListed;
  }[];
  readonly electorate: readonly Voter[];
  readonly quorum: number;
  readonly form: SessionForm;
  readonly errors?: readonly SessionFormError[];
};

/** Opens a session: what is voted on, by whom, until when. */
export const OpenSessionPage = (props: Props) => {
  const { frame, formId, bodyName, seasonName, fit, leftOut, form } = props;
  const { language } = frame;
  const words = openingWords[language].form;
  const errors = (props.errors ?? []).map(({ field, problem, names = [] }) => ({
    field,
    message: words.errors[problem](names.join("; ")),
  }));
  const fields = { language, errors };
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.title} over={seasonName} lead={words.lead(bodyName)} />
      {fit.length === 0 ? (
        <p class="empty" id="nominations">
          {words.empty}
        </p>
      ) : (
        <form method="post" action={frame.path}>
          <HiddenNonce frame={frame} />
          <input type="hidden" name="id" value={formId} />
          <TextField
            {...fields}
            name="title"
            label={words.name}
            hint={words.nameHint}
            value={form.title}
            maxlength={200}
          />
          <CheckboxGroup
            {...fields}
            name="nominations"
            label={words.nominations}
            hint={words.nominationsHint}
            values={form.nominations}
            options={fit.map(({ nominationId, name, award, province }) => ({
              value: nominationId,
              label: name,
              hint: `${awardTitle(award, language)} · ${province}`,
            }))}
          />
          <TextArea
            {...fields}
            name="keptReason"
            label={words.keptReason}
            hint={words.keptReasonHint}
            value={form.keptReason}
            rows={2}
            optional
          />
          <LeftOutList language={language} leftOut={leftOut} />
          <TextField
            {...fields}
            name="opensDate"
            type="date"
            label={words.opensDate}
            hint={words.opensDateHint}
            value={form.opensDate}
            width="medium"
            optional
          />
          <TextField
            {...fields}
            name="opensTime"
            label={words.opensTime}
            hint={words.opensTimeHint}
            value={form.opensTime}
            width="short"
            maxlength={5}
            optional
          />
          <TextField
            {...fields}
            name="date"
            type="date"
            label={words.date}
            hint={words.dateHint}
            value={form.date}
            width="medium"
          />
          <TextField
            {...fields}
            name="time"
            label={words.time}
            hint={words.timeHint}
            value={form.time}
            width="short"
            maxlength={5}
          />
          <TextArea
            {...fields}
            name="note"
            label={words.note}
            hint={words.noteHint}
            value={form.note}
            optional
          />
          <TextArea
            {...fields}
            name="agenda"
            label={words.agenda}
            hint={words.agendaHint}
            value={form.agenda}
            rows={4}
            optional
          />
          <Electorate {...props} />
          <div class="acts">
            <Button name="step" value="preview">
              {words.button}
            </Button>
          </div>
        </form>
      )}
      {fit.length === 0 && <LeftOutList language={language} leftOut={leftOut} />}
    </Layout>
  );
};

const Electorate = ({ frame, fit, electorate, quorum }: Props) => {
  const words = openingWords[frame.language].form;
  const recused = ({ recusedFrom }: Voter) =>
    fit.filter(({ nominationId }) => recusedFrom.includes(nominationId)).map(({ name }) => name);
  return (
    <section aria-labelledby="electorate">
      <h2 id="electorate">{words.electorate}</h2>
      <p>{words.quorum(quorum, electorate.length)}</p>
      <DataTable
        caption={words.electorate}
        captionHidden
        columns={[
          { key: "name", title: words.electorateColumns.name },
          { key: "recused", title: words.electorateColumns.recused },
        ]}
        rows={electorate.map((voter) => ({
          name: voter.name,
          recused: recused(voter).join("; ") || "–",
        }))}
      />
    </section>
  );
};

type LeftOut = { readonly nomination: ListedNomination; readonly why: WhyNotListed };

type LeftOutListProps = { readonly language: Language; readonly leftOut: readonly LeftOut[] };

/** The nominations that wait and cannot be voted on now, each with the reason; nothing without any. */
export const LeftOutList = ({ language, leftOut }: LeftOutListProps) => {
  const words = openingWords[language];
  return leftOut.length === 0 ? null : (
    <section aria-labelledby="left-out">
      <h2 id="left-out">{words.leftOut}</h2>
      <p>{words.leftOutLead}</p>
      <SummaryList
        rows={leftOut.map(({ nomination, why }) => ({
          label: nomination.nominee.name,
          value: (
            <>
              {sentence(why, language)}
              <div class="hint">{awardTitle(nomination.award, language)}</div>
            </>
          ),
        }))}
      />
    </section>
  );
};

const sentence = (why: WhyNotListed, language: Language): string => {
  const words = openingWords[language].why;
  switch (why.kind) {
    case "frozen":
      return words.frozen(shortDate(dayOf(why.since)));
    case "published":
      return words.published(shortDate(dayOf(why.until)));
    case "on-another-list":
      return words["on-another-list"](why.title);
    case "campaign-expired":
      return why.until === undefined ? words.campaign : words.campaignSince(shortDate(why.until));
    case "not-secret":
      return words["not-secret"](why.mayVote, sessionRules.leastSecret);
    case "out-of-reach":
      return words["out-of-reach"](why.mayVote, why.needed);
  }
};
