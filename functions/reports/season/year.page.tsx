import { toFilterStage } from "#functions/desk/board/desk-filter.rules.ts";
import { deskMessages } from "#functions/desk/board/desk.messages.ts";
import { Pipeline } from "#functions/desk/board/pipeline.page.tsx";
import { buildPipeline, type Pile } from "#functions/desk/board/pipeline.rules.ts";
import type { ActionLinks } from "#functions/platform/components/actions.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import { findMarkUnit } from "#functions/platform/pure/marks.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { sectionMessages } from "#functions/registry/show/sections.messages.ts";
import { progressMessages } from "#functions/seasons/progress/progress.messages.ts";
import { buildReportSteps, estimateSigningYears } from "#functions/seasons/progress/report-steps.rules.ts";
import { titleStage } from "#functions/seasons/progress/season-steps.rules.ts";
import { StepList } from "#functions/seasons/progress/step-list.page.tsx";
import type { Step } from "#functions/seasons/progress/step.rules.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { awardsPath } from "#schemas/routes/awards-path.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { countAwaitedEntries, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { Intake, ProvinceGrid, ProvinceTable } from "./picture.page.tsx";
import { seasonMessages } from "./season.messages.ts";
import type { SeasonPicture, SeasonTally } from "./season.rules.ts";

type Props = {
  readonly today: LocalDate;
  readonly year: number;
  readonly otherYears: readonly number[];
  /** Of the whole list. The picture covers only this page of it. */
  readonly seasonCount: number;
  readonly nextSeasons: string | undefined;
  readonly picture: SeasonPicture;
  /** The national Alliance's proposals for State awards, of all years. */
  readonly papers: readonly ProvinceSubmission[];
  /** The open dossiers of all years, without State awards. */
  readonly allOpen: number;
  /** Otherwise the list has every unfinished season. */
  readonly isYearAsked: boolean;
  readonly campaignYearId: string | undefined;
  readonly preparation: readonly Step[];
  readonly isSeasonRemoved: boolean;
};

export function YearPage(props: Props) {
  const { language } = usePageContext();
  const { today, year, seasonCount, picture, preparation } = props;
  const messages = seasonMessages[language];
  const removed = registryMessages[language].notices.seasonRemoved;

  return (
    <Layout title={messages.title(year)} width="board">
      {props.isSeasonRemoved && (
        <Notice kind="done" title={removed.title}>
          <p>{removed.next}</p>
        </Notice>
      )}
      <PageHead
        title={messages.title(year)}
        caption={messages.asOf(formatShortDate(today))}
        lead={describeYear(props, language)}
        actions={listActions(props)}
      />
      {seasonCount > 0 && <Seasons {...props} />}
      {preparation.length > 0 && <Preparation {...props} />}
      {picture.total.nominated > 0 && <Overview {...props} />}
    </Layout>
  );
}

function describeYear({ seasonCount, picture: { seasons, total } }: Props, language: Language): string | undefined {
  const messages = seasonMessages[language];
  if (seasonCount === 0) return messages.none;
  if (seasons.length < seasonCount) return messages.cut(seasonCount);
  return total.nominated > 0 ? messages.headline(total.awarded, total.nominated, total.open) : undefined;
}

function Preparation({ year, today, picture, preparation }: Props) {
  const { language } = usePageContext();
  const ofYear = picture.seasons.filter((season) => season.year === year);
  const signingYears =
    ofYear.length > 0
      ? ofYear.flatMap((season) => estimateSigningYears(season, today))
      : [Math.max(year, yearOf(today))];
  const reportSteps = buildReportSteps(signingYears, today, language);

  return (
    <section class="preparation">
      <h2>{seasonMessages[language].preparation(year)}</h2>
      <div class="card">
        <StepList id="preparation" steps={[...preparation, ...reportSteps]} isAcross />
      </div>
    </section>
  );
}

const Seasons = ({ picture: { seasons }, papers, nextSeasons, today }: Props) => (
  <div class="card folds year">
    <ul class="tasks seasons">
      {seasons.map((season) => (
        <li>
          <div>
            <a class="task-title" href={seasonPath(season)}>
              {season.name}
            </a>
            <SeasonState
              season={season}
              today={today}
              awaited={countAwaitedEntries(papers.filter(({ seasonId }) => seasonId === season.id))}
            />
          </div>
          <Intake season={season} />
        </li>
      ))}
    </ul>
    <PageLinks next={nextSeasons} />
  </div>
);

type StateProps = { readonly season: SeasonTally; readonly today: LocalDate; readonly awaited: number };

function SeasonState(props: StateProps) {
  const { language } = usePageContext();
  const { season, awaited } = props;
  const { open, awarded } = seasonMessages[language];
  const { counts } = season;

  const late = sumCounts(counts.filter(({ isLate }) => isLate));
  const hasOpenDossiers = counts.length > 0;
  const showsAwards = hasOpenDossiers ? season.awarded > 0 : season.nominated > 0;
  const figures = [
    hasOpenDossiers && open(sumCounts(counts)),
    awaited > 0 && progressMessages[language].answer.awaited(awaited),
    showsAwards && awarded(season.awarded, season.nominated),
  ];

  return (
    <p class="hint">
      <PhaseTag {...props} />{" "}
      {late > 0 && <StateTag shape="alert" text={deskMessages[language].pipeline.overdue(late)} />}{" "}
      {figures.filter(Boolean).join(" · ")}
    </p>
  );
}

/** After its intake, a season is named after the stage that holds most of its open dossiers. */
function PhaseTag({ season, today, awaited }: StateProps) {
  const { language } = usePageContext();
  const { phases } = seasonMessages[language];
  if (today < season.opens) return <StateTag shape="ring" text={phases.future} />;
  if (today <= season.closes) return <StateTag shape="half" text={phases.intake} />;

  const countsByStage = Map.groupBy(season.counts, (count) => count.awaited);
  const [fullest] = [...countsByStage].toSorted(([, a], [, b]) => sumCounts(b) - sumCounts(a));
  if (fullest) return <StateTag shape="half" text={titleStage(fullest[0], false, language)} />;
  if (awaited > 0) return <StateTag shape="half" text={phases.awaited} />;
  return <StateTag shape="tick" text={phases.finished} />;
}

function listActions({ year, otherYears, picture, campaignYearId, seasonCount, isYearAsked }: Props): ActionLinks {
  const pageContext = usePageContext();
  const { language, viewer } = pageContext;
  const isDesk = findDeskSeat(viewer) !== undefined;
  const { nav } = uiMessages[language];
  const messages = seasonMessages[language];

  const own = picture.seasons.filter((season) => season.year === year);
  // The decisions' page shows one season at a time.
  const decided = own.find(({ awarded }) => awarded > 0) ?? own[0];
  const linkIn = (path: string, title: string, parameter: string, id: string | undefined) =>
    id === undefined
      ? { href: path, text: messages.ofOtherYears(title) }
      : { href: `${path}?${parameter}=${id}`, text: title };
  const forecast = `${routes.deskSeason()}?forecast=yes${isYearAsked ? `&year=${year}` : ""}`;

  return [
    isDesk && {
      href: keepListFilter(routes.newSeason(), pageContext),
      text: sectionMessages[language].links.newSeason,
      isPrimary: seasonCount === 0,
    },
    { href: `${routes.sessions()}?year=${year}`, text: nav.sessions },
    isDesk && linkIn(routes.decisions(), nav.decisions, "season", decided?.id),
    isDesk && linkIn(routes.campaigns(), nav.campaigns, "year", campaignYearId),
    picture.total.open > 0 && { href: forecast, text: messages.late.title },
    isDesk && { href: routes.registrySection("seasons"), text: messages.all },
    ...otherYears.map((other) => ({ href: `${routes.deskSeason()}?year=${other}`, text: messages.otherYear(other) })),
  ];
}

function Overview({ picture, year, allOpen }: Props) {
  const { language, viewer } = usePageContext();
  const { total, counts, places } = picture;
  const messages = seasonMessages[language];

  // The board shows one season or all, so it is linked only if one of these matches the figure.
  const linkBoard = (filter: Readonly<Record<string, string>>, counted: readonly HeldCount[]) => {
    const [season, ...others] = new Set(counted.map(({ seasonId }) => seasonId));
    const isOneSeason = season !== undefined && others.length === 0;
    const showsAllOpen = sumCounts(counts) === allOpen;
    if (!(isOneSeason || showsAllOpen) || !findDeskSeat(viewer)) return undefined;

    const scope: Record<string, string> = isOneSeason ? { season } : {};
    return `${routes.desk()}?${new URLSearchParams({ ...filter, ...scope }).toString()}`;
  };

  const piles: Pile[] = [
    ...buildPipeline(counts, language, (stage) =>
      linkBoard(
        { stage },
        counts.filter((count) => toFilterStage(count) === stage),
      ),
    ),
    { title: messages.states.awarded, href: awardsPath({ year }), runs: [["awarded", total.awarded]] },
    { title: messages.states.notAwarded, href: undefined, runs: [["not-awarded", total.notAwarded]] },
  ];
  const unit = findMarkUnit(total.nominated);

  return (
    <div class="card overview">
      <div class="slot-head">
        <h2>{messages.overview(total.nominated)}</h2>
        <p class="facts legend">{messages.withoutState}</p>
      </div>
      <Pipeline piles={piles} unit={unit} />
      <ProvinceGrid places={places} unit={unit} hrefOf={(province) => linkBoard({ province }, counts)} />
      <Fold title={messages.details}>
        <ProvinceTable {...picture} />
      </Fold>
    </div>
  );
}
