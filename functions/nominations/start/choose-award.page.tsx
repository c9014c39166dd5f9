import { awardOf, isAwardCode, type Award } from "../../../schemas/catalogue/awards.ts";
import type { Season } from "../../../schemas/registry.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { longDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { Obstacle } from "./eligibility.rules.ts";
import { obstacleSentence, startWords } from "./start.messages.ts";
import { Unpledged } from "../unpledged.page.tsx";

type OfferedSeason = {
  readonly season: Season;
  readonly obstacles: readonly Obstacle[];
  /** Why the titles of its year are not open to whoever asks. */
  readonly unpledged: readonly Obstacle[];
};
type Props = {
  readonly frame: Frame;
  readonly seasons: readonly OfferedSeason[];
  /** Why whoever asks can nominate in none of them. */
  readonly hindered: Obstacle | undefined;
  /** The cooperative for which somebody else writes. */
  readonly unit: string | undefined;
};

/** The seasons that take nominations today, each with its awards. */
export const ChooseAwardPage = ({ frame, seasons, hindered, unit }: Props) => {
  const { language } = frame;
  const words = startWords[language];
  if (hindered) {
    return (
      <Layout frame={frame} title={words.title}>
        <PageHead title={words.title} />
        <Notice kind="warning" title={words.hindered}>
          <p>{obstacleSentence(hindered, language)}</p>
        </Notice>
      </Layout>
    );
  }
  const open = seasons.filter(({ obstacles }) => obstacles.length === 0);
  const shut = seasons.filter(({ obstacles }) => obstacles.length > 0);
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} {...(open.length > 0 && { lead: words.lead })} />
      {open.length === 0 && (
        <Notice kind="info" title={words.none}>
          <p>{words.noneNext}</p>
        </Notice>
      )}
      {open.map(({ season, unpledged }) => (
        <section aria-labelledby={`season-${season.id}`}>
          <h2 id={`season-${season.id}`}>{season.name}</h2>
          <p class="hint">{words.openUntil(longDate(season.closes, language))}</p>
          <Unpledged language={language} obstacles={unpledged} mayRegister={unit === undefined} />
          <LinkList
            items={offered(season, unpledged).map((code) => ({
              href: `/nominations/new?season=${season.id}&award=${code}${unit === undefined ? "" : `&unit=${unit}`}`,
              title: awardOf(code).name[language],
              hint: words.forKinds[forWhom(awardOf(code))],
            }))}
          />
        </section>
      ))}
      {shut.length > 0 && (
        <section aria-labelledby="shut">
          <h2 id="shut">{words.notNow}</h2>
          {shut.map(({ season, obstacles }) => (
            <p class="muted">
              <strong>{season.name}</strong>{" "}
              {obstacles.map((obstacle) => obstacleSentence(obstacle, language)).join(" ")}
            </p>
          ))}
        </section>
      )}
    </Layout>
  );
};

const offered = ({ awards }: Season, unpledged: readonly Obstacle[]) =>
  awards.filter(isAwardCode).filter((code) => unpledged.length === 0 || !awardOf(code).pledged);

const forWhom = ({ for: kinds }: Award) =>
  kinds.length > 1 ? "both" : kinds.includes("collective") ? "collective" : "individual";
