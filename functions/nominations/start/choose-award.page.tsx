import { Fold } from "#functions/platform/components/fold.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { type Award, getAward, isNationalAward, shortAwardName, isPaperAward } from "#schemas/catalogue/awards.ts";
import { awardConditionsOn } from "#schemas/catalogue/awards/conditions.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatLongDate } from "#schemas/values/dates.ts";
import { UnpledgedNotice } from "../dossier/view/unpledged.page.tsx";
import type { NominationObstacle } from "../eligibility/eligibility.rules.ts";
import { formatObstacle, startMessages } from "../eligibility/start.messages.ts";
import { type AwardOffer, listAwardOffers, type OfferedSeason } from "./award-offers.rules.ts";

type Props = {
  readonly seasons: readonly OfferedSeason[];
  /** Why the user cannot nominate in any season. */
  readonly blockedBy: NominationObstacle | undefined;
  /** Id of the cooperative on whose behalf the user writes. */
  readonly unit: string | undefined;
  /** The user writes as the province's reviewer. */
  readonly isReviewer: boolean;
  /** The officer's unit with which the award's form starts. */
  readonly organisation: string | undefined;
  readonly today: LocalDate;
};

export function ChooseAwardPage(props: Props) {
  const { language } = usePageContext();
  const { seasons, blockedBy, unit, isReviewer } = props;
  if (blockedBy) return <BlockedPage obstacle={blockedBy} />;

  const messages = startMessages[language];
  const offers = listAwardOffers(seasons);
  const national = offers.filter(({ award }) => isNationalAward(award));
  const onPaper = offers.filter(({ award }) => isPaperAward(award));
  const others = offers.filter((offer) => !national.includes(offer) && !onPaper.includes(offer));
  // A reviewer mostly enters the paper dossiers of her own province's season.
  const isOwn = (offer: AwardOffer) => offer.seasons.some(({ allianceId }) => allianceId !== undefined);
  const leadsWithNational = national.length > 0 && !(isReviewer && offers.some(isOwn));
  const deadline = formatFirstDeadline(leadsWithNational ? national : [...others, ...onPaper], language);

  return (
    <Layout title={messages.title}>
      <PageHead
        title={messages.title}
        caption={leadsWithNational ? messages.nationalGrantor : undefined}
        lead={deadline && messages.lead(deadline)}
      />
      {seasons.every(({ obstacles }) => obstacles.length > 0) && (
        <Notice kind="info" title={messages.none}>
          <p>{unit === undefined ? messages.noneNext : messages.noneToWrite}</p>
        </Notice>
      )}
      <UnpledgedNotice obstacles={seasons.flatMap(({ unpledged }) => unpledged)} canRegister={unit === undefined} />
      {leadsWithNational && <NationalOffers {...props} offers={national} />}
      <OwnTitles seasons={seasons} offers={offers} />
      <FoldedOffers {...props} title={messages.otherGrantors} offers={others} open={!leadsWithNational} />
      <FoldedOffers {...props} title={messages.nationalGrantor} offers={onPaper} open={!leadsWithNational} />
      {!leadsWithNational && (
        <FoldedOffers {...props} title={messages.nationalGrantor} offers={national} open={false} />
      )}
      <ComingSeasons {...props} />
    </Layout>
  );
}

function BlockedPage({ obstacle }: { readonly obstacle: NominationObstacle }) {
  const { language } = usePageContext();
  const messages = startMessages[language];
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} />
      <Notice kind="warning" title={messages.hindered}>
        <p>{formatObstacle(obstacle, language)}</p>
      </Notice>
    </Layout>
  );
}

const nomineeGroups = ["both", "collective", "individual"] as const;

function NationalOffers(props: Props & { readonly offers: readonly AwardOffer[] }) {
  const { forKinds } = startMessages[usePageContext().language];
  const grouped = Map.groupBy(props.offers, ({ award }) => nomineeGroupOf(getAward(award)));
  return (
    <>
      {nomineeGroups
        .filter((group) => grouped.has(group))
        .map((group) => (
          <section aria-labelledby={group}>
            <h2 id={group}>{forKinds[group]}</h2>
            <AwardList {...props} offers={grouped.get(group) ?? []} />
          </section>
        ))}
    </>
  );
}

function nomineeGroupOf({ for: kinds }: Award): (typeof nomineeGroups)[number] {
  if (kinds.length > 1) return "both";
  return kinds.includes("collective") ? "collective" : "individual";
}

function formatFirstDeadline(offers: readonly AwardOffer[], language: Language) {
  const [first] = offers.flatMap(({ seasons }) => seasons.map(({ closes }) => closes)).toSorted();
  return first && formatLongDate(first, language);
}

type FoldedProps = Props & { readonly title: string; readonly offers: readonly AwardOffer[]; readonly open: boolean };

function FoldedOffers(props: FoldedProps) {
  const { language } = usePageContext();
  const { title, offers, open } = props;
  const result = startMessages[language].otherOffers(offers.length, formatFirstDeadline(offers, language) ?? "");
  return offers.length === 0 ? null : (
    <div class="card">
      <Fold title={title} result={result} open={open}>
        <AwardList {...props} />
      </Fold>
    </div>
  );
}

function AwardList({ offers, unit, organisation, today }: Props & { readonly offers: readonly AwardOffer[] }) {
  const { language } = usePageContext();
  return (
    <LinkList
      items={offers.map(({ award, seasons: [season, ...more] }) => {
        const query = new URLSearchParams({
          ...(season && more.length === 0 && { season: season.id }),
          award,
          ...(unit !== undefined && { unit }),
          ...(organisation !== undefined && { organisation }),
        });
        const { name } = getAward(award);
        return {
          href: `${routes.newNomination()}?${query.toString()}`,
          // The page's caption names the national grantor; any other is in the award's full name.
          title: (isNationalAward(award) ? shortAwardName(award) : name)[language],
          hint: awardConditionsOn(award, today)[language],
        };
      })}
    />
  );
}

/** Names the titles that the unit grants itself, which an officer would otherwise look for. */
function OwnTitles(props: Pick<Props, "seasons"> & { readonly offers: readonly AwardOffer[] }) {
  const { language } = usePageContext();
  const own = props.seasons
    .filter(({ obstacles }) => obstacles.length === 0)
    .flatMap(({ grantedByOthers }) => grantedByOthers)
    .filter(({ award }) => !props.offers.some((offer) => offer.award === award));
  const names = new Set(own.map(({ award }) => getAward(award).name[language]));
  const reasons = new Set(own.map((obstacle) => formatObstacle(obstacle, language)));
  return own.length === 0 ? null : (
    <div class="card">
      <Fold title={startMessages[language].grantedByOthers} result={[...names].join(", ")}>
        {[...reasons].map((reason) => (
          <p>{reason}</p>
        ))}
      </Fold>
    </div>
  );
}

function ComingSeasons({ seasons }: Props) {
  const { language } = usePageContext();
  const coming = seasons.filter(({ obstacles }) => obstacles.length > 0);
  return coming.length === 0 ? null : (
    <section aria-labelledby="coming">
      <h2 id="coming">{startMessages[language].notNow}</h2>
      {coming.map(({ season, obstacles }) => (
        <p class="muted">
          <strong>{season.name}</strong> {obstacles.map((obstacle) => formatObstacle(obstacle, language)).join(" ")}
        </p>
      ))}
    </section>
  );
}
