import type { Child } from "hono/jsx";
import { maxUnfoldedItems, NameFolds } from "#functions/platform/components/folded-list.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { formatDossierState } from "./dossier-state.messages.ts";
import { listMessages } from "./list.messages.ts";

type Names = { readonly organisations: readonly Organisation[] };

export type AnsweredPage = {
  readonly items: readonly Nomination[];
  readonly next?: string | undefined;
  /** Not all held and returned dossiers could be moved to the first page. */
  readonly hasMoreInterrupted?: boolean;
};

type Props = AnsweredPage & Names & { readonly isLaterPage: boolean };

export function OlderDossiersPage(props: Omit<Props, "isLaterPage">) {
  const { allianceTitle } = listMessages[usePageContext().language];
  return (
    <Layout title={allianceTitle}>
      <PageHead title={allianceTitle} />
      <AnsweredDossiers {...props} isLaterPage />
    </Layout>
  );
}

/** Says where a province's answered dossiers are now: the open ones by place, and the ended ones by outcome. */
export function AnsweredDossiers({ items: nominations, organisations, next, hasMoreInterrupted, isLaterPage }: Props) {
  const messages = listMessages[usePageContext().language];
  const open = nominations.filter(({ state }) => state !== "closed").toSorted((a, b) => rankPlace(a) - rankPlace(b));
  const ended = nominations.filter(({ state }) => state === "closed");
  const shared = {
    organisations,
    isPaged: isLaterPage || next !== undefined,
    isShort: nominations.length <= maxUnfoldedItems,
  };

  return (
    <>
      <PlaceFolds {...shared} title={messages.answered} nominations={open} />
      <PlaceFolds {...shared} title={messages.ended} nominations={ended} />
      {isLaterPage && nominations.length === 0 && <p class="empty">{messages.noneOnPage}</p>}
      <PageLinks
        next={next}
        parameter="answered"
        label={messages.allianceTitle}
        {...(hasMoreInterrupted && { note: messages.moreInterrupted })}
      />
      <SearchHint />
    </>
  );
}

/** The list follows the province's own answers, whereas the search finds whatever its reviewers may read. */
function SearchHint() {
  const { language, ownAlliance } = usePageContext();
  const { national, ownServer, search } = listMessages[language].unlisted;
  return (
    <p class="hint">
      {ownAlliance ? ownServer : national} <a href={routes.search()}>{search}</a>.
    </p>
  );
}

type FoldsProps = Names & {
  readonly nominations: readonly Nomination[];
  readonly title: string;
  readonly isPaged: boolean;
  readonly isShort: boolean;
};

function PlaceFolds({ title, nominations, organisations, isPaged, isShort }: FoldsProps) {
  const { language } = usePageContext();
  if (nominations.length === 0) return null;

  const render = (part: readonly Nomination[]) => (
    <NameList>
      {part.map((nomination) => (
        <DossierRow nomination={nomination} organisations={organisations} />
      ))}
    </NameList>
  );
  return (
    <div class="card listing">
      <h2>{title}</h2>
      {isPaged && <p class="facts">{listMessages[language].countsOfPage}</p>}
      {[...Map.groupBy(nominations, (one) => formatDossierState(one, language))].map(([place, items]) => (
        <NameFolds title={place} items={items} isOpen={(one) => isShort || isInterrupted(one)} render={render} />
      ))}
    </div>
  );
}

type RowProps = Names & {
  readonly nomination: Nomination;
  readonly deadline?: string | undefined;
  readonly children?: Child;
};

export function DossierRow({ nomination, organisations, deadline, children }: RowProps) {
  const { language } = usePageContext();
  const { id, reference, amendedLine } = nomination;
  const nominee = printedNominee(nomination);
  const unit = organisations.find((one) => one.id === nomination.ownerId);
  const post = nominee.kind === "individual" ? [nominee.position, amendedLine?.place?.to ?? unit?.name] : [];
  const award = shortAwardName(awardStanding(nomination).award)[language];
  return (
    <NameRow
      name={nominee.name}
      href={routes.nomination(id)}
      facts={[...post, award, reference && <span class="date">{reference}</span>, deadline]}
    >
      {children}
    </NameRow>
  );
}

const isInterrupted = (nomination: Nomination): boolean => isBlocked(nomination) || nomination.state === "returned";

/** Interrupted dossiers come first, then those with the most stages left. */
const rankPlace = (nomination: Nomination): number =>
  isInterrupted(nomination) ? Number.MIN_SAFE_INTEGER : nomination.current - nomination.route.length;
