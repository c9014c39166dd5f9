import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { ListedPerson, PeopleList } from "../../../schemas/people-list.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { papersMissing, type SlotEntry } from "../checklist.rules.ts";
import { dossierWords } from "../dossier.messages.ts";
import { amendedBy, endedToday } from "../follow/nomination.messages.ts";
import { listWords } from "../list/list.messages.ts";
import { bySheetWords } from "./by-sheet.messages.ts";
import type { Purpose } from "./check-people.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly list: PeopleList;
  readonly purpose: Purpose;
  readonly people: readonly ListedPerson[];
  /** Those that stand for all of them. */
  readonly papers: readonly SlotEntry[];
  /** What has become of them; nothing yet, if left out. */
  readonly made?: readonly Nomination[];
  /** Something has changed since the list was checked. */
  readonly stale?: boolean;
};

/** A list before anybody on it is nominated, and afterwards. */
export const NominatePeoplePage = (props: Props) => {
  const { frame, list, purpose, made, stale = false } = props;
  const words = bySheetWords[frame.language];
  const over = `${awardOf(purpose.award).name[frame.language]} · ${purpose.season.name}`;
  if (made) return <MadePage {...props} made={made} over={over} />;
  const title = words.checked(list.people);
  const another = `/nominations/lists/new?season=${purpose.season.id}&award=${purpose.award}`;
  return (
    <Layout frame={frame} title={title} width="board">
      {stale && (
        <Notice kind="warning" title={words.staleTitle}>
          <p>{words.staleNext}</p>
        </Notice>
      )}
      <PageHead title={title} over={over} lead={words.checkedLead} />
      {list.namesakes.length > 0 && (
        <Notice kind="warning" title={words.namesakes}>
          <p>{words.namesakesNext(list.namesakes.join("; "))}</p>
        </Notice>
      )}
      <FirstPeople {...props} />
      {stale ? (
        <div class="acts">
          <ButtonLink href={another}>{words.again}</ButtonLink>
        </div>
      ) : (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.draft(list.people)}
          back={{ href: another, label: words.again }}
        >
          <p>{words.draftNext}</p>
        </ConfirmStep>
      )}
    </Layout>
  );
};

/** Enough to see that each column holds what it should. */
const mostLookedOver = 5;

const FirstPeople = ({ frame: { language }, people }: Props) => {
  const { fields, nameOfIndividual, none } = dossierWords[language];
  const first = people.slice(0, mostLookedOver);
  return (
    <DataTable
      caption={bySheetWords[language].first(first.length)}
      columns={[
        { key: "nomineeName", title: nameOfIndividual },
        { key: "position", title: fields.position },
        { key: "achievements", title: fields.achievements },
        { key: "earlierAwards", title: fields.earlierAwards },
      ]}
      rows={first.map((person) => ({ ...person, earlierAwards: person.earlierAwards || none }))}
    />
  );
};

type MadeProps = Props & { readonly made: readonly Nomination[]; readonly over: string };

const MadePage = (props: MadeProps) => {
  const { frame, list, made, over } = props;
  const words = bySheetWords[frame.language];
  const isSubmitted = list.state === "submitted";
  const left = made.filter(({ state }) => state === "draft").length;
  const title = isSubmitted ? words.submitted(made.length - left) : words.drafted(made.length);
  return (
    <Layout frame={frame} title={title} width="board">
      <PageHead
        title={title}
        over={over}
        lead={isSubmitted ? words.submittedLead : words.draftedLead}
      />
      {!isSubmitted && left > 0 && <ToSubmit {...props} left={left} />}
      {isSubmitted && left > 0 && (
        <Notice kind="warning" title={words.left(left)}>
          <p>{words.leftNext}</p>
        </Notice>
      )}
      <Made {...props} />
      <p>
        <a href="/nominations">{words.mine}</a>
      </p>
    </Layout>
  );
};

const ToSubmit = ({ frame, papers, left }: MadeProps & { readonly left: number }) => {
  const { language } = frame;
  const words = bySheetWords[language];
  const href = `${pathOf(frame)}/files`;
  const needed = papers.filter(({ required }) => required).map(({ slot }) => slots[slot][language]);
  return papersMissing(papers) > 0 ? (
    <>
      <p>{words.papersFirst(needed.join("; "))}</p>
      <p>
        <ButtonLink href={href}>{words.sendPapers}</ButtonLink>
      </p>
    </>
  ) : (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={words.submit(left)}
      back={{ href, label: words.papers }}
    >
      <p>{words.submitNext}</p>
    </ConfirmStep>
  );
};

const Made = ({ frame: { language }, made }: MadeProps) => {
  const words = bySheetWords[language];
  const { fields, nameOfIndividual } = dossierWords[language];
  return (
    <DataTable
      caption={words.people}
      columns={[
        { key: "name", title: nameOfIndividual },
        { key: "position", title: fields.position },
        { key: "state", title: words.state },
      ]}
      rows={made.map(({ id, nominee, state, ending, amended }) => ({
        name: <a href={`/nominations/${id}`}>{nominee.name}</a>,
        position: nominee.position ?? "",
        state:
          state === "closed"
            ? [endedToday({ ending, amended }, language), amendedBy({ amended }, language)]
                .filter((part) => part !== undefined)
                .join(". ")
            : listWords[language].states[state],
      }))}
    />
  );
};

/** While a long list is worked on. */
export const NominatingPeoplePage = ({ frame, list }: Pick<Props, "frame" | "list">) => {
  const words = bySheetWords[frame.language];
  return (
    <Layout frame={frame} title={words.writing}>
      <PageHead title={words.writing} lead={words.writingNext(list.done, list.people)} />
      <p>
        <a href={pathOf(frame)}>{words.look}</a>
      </p>
    </Layout>
  );
};
