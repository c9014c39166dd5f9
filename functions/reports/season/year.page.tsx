import { deskMessages } from "#functions/desk/board/desk.messages.ts";
import { Pipeline } from "#functions/desk/board/pipeline.page.tsx";
import { buildPipeline, type Pile } from "#functions/desk/board/pipeline.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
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
import { titleStage } from "#functions/seasons/progress/season-steps.rules.ts";
import { StepList } from "#functions/seasons/progress/step-list.page.tsx";
import type { Step } from "#functions/seasons/progress/step.rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { createAxis } from "./calendar.rules.ts";
import { CalendarLegend, ProvinceGrid, ProvinceTable, Timeline } from "./picture.page.tsx";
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
  readonly preparation: readonly Step[];
  readonly isSeasonRemoved: boolean;
};

export const YearPage = (props: Props) => {
  const pageContext = usePageContext();
  const { language, viewer } = pageContext;
  const { today, year, seasonCount, picture, preparation } = props;
  const { total } = picture;
  const messages = seasonMessages[language];
  const removed = registryMessages[language].notices.seasonRemoved;
  const headline = total.nominated > 0 ? messages.headline(total.awarded, total.nominated, total.open) : undefined;
  const isCut = picture.seasons.length < seasonCount;
  return (
    <Layout title={messages.title(year)} width="board">
      {props.isSeasonRemoved && (
        <Notice kind="done" title={removed.title}>
          <p>{removed.next}</p>
        </Notice>
      )}
      <div class="lead-head">
        <PageHead
          title={messages.title(year)}
          caption={messages.asOf(formatShortDate(today))}
          lead={seasonCount === 0 ? messages.none : isCut ? messages.cut : headline}
        />
        {findDeskSeat(viewer) && (
          <ButtonLink
            href={keepListFilter(routes.newSeason(), pageContext)}
            kind={seasonCount === 0 ? "primary" : "secondary"}
          >
            {sectionMessages[language].links.newSeason}
          </ButtonLink>
        )}
      </div>
      {seasonCount > 0 && <Seasons {...props} />}
      <FurtherLinks {...props} />
      {preparation.length > 0 && (
        <section class="preparation">
          <h2>{messages.preparation(year)}</h2>
          <div class="card">
            <StepList
              id="preparation"
              steps={[...preparation, { ...messages.report, href: routes.resultsReport() }]}
              isAcross
            />
          </div>
        </section>
      )}
      {total.nominated > 0 && <Overview {...picture} />}
      {total.open > 0 && (
        <div class="acts">
          <a href={`${routes.deskSeason()}?forecast=yes`}>{messages.late.title}</a>
        </div>
      )}
    </Layout>
  );
};

const Seasons = ({ picture: { seasons }, seasonCount, nextSeasons, today }: Props) => {
  const axis = createAxis(seasons, today);
  return (
    <section aria-labelledby="seasons">
      <div class="slot-head">
        <h2 id="seasons">{seasonMessages[usePageContext().language].calendar.title(seasonCount)}</h2>
        <CalendarLegend />
      </div>
      <div class="card">
        <ul class="tasks seasons">
          {seasons.map((season) => (
            <li>
              <div>
                <a class="task-title" href={seasonPath(season)}>
                  {season.name}
                </a>
                <SeasonState season={season} today={today} />
              </div>
              <Timeline season={season} axis={axis} today={today} />
            </li>
          ))}
        </ul>
        <PageLinks next={nextSeasons} />
      </div>
    </section>
  );
};

/** Until a season has finished, its dates or its fullest stage give its state. */
const SeasonState = ({ season, today }: { readonly season: SeasonTally; readonly today: LocalDate }) => {
  const { language } = usePageContext();
  const { phases, open, awarded } = seasonMessages[language];
  const { counts, opens, closes } = season;
  const [fullest] = [...Map.groupBy(counts, ({ awaited }) => awaited)].toSorted(
    ([, a], [, b]) => sumCounts(b) - sumCounts(a),
  );
  const late = sumCounts(counts.filter(({ isLate }) => isLate));
  const running = today <= closes ? phases.intake : fullest && titleStage(fullest[0], false, language);
  return (
    <p class="hint">
      {today < opens ? (
        <StateTag shape="ring" text={phases.future} />
      ) : (
        <StateTag shape={running === undefined ? "tick" : "half"} text={running ?? phases.finished} />
      )}{" "}
      {late > 0 && <StateTag shape="alert" text={deskMessages[language].pipeline.overdue(late)} />}{" "}
      {counts.length > 0 ? open(sumCounts(counts)) : season.nominated > 0 && awarded(season.awarded, season.nominated)}
    </p>
  );
};

const FurtherLinks = ({ otherYears }: Props) => {
  const { language, viewer } = usePageContext();
  const { nav } = uiMessages[language];
  const messages = seasonMessages[language];
  return (
    <div class="acts links">
      <a href={routes.sessions()}>{nav.sessions}</a>
      {findDeskSeat(viewer) && (
        <>
          <a href={routes.decisions()}>{nav.decisions}</a>
          <a href={routes.campaigns()}>{nav.campaigns}</a>
          <a href={routes.registrySection("seasons")}>{messages.all}</a>
        </>
      )}
      {otherYears.map((year) => (
        <a href={`${routes.deskSeason()}?year=${year}`}>{messages.otherYear(year)}</a>
      ))}
    </div>
  );
};

const Overview = (picture: SeasonPicture) => {
  const { language, viewer } = usePageContext();
  const { total, counts, places } = picture;
  const messages = seasonMessages[language];
  const linkTo = (path: string, filter?: Readonly<Record<string, string>>) =>
    findDeskSeat(viewer) && (filter ? `${path}?${new URLSearchParams(filter).toString()}` : path);
  const piles: Pile[] = [
    ...buildPipeline(counts, language, (stage) => linkTo(routes.desk(), { stage })),
    { title: messages.states.awarded, href: linkTo(routes.decisions()), runs: [["awarded", total.awarded]] },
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
      <ProvinceGrid places={places} unit={unit} hrefOf={(province) => linkTo(routes.desk(), { province })} />
      <Fold title={messages.details}>
        <ProvinceTable {...picture} />
      </Fold>
    </div>
  );
};
