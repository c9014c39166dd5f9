import type { Decision } from "../../../schemas/decision.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import {
  decisionNumber,
  verifyPath,
  yearOf,
} from "../../../schemas/rules/decision-number.rules.ts";
import type { CurrentLine } from "../awardee-lines.rules.ts";
import { nameOfDecision } from "../decision-names.rules.ts";
import { decisionWords } from "../draft/decisions.messages.ts";
import { standingOf, whyNotAmend } from "../standing.rules.ts";
import { DecisionHistory } from "./decision-history.page.tsx";
import { oneDecisionWords } from "./decision.messages.ts";

/** What the desk has just done, told once. */
export type DecisionSaid = "before" | "reminded" | "drafted" | "cancelled" | "changed";

/** Everything that the desk's page of a decision shows. */
type DecisionView = {
  readonly frame: Frame;
  readonly decision: Decision;
  readonly subject: string;
  readonly season: string;
  readonly lines: readonly CurrentLine[];
  /** Who is asked to sign; undefined when nobody holds the seat. */
  readonly signer: string | undefined;
  /** Who keeps a draft from being signed, by name. */
  readonly frozen: readonly string[];
  /** Whom no mail about it has reached, by name. */
  readonly unreached: readonly string[];
  /** Whom nobody who holds the seat may honour, by name. */
  readonly own: readonly string[];
  readonly said: DecisionSaid | undefined;
};

/** Where a decision is, with whom, whom it concerns, what became of it, and what may be done. */
export const DecisionPage = (view: DecisionView) => {
  const { frame, decision, subject, season, said } = view;
  const { language } = frame;
  const words = oneDecisionWords[language];
  const title =
    decision.number === undefined ? words.draftTitle : words.title(decisionNumber(decision.number));
  return (
    <Layout frame={frame} title={title}>
      {said !== undefined && (
        <Notice
          kind={said === "changed" || said === "before" ? "warning" : "done"}
          title={words.said[said].title}
        >
          <p>{words.said[said].next}</p>
        </Notice>
      )}
      <PageHead
        title={title}
        over={`${nameOfDecision(decision, language)} · ${season}`}
        lead={subject}
      />
      {view.frozen.length > 0 && (
        <Notice kind="warning" title={words.frozenTitle}>
          <p>{words.frozen(view.frozen.join("; "))}</p>
        </Notice>
      )}
      {view.own.length > 0 && (
        <Notice kind="warning" title={words.ownTitle}>
          <p>{words.own(view.own.join("; "))}</p>
        </Notice>
      )}
      {view.unreached.length > 0 && (
        <Notice kind="warning" title={words.unreachedTitle(view.unreached.join(", "))}>
          <p>{decision.state === "waiting" ? words.unreached : words.untold}</p>
        </Notice>
      )}
      <Facts {...view} />
      {decision.file && decision.number !== undefined && decision.date !== undefined && (
        <div class="acts">
          <ButtonLink href={`${publicPath(decision.number, decision.date)}/decision.pdf`}>
            {words.file}
          </ButtonLink>
          <a href={publicPath(decision.number, decision.date)}>{words.check}</a>
        </div>
      )}
      <List {...view} />
      <DecisionHistory frame={frame} decision={decision} />
      <DecisionActs frame={frame} decision={decision} />
      <p>
        <a href="/decisions">{words.back}</a>
      </p>
    </Layout>
  );
};

const publicPath = (number: number, date: string) => verifyPath(number, yearOf(date));

const Facts = ({ frame: { language }, decision, signer }: DecisionView) => {
  const words = oneDecisionWords[language];
  const { state, due, openedAt, amends, number } = decision;
  const standing = state === "published" ? words.standings[standingOf(decision)] : undefined;
  return (
    <SummaryList
      rows={[
        { label: words.state, value: standing ?? decisionWords[language].states[state] },
        ...(state === "waiting"
          ? [
              {
                label: words.holder,
                value: signer === undefined ? words.nobodyHolds : words.chairman(signer),
              },
              { label: words.since, value: dateAndTime(openedAt, language) },
            ]
          : []),
        ...(due !== undefined && number === undefined && state === "waiting"
          ? [{ label: words.due, value: longDate(dayOf(due), language) }]
          : []),
        ...(amends
          ? [
              {
                label: words.subject,
                value: (
                  <a href={`/decisions/${amends.decisionId}`}>
                    {words.amends(decisionNumber(amends.number))}
                  </a>
                ),
              },
              { label: words.reason, value: amends.reason },
              { label: words.basis, value: amends.basis },
              { label: words.askedBy, value: amends.askedBy },
            ]
          : []),
      ]}
    />
  );
};

const List = ({ frame: { language }, decision, lines }: DecisionView) => {
  const words = oneDecisionWords[language];
  const title = words.listTitle(counted(decision.awardees, language));
  const revoking = (by: string) =>
    (decision.amendedBy ?? []).find((one) => one.by === by)?.number ?? 0;
  const rows = lines.map(({ nominationId, line, revokedBy }, index) => ({
    name: <a href={`/nominations/${nominationId}`}>{`${index + 1}. ${line.name}`}</a>,
    part: [line.kind, line.place].filter((part) => part !== undefined).join(", "),
    standing:
      revokedBy === undefined ? words.stands : words.revokedIn(decisionNumber(revoking(revokedBy))),
  }));
  const columns = [
    { key: "name", title: words.name },
    { key: "part", title: words.part },
  ] as const;
  return (
    <>
      <h2>{title}</h2>
      <DataTable
        caption={title}
        captionHidden
        columns={
          decision.amendedBy ? [...columns, { key: "standing", title: words.standing }] : columns
        }
        rows={rows}
      />
    </>
  );
};

type Props = { readonly frame: Frame; readonly decision: Decision };

/** What the desk may do with a decision: remind or cancel while it waits, amend once it is issued. */
const DecisionActs = ({ frame, decision }: Props) => {
  const words = oneDecisionWords[frame.language];
  const { id, state, version, pending } = decision;
  if (state === "cancelled") {
    return decision.amends ? null : (
      <p>
        <a href={`/decisions?season=${decision.seasonId}`}>{words.drawUpAnother}</a>
      </p>
    );
  }
  if (state === "waiting") {
    return (
      <form class="confirm" method="post" action={`/decisions/${id}/remind`}>
        <HiddenNonce frame={frame} />
        <input type="hidden" name="form" value={String(version)} />
        <p>{words.remindNext}</p>
        <div class="acts">
          <Button>{words.remind}</Button>
          <a href={`/decisions/${id}/cancel`}>{words.cancel}</a>
        </div>
      </form>
    );
  }
  const why = whyNotAmend(decision);
  return (
    <section aria-labelledby="acts">
      <h2 id="acts">{words.actsTitle}</h2>
      {why === undefined ? (
        <>
          <p>{words.actsLead}</p>
          <LinkList
            items={(["correct", "change", "revoke"] as const).map((act) => ({
              href: `/decisions/${id}/amend/${act}`,
              title: words.acts[act],
              hint: words.hints[act],
            }))}
          />
        </>
      ) : (
        <p>
          {words.blocked[why]}{" "}
          {why === "pending" && pending !== undefined && (
            <a href={`/decisions/${pending}`}>{words.seePending}</a>
          )}
        </p>
      )}
    </section>
  );
};
