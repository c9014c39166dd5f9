import { ListedConcerns } from "#functions/nominations/concerns/roster.page.tsx";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { UnconfirmedPrizeNotice } from "#functions/nominations/prize/unconfirmed-prize.page.tsx";
import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { ConsentField, consentErrors } from "#functions/platform/components/forms/consent.tsx";
import { ErrorSummary } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Consent } from "#functions/platform/pure/consent.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { formatDateTime, toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { computePassRequirement, roundQuorum } from "../../results/thresholds.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { blocVoteMessages } from "../bloc-votes.messages.ts";
import { DayOffNotice } from "../day-off-notice.page.tsx";
import { describeFailing, describeVoteRule } from "../describe-rule.rules.ts";
import { earlyVoteMessages } from "../early/early-vote.messages.ts";
import { EarlyVoteNotice } from "../early/early-vote.page.tsx";
import { describeMeeting } from "../meeting.rules.ts";
import { sessionMessages } from "../sessions.messages.ts";
import { voteMessages } from "../votes.messages.ts";
import type { IneligibilityReason } from "./eligibility.rules.ts";
import { IneligibleNominationList } from "./open-session.page.tsx";
import { openingMessages } from "./opening.messages.ts";
import type { SessionForm } from "./session-form.rules.ts";

type Props = {
  /** The session that confirming would open. Not stored yet. */
  readonly session: Session;
  readonly seasonName: string;
  /** The council's choice goes to the chairman without the desk, so this is the time to tell it. */
  readonly lacksPrize: boolean;
  readonly form: SessionForm;
  readonly consent: Consent;
  /** Names of the eligible nominees that were not selected. */
  readonly keptBack: readonly string[];
  readonly ineligible: readonly {
    readonly nomination: ListedNomination;
    readonly why: IneligibilityReason;
  }[];
};

/** Renders the preview of a session before it is opened: its details, voters, nominees and counting rules. */
export function PreviewSessionPage(props: Props) {
  const { language } = usePageContext();
  const { session, seasonName, keptBack, ineligible } = props;
  const messages = openingMessages[language].preview;
  return (
    <Layout title={messages.title}>
      <ErrorSummary errors={consentErrors(props.consent, language)} />
      <PageHead title={messages.title} caption={seasonName} lead={messages.lead} />
      {props.lacksPrize && <UnconfirmedPrizeNotice />}
      <DayOffNotice closesAt={session.closesAt} />
      <SessionSummary session={session} />
      <InvitedVoters session={session} />
      <ListedConcerns
        nominees={session.candidates.map((one) => ({
          name: labelNominee(one),
          about: one.province,
          province: one.province,
          concerns: one.concerns ?? [],
        }))}
      />
      <FoldedList
        items={session.candidates}
        countBy={({ award }) => shortAwardName(award)[language]}
        groupBy={({ province }) => province}
        render={(part) => <NomineeTable session={{ ...session, candidates: [...part] }} />}
      />
      {keptBack.length > 0 && (
        <p>{messages.keptBack(abridgeNames(keptBack, language), session.keptBack?.reason ?? "")}</p>
      )}
      <IneligibleNominationList ineligible={ineligible} />
      <CountingRules session={session} />
      <EarlyVoteNotice early={session.early} />
      <ConfirmOpening {...props} />
    </Layout>
  );
}

function SessionSummary({ session }: Pick<Props, "session">) {
  const { language } = usePageContext();
  const { show } = sessionMessages[language];
  const messages = openingMessages[language].preview;
  const { title, bodyName, calledAt, opensAt, closesAt, note, agenda = [] } = session;
  const opens = calledAt === undefined ? messages.atOnce : formatDateTime(opensAt, language);
  return (
    <SummaryList
      rows={[
        { label: messages.session, value: title },
        { label: sessionMessages[language].columns.body, value: bodyName },
        { label: messages.opens, value: opens },
        { label: show.closes, value: formatDateTime(closesAt, language) },
        ...(agenda.length === 0 ? [] : [{ label: openingMessages[language].form.agenda, value: agenda.join("\n") }]),
        ...(note === "" ? [] : [{ label: show.note, value: note }]),
        ...describeMeeting(session, language),
      ]}
    />
  );
}

function InvitedVoters({ session }: Pick<Props, "session">) {
  const { language } = usePageContext();
  const messages = openingMessages[language].preview;
  const { candidates, electorate, opensAt } = session;
  const invited = roundVoters(session, 1);
  const notInvited = electorate.filter((voter) => !invited.includes(voter));
  const candidateName = (id: string) => candidates.find((candidate) => candidate.nominationId === id)?.name ?? id;
  return (
    <section aria-labelledby="invited">
      <h2 id="invited">{messages.voters}</h2>
      <p>
        {messages.invited(invited.length)}{" "}
        {messages.quorum(roundQuorum(session, 1, toLocalDate(opensAt)), invited.length)}
      </p>
      <SummaryList
        rows={invited.map(({ name, recusedFrom }) => ({
          label: name,
          value:
            recusedFrom.length === 0
              ? messages.fromAll
              : messages.recusedFrom(abridgeNames(recusedFrom.map(candidateName), language)),
        }))}
      />
      {notInvited.length > 0 && <p>{messages.notInvited(notInvited.map(({ name }) => name).join("; "))}</p>}
    </section>
  );
}

function ConfirmOpening({ session, form, consent }: Props) {
  const { language, path } = usePageContext();
  const messages = openingMessages[language].preview;
  return (
    <ConfirmStep
      action={path}
      submitLabel={messages.open}
      preview={{ step: "open", edit: messages.edit }}
      values={{
        ...Object.fromEntries(Object.entries(form).map(([name, value]) => [name, value ?? ""])),
        id: session.id,
      }}
    >
      <p>{messages.then}</p>
      <ConsentField label={earlyVoteMessages[language].consent} consent={consent} />
    </ConfirmStep>
  );
}

type NomineeTableProps = {
  readonly session: Pick<Session, "candidates" | "electorate" | "opensAt" | "regulations" | "rules">;
};

/** Renders a session's nominees, with the number of eligible voters and votes needed for each. */
function NomineeTable({ session }: NomineeTableProps) {
  const { language } = usePageContext();
  const messages = openingMessages[language].preview;
  const day = toLocalDate(session.opensAt);
  return (
    <DataTable
      caption={messages.list}
      columns={[
        { key: "name", title: messages.columns.name },
        { key: "award", title: messages.columns.award },
        { key: "mayVote", title: messages.columns.mayVote, numeric: true },
        { key: "needed", title: messages.columns.needed, numeric: true },
      ]}
      rows={session.candidates.map((candidate) => {
        const { mayVote, needed, basis } = computePassRequirement(
          candidate,
          session.electorate,
          sessionRule(session, candidate.award, day),
        );
        return {
          name: labelNominee(candidate),
          award: awardTitle(candidate.award, language),
          mayVote: String(mayVote),
          needed: messages.neededOf(needed, basis),
        };
      })}
    />
  );
}

type CountingRulesProps = {
  readonly session: Pick<
    Session,
    | "body"
    | "candidates"
    | "opensAt"
    | "flagPlaces"
    | "allianceId"
    | "meritPlaces"
    | "placesByKind"
    | "regulations"
    | "rules"
  >;
};

/** Renders the voting rule of each award on the session's opening day, with its legal source. */
function CountingRules({ session }: CountingRulesProps) {
  const { language } = usePageContext();
  const messages = openingMessages[language].preview;
  const day = toLocalDate(session.opensAt);
  const awards = [...new Set(session.candidates.map(({ award }) => award))];
  const { regulations = [] } = session;
  return (
    <section aria-labelledby="rules">
      <h2 id="rules">{messages.rules}</h2>
      <p>{messages.ruleDay(formatShortDate(day))}</p>
      {regulations.map(({ number, issuer }) => (
        <p>{messages.regulated(number, issuer)}</p>
      ))}
      {awards.map((award) => (
        <>
          <h3>{awardTitle(award, language)}</h3>
          <BulletList items={describeVoteRule(sessionRule(session, award, day), award, session, language)} />
        </>
      ))}
      <p>{describeFailing(session, language)}</p>
      {session.flagPlaces !== undefined && (
        <p>
          {session.allianceId === undefined
            ? messages.places(session.flagPlaces)
            : blocVoteMessages[language].places(session.flagPlaces, session.meritPlaces ?? 0)}
        </p>
      )}
      {session.placesByKind && <p>{voteMessages[language].placesByKind(session.placesByKind)}</p>}
    </section>
  );
}
