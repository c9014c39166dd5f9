import { type AwardCode, awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Decision } from "../../../schemas/decision.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import { DecisionTables } from "./decision-tables.page.tsx";
import { decisionWords } from "./decisions.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly now: string;
  readonly groups: readonly Group[];
  /** Those that wait for a decision, and cannot have one while they are frozen. */
  readonly frozen: readonly ListedNomination[];
  /** Seasons in which more nominations wait than are listed, and where they are. */
  readonly goesOn: readonly { readonly name: string; readonly href: string }[];
  readonly waiting: readonly Decision[];
  readonly seasons: readonly Season[];
  readonly season: Season | undefined;
  readonly signed: readonly Decision[];
  readonly cancelled: readonly Decision[];
  /** Where earlier decisions of the season are, if there are any. */
  readonly earlier: string | undefined;
  /** What became of the form that was sent just now. */
  readonly result: "drafted" | "nothing" | undefined;
};

/** The desk's decisions: to be drawn up, waiting for the signature, issued. */
export const DecisionsPage = ({ frame, groups, frozen, goesOn, result, ...lists }: Props) => {
  const { language } = frame;
  const words = decisionWords[language];
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead title={words.title} lead={words.lead} />
      {result === "drafted" && (
        <Notice kind="done" title={words.draftedTitle}>
          <p>{words.drafted}</p>
        </Notice>
      )}
      {result === "nothing" && (
        <Notice kind="warning" title={words.nothingTitle}>
          <p>{words.nothing}</p>
        </Notice>
      )}
      <section aria-labelledby="gather">
        <h2 id="gather">{words.gatherTitle}</h2>
        <p class="hint">{words.gatherLead}</p>
        {groups.length === 0 && <p class="empty">{words.gatherNone}</p>}
        {groups.map((group) => (
          <GatherForm frame={frame} group={group} title={awardOf(group.award).name[language]} />
        ))}
        {goesOn.map(({ name, href }) => (
          <p>
            <a href={href}>{words.gatherMore(name)}</a>
          </p>
        ))}
        {frozen.length > 0 && (
          <>
            <h3>{words.frozenTitle}</h3>
            <p class="hint">{words.frozenLead}</p>
            <ul>
              {frozen.map(({ id, nominee, award }) => (
                <li>
                  <a href={`/nominations/${id}`}>{nominee.name}</a>
                  {`, ${awardOf(award).name[language]}`}
                </li>
              ))}
            </ul>
          </>
        )}
      </section>
      <DecisionTables frame={frame} {...lists} />
    </Layout>
  );
};

/** Nominations of one season and award that wait for a decision. */
export type Group = {
  readonly season: Season;
  readonly award: AwardCode;
  readonly nominations: readonly ListedNomination[];
  /** The id that the decision will have, so that sending the form twice makes one. */
  readonly formId: Id;
  /** The cancelled decision whose place this one takes. */
  readonly before: Id | undefined;
  /** Where the part of the list begins that they stand on. */
  readonly after: string | undefined;
};

type GroupProps = { readonly frame: Frame; readonly group: Group; readonly title: string };

/** One award of a season: who waits, what drawing up the decision does, and the button for it. */
const GatherForm = ({ frame, group, title }: GroupProps) => {
  const words = decisionWords[frame.language];
  const { season, award, nominations, formId, before, after } = group;
  const count = counted(nominations, frame.language);
  return (
    <>
      <h3>{`${title} – ${season.name}`}</h3>
      {before !== undefined && <p class="hint">{words.gatherAgain}</p>}
      <ul>
        {nominations.map(({ id, nominee, province }) => (
          <li>
            <a href={`/nominations/${id}`}>{nominee.name}</a>, {province}
          </li>
        ))}
      </ul>
      <ConfirmStep
        frame={frame}
        action="/decisions"
        act={words.gather(count)}
        values={{
          season: season.id,
          award,
          decision: formId,
          ...(before !== undefined && { before }),
          ...(after !== undefined && { after }),
        }}
      >
        <p>{words.consequence(count)}</p>
      </ConfirmStep>
    </>
  );
};
