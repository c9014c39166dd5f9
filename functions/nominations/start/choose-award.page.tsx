import { getAward, isAwardCode, type Award } from "../../../schemas/catalogue/awards.ts";
import type { Season } from "../../../schemas/registry/registry.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { formatLongDate } from "../../../schemas/values/dates.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import {
  type AwardGrantor,
  awardGrantorCodes,
  awardGrantors,
} from "../../../schemas/catalogue/grantors.ts";
import type { CompetenceObstacle } from "../eligibility/competence.rules.ts";
import type { NominationObstacle } from "../eligibility/eligibility.rules.ts";
import { formatObstacle, startMessages } from "../eligibility/start.messages.ts";
import { UnpledgedNotice } from "../dossier/view/unpledged.page.tsx";

type OfferedSeason = {
  readonly season: Season;
  readonly obstacles: readonly NominationObstacle[];
  /** The season's awards that the user's organisations grant themselves. */
  readonly grantedByOthers: readonly CompetenceObstacle[];
  /** Why the user cannot nominate for the titles of the season's year, which need a pledge. */
  readonly unpledged: readonly NominationObstacle[];
};
type Props = {
  readonly seasons: readonly OfferedSeason[];
  /** Why the user cannot nominate in any season. */
  readonly blockedBy: NominationObstacle | undefined;
  /** Id of the cooperative on whose behalf the user writes. */
  readonly unit: string | undefined;
};

/** Renders the awards that can be asked for today, grouped by who grants them. */
export const ChooseAwardPage = ({ seasons, blockedBy, unit }: Props) => {
  const { language } = usePageContext();
  const messages = startMessages[language];
  if (blockedBy) {
    return (
      <Layout title={messages.title}>
        <PageHead title={messages.title} />
        <Notice kind="warning" title={messages.hindered}>
          <p>{formatObstacle(blockedBy, language)}</p>
        </Notice>
      </Layout>
    );
  }
  const open = seasons.filter(({ obstacles }) => obstacles.length === 0);
  const unavailable = seasons.filter(({ obstacles }) => obstacles.length > 0);
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} {...(open.length > 0 && { lead: messages.lead })} />
      {open.length === 0 && (
        <Notice kind="info" title={messages.none}>
          <p>{messages.noneNext}</p>
        </Notice>
      )}
      {awardGrantorCodes.map((grantor) => (
        <GrantorSection grantor={grantor} seasons={open} unit={unit} />
      ))}
      {unavailable.length > 0 && (
        <section aria-labelledby="shut">
          <h2 id="shut">{messages.notNow}</h2>
          {unavailable.map(({ season, obstacles }) => (
            <p class="muted">
              <strong>{season.name}</strong>{" "}
              {obstacles.map((obstacle) => formatObstacle(obstacle, language)).join(" ")}
            </p>
          ))}
        </section>
      )}
    </Layout>
  );
};

type SectionProps = Pick<Props, "seasons" | "unit"> & {
  readonly grantor: AwardGrantor;
};

const GrantorSection = ({ grantor, seasons, unit }: SectionProps) => {
  const { language } = usePageContext();
  const messages = startMessages[language];
  const isTheirs = (code: string) => isAwardCode(code) && getAward(code).grantor === grantor;
  const offers = seasons.filter(({ season }) => season.awards.some(isTheirs));
  if (offers.length === 0) return null;
  return (
    <section aria-labelledby={grantor}>
      <h2 id={grantor}>{messages.grantedBy(awardGrantors[grantor][language])}</h2>
      {offers.map((offer) => (
        <>
          <p>
            <strong>{offer.season.name}</strong>
            <br />
            <span class="hint">
              {messages.openUntil(formatLongDate(offer.season.closes, language))}
            </span>
          </p>
          {grantor === "national-alliance" && (
            <UnpledgedNotice obstacles={offer.unpledged} canRegister={unit === undefined} />
          )}
          <LinkList
            items={availableAwards(offer)
              .filter(isTheirs)
              .map((code) => ({
                href: `${routes.newNomination()}?season=${offer.season.id}&award=${code}${unit === undefined ? "" : `&unit=${unit}`}`,
                title: getAward(code).name[language],
                hint: messages.forKinds[nomineeKindKey(getAward(code))],
              }))}
          />
          {grantor === "national-alliance" && offer.grantedByOthers.length > 0 && (
            <>
              <h3>{messages.grantedByOthers}</h3>
              {offer.grantedByOthers.map((obstacle) => (
                <p>{formatObstacle(obstacle, language)}</p>
              ))}
            </>
          )}
        </>
      ))}
    </section>
  );
};

const availableAwards = ({
  season,
  unpledged,
  grantedByOthers,
}: Omit<OfferedSeason, "obstacles">) =>
  season.awards
    .filter(isAwardCode)
    .filter((code) => unpledged.length === 0 || !getAward(code).pledged)
    .filter((code) => !grantedByOthers.some(({ award }) => award === code));

const nomineeKindKey = ({ for: kinds }: Award) =>
  kinds.length > 1 ? "both" : kinds.includes("collective") ? "collective" : "individual";
