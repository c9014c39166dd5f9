import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { Season } from "../../../schemas/registry.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { type ShapeName, StateTag } from "../../platform/components/state-tag.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import { nameOfDecision, whyCancelled } from "../decision-names.rules.ts";
import { oneDecisionWords } from "../follow/decision.messages.ts";
import { signerInWords } from "../signer.rules.ts";
import { standingOf, stillHonoured } from "../standing.rules.ts";
import { decisionWords } from "./decisions.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly now: string;
  readonly waiting: readonly Decision[];
  readonly seasons: readonly Season[];
  readonly season: Season | undefined;
  readonly signed: readonly Decision[];
  readonly cancelled: readonly Decision[];
  readonly earlier: string | undefined;
};

const shapes: Readonly<Record<Decision["state"], ShapeName>> = {
  waiting: "half",
  approved: "dot",
  numbered: "dot",
  issued: "dot",
  published: "tick",
  cancelled: "cross",
};

/** Decisions on their way, and those of a season that were issued or cancelled. */
export const DecisionTables = (props: Props) => {
  const { frame, seasons, season, signed, cancelled, waiting, earlier, now } = props;
  const { language } = frame;
  const words = decisionWords[language];
  const dueOf = ({ openedAt, state }: Decision) => {
    if (state !== "waiting") return "";
    // Its workflow waits longer for what is overdue.
    const due = dueAfter(openedAt, stageOf("decision").workingDays);
    const day = longDate(dayOf(due), language);
    return due < now ? <strong>{`${day} – ${words.late}`}</strong> : day;
  };
  return (
    <>
      <h2 id="waiting">{words.waitingTitle}</h2>
      <DataTable
        caption={words.waitingTitle}
        captionHidden
        empty={words.waitingNone}
        columns={[
          { key: "award", title: words.award },
          { key: "count", title: words.count },
          { key: "state", title: words.state },
          { key: "due", title: words.due },
        ]}
        rows={waiting.map((decision) => ({
          award: <a href={`/decisions/${decision.id}`}>{nameOfDecision(decision, language)}</a>,
          count: counted(decision.awardees, language),
          state: <StateTag shape={shapes[decision.state]} text={words.states[decision.state]} />,
          due: dueOf(decision),
        }))}
      />
      <h2 id="signed">{words.signedTitle}</h2>
      {seasons.length > 1 && (
        <FilterRow language={language} action="/decisions" label={words.filter}>
          <SelectField
            language={language}
            name="season"
            label={words.season}
            value={season?.id}
            options={seasons.map(({ id, name }) => ({ value: id, label: name }))}
          />
        </FilterRow>
      )}
      <DataTable
        caption={words.signedTitle}
        captionHidden
        empty={words.signedNone}
        columns={[
          { key: "number", title: words.number },
          { key: "award", title: words.award },
          { key: "count", title: words.count },
          { key: "state", title: words.state },
          { key: "date", title: words.date },
          { key: "signer", title: words.signer },
          { key: "print", title: words.print },
        ]}
        rows={signed.map((decision) => signedRow(frame, decision))}
      />
      <CancelledDecisions frame={frame} cancelled={cancelled} />
      {earlier !== undefined && (
        <p>
          <a href={earlier}>{words.earlier}</a>
        </p>
      )}
    </>
  );
};

const signedRow = ({ language }: Frame, decision: Decision) => {
  const { id, awardees, number = 0, date = "", approval, amends } = decision;
  const printable = stillHonoured(decision).length;
  return {
    number: <a href={`/decisions/${id}`}>{decisionNumber(number)}</a>,
    award: nameOfDecision(decision, language),
    print: !amends && printable > 0 && (
      <a href={`/decisions/${id}/certificates.pdf`}>
        {decisionWords[language].certificates(printable)}
        <span class="hidden"> – {decisionNumber(number)}</span>
      </a>
    ),
    count: counted(awardees, language),
    state: oneDecisionWords[language].standings[standingOf(decision)],
    date: longDate(date, language),
    signer: approval && (
      <>
        {signerInWords(approval)}
        <p class="hint">
          {decisionWords[language].signedBy(
            dateAndTime(approval.at, language),
            approval.link.email,
          )}
        </p>
      </>
    ),
  };
};

type CancelledDecisionsProps = { readonly frame: Frame; readonly cancelled: readonly Decision[] };

/** Drafts of a season that were taken back before the signature, with the reason; nothing without one. */
const CancelledDecisions = ({ frame: { language }, cancelled }: CancelledDecisionsProps) => {
  const words = decisionWords[language];
  if (cancelled.length === 0) return null;
  return (
    <>
      <h2 id="cancelled">{words.cancelledTitle}</h2>
      <DataTable
        caption={words.cancelledTitle}
        captionHidden
        columns={[
          { key: "award", title: words.award },
          { key: "count", title: words.proposed },
          { key: "date", title: words.cancelledOn },
          { key: "why", title: words.cancelledWhy },
        ]}
        rows={cancelled.map((decision) => ({
          award: <a href={`/decisions/${decision.id}`}>{nameOfDecision(decision, language)}</a>,
          count: counted(decision.awardees, language),
          date: decision.cancelled && longDate(dayOf(decision.cancelled.at), language),
          why: decision.cancelled && whyCancelled(decision.cancelled, language),
        }))}
      />
    </>
  );
};
