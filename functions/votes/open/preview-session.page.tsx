import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { describeRule } from "../describe-rule.rules.ts";
import { sessionWords } from "../follow/sessions.messages.ts";
import { hasPlaces, votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { quorumForAll, reachOf } from "../thresholds.rules.ts";
import { voteWords } from "../votes.messages.ts";
import { LeftOutList } from "./open-session.page.tsx";
import { openingWords } from "./opening.messages.ts";
import type { SessionForm } from "./session-form.rules.ts";
import type { WhyNotListed } from "./why-not-listed.rules.ts";

type Props = {
  readonly frame: Frame;
  /** As it would be opened. */
  readonly session: Session;
  readonly seasonName: string;
  readonly form: SessionForm;
  /** What could be voted on and was not ticked. */
  readonly keptBack: readonly string[];
  readonly leftOut: readonly {
    readonly nomination: ListedNomination;
    readonly why: WhyNotListed;
  }[];
};

/** Everything that opening a session will do, before any of it is done. */
export const PreviewSessionPage = (props: Props) => {
  const { frame, session, seasonName, keptBack, leftOut } = props;
  const { language } = frame;
  const words = openingWords[language].preview;
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} over={seasonName} lead={words.lead} />
      <Facts frame={frame} session={session} />
      <Invited frame={frame} session={session} />
      <ListToVote language={language} session={session} />
      {keptBack.length > 0 && (
        <p>{words.keptBack(keptBack.join("; "), session.keptBack?.reason ?? "")}</p>
      )}
      <LeftOutList language={language} leftOut={leftOut} />
      <SessionRules language={language} session={session} />
      <Confirm {...props} />
    </Layout>
  );
};

const Facts = ({ frame: { language }, session }: Pick<Props, "frame" | "session">) => {
  const { show } = sessionWords[language];
  const words = openingWords[language].preview;
  const { title, bodyName, calledAt, opensAt, closesAt, note, agenda = [] } = session;
  const opens = calledAt === undefined ? words.atOnce : dateAndTime(opensAt, language);
  return (
    <SummaryList
      rows={[
        { label: words.session, value: title },
        { label: sessionWords[language].columns.body, value: bodyName },
        { label: words.opens, value: opens },
        { label: show.closes, value: dateAndTime(closesAt, language) },
        ...(agenda.length === 0
          ? []
          : [{ label: openingWords[language].form.agenda, value: agenda.join("\n") }]),
        ...(note === "" ? [] : [{ label: show.note, value: note }]),
      ]}
    />
  );
};

const Invited = ({ frame: { language }, session }: Pick<Props, "frame" | "session">) => {
  const words = openingWords[language].preview;
  const { candidates, electorate, opensAt } = session;
  const invited = votersOf(session, 1);
  const rest = electorate.filter((voter) => !invited.includes(voter));
  const nameOf = (id: string) => candidates.find((one) => one.nominationId === id)?.name ?? id;
  return (
    <section aria-labelledby="invited">
      <h2 id="invited">{words.voters}</h2>
      <p>
        {words.invited(invited.length)}{" "}
        {words.quorum(
          quorumForAll(candidates, electorate, dayOf(opensAt), session),
          invited.length,
        )}
      </p>
      <SummaryList
        rows={invited.map(({ name, recusedFrom }) => ({
          label: name,
          value:
            recusedFrom.length === 0
              ? words.fromAll
              : words.recusedFrom(recusedFrom.map(nameOf).join("; ")),
        }))}
      />
      {rest.length > 0 && <p>{words.notInvited(rest.map(({ name }) => name).join("; "))}</p>}
    </section>
  );
};

const Confirm = ({ frame, session, form }: Props) => {
  const words = openingWords[frame.language].preview;
  return (
    <ConfirmStep
      frame={frame}
      action={frame.path}
      act={words.open}
      preview={{ step: "open", edit: words.edit }}
      values={{ ...form, id: session.id }}
    >
      <p>{words.then}</p>
    </ConfirmStep>
  );
};

type ListToVoteProps = {
  readonly language: Language;
  readonly session: Pick<
    Session,
    "candidates" | "electorate" | "opensAt" | "regulations" | "rules"
  >;
};

/** What a session votes on, and how many must agree to each nominee, before anybody has voted. */
const ListToVote = ({ language, session }: ListToVoteProps) => {
  const words = openingWords[language].preview;
  const day = dayOf(session.opensAt);
  return (
    <DataTable
      caption={words.list}
      columns={[
        { key: "name", title: words.columns.name },
        { key: "award", title: words.columns.award },
        { key: "mayVote", title: words.columns.mayVote, numeric: true },
        { key: "needed", title: words.columns.needed, numeric: true },
      ]}
      rows={session.candidates.map((candidate) => {
        const { mayVote, needed, basis } = reachOf(
          candidate,
          session.electorate,
          sessionRule(session, candidate.award, day),
        );
        return {
          name: candidate.name,
          award: awardTitle(candidate.award, language),
          mayVote: String(mayVote),
          needed: words.neededOf(needed, basis),
        };
      })}
    />
  );
};

type SessionRulesProps = {
  readonly language: Language;
  readonly session: Pick<
    Session,
    "candidates" | "opensAt" | "flagPlaces" | "placesByKind" | "regulations" | "rules"
  >;
};

/** How a session will be counted: the rule of each of its awards on its day, with where it stands. */
const SessionRules = ({ language, session }: SessionRulesProps) => {
  const words = openingWords[language].preview;
  const day = dayOf(session.opensAt);
  const awards = [...new Set(session.candidates.map(({ award }) => award))];
  const { regulations = [] } = session;
  return (
    <section aria-labelledby="rules">
      <h2 id="rules">{words.rules}</h2>
      <p>{words.ruleDay(shortDate(day))}</p>
      {regulations.map(({ number, issuer }) => (
        <p>{words.regulated(number, issuer)}</p>
      ))}
      {awards.map((award) => (
        <>
          <h3>{awardTitle(award, language)}</h3>
          <ul>
            {describeRule(sessionRule(session, award, day), hasPlaces({ award }), language).map(
              (line) => (
                <li>{line}</li>
              ),
            )}
          </ul>
        </>
      ))}
      {session.flagPlaces !== undefined && <p>{words.places(session.flagPlaces)}</p>}
      {session.placesByKind && <p>{voteWords[language].placesByKind(session.placesByKind)}</p>}
    </section>
  );
};
