import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Pager } from "#functions/platform/numbered-pages/pager.page.tsx";
import type { ListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { countVacantSeats, type Vacancy } from "#functions/work/registry/vacancies.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Campaign, Organisation, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger } from "#schemas/rules/registry/merger.rules.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { appointPath } from "#schemas/work/obligation.ts";
import { lawMessages } from "../law/law.messages.ts";
import { mergeMessages } from "../merge/merge.messages.ts";
import { registryMessages } from "../registry.messages.ts";
import { RoleFilterForm, RoleHolders, WiderSearchLink, type RolesProps } from "../seats/list/registry-roles.page.tsx";
import { ValidityCell } from "../validity-cell.page.tsx";
import { regulationMessages } from "../vote-regulations/regulate.messages.ts";
import type { ClustersView, PendingProposal } from "./registry-view.rules.ts";
import { SectionLayout } from "./section-layout.page.tsx";
import { sectionMessages } from "./sections.messages.ts";
import { authorityMessages } from "./sections/authority.messages.ts";
import { AuthoritySummary, ProposalsTable } from "./sections/registry-authority.page.tsx";
import { CampaignsTable, SeasonsTable } from "./sections/registry-calendar.page.tsx";
import { addClusterAction, RegistryClusters } from "./sections/registry-clusters.page.tsx";
import { RegulationsTable } from "./sections/registry-regulations.page.tsx";
import { RulesInForce } from "./sections/rules-in-force.page.tsx";

type ListProps<Item> = { readonly day: LocalDate; readonly page: ListPage<Item> };

const isAdministrator = ({ viewer }: PageContext): boolean =>
  viewer !== undefined && findViewerSeat(viewer, ["administrator"]) !== undefined;

/** Renders the role holders, with the vacant seats folded above them. */
export function RolesPage(props: RolesProps & { readonly vacancies: readonly Vacancy[] }) {
  const pageContext = usePageContext();
  const { vacancies } = props;
  const messages = sectionMessages[pageContext.language];
  const { roleNames, kinds } = registryMessages[pageContext.language];
  return (
    <SectionLayout title={messages.titles.roles}>
      {vacancies.length > 0 && (
        <details>
          <summary>{messages.vacancies(countVacantSeats(vacancies))}</summary>
          <ul class="action">
            {vacancies.map(({ id, name = kinds["national-alliance"], roles }) => {
              const text = `${name}: ${roles.map((role) => roleNames[role]).join(", ")}`;
              // One person may hold both seats of a province, but not all the national ones.
              const href = appointPath(id, ...(id === nationalAllianceId ? roles.slice(0, 1) : roles));
              return <li>{isAdministrator(pageContext) ? <a href={href}>{text}</a> : text}</li>;
            })}
          </ul>
        </details>
      )}
      <RoleFilterForm {...props} />
      <RoleHolders {...props} />
      <WiderSearchLink filter={props.filter} />
    </SectionLayout>
  );
}

export function SeasonsPage({ page, campaigns }: ListProps<Season> & { readonly campaigns: readonly Campaign[] }) {
  const { language } = usePageContext();
  return (
    <SectionLayout
      title={registryMessages[language].seasons.title}
      actions={[{ href: routes.newSeason(), text: sectionMessages[language].links.newSeason }]}
    >
      <SeasonsTable seasons={page.items} campaigns={campaigns} />
      <Pager page={page} />
    </SectionLayout>
  );
}

export function ClustersPage({ view }: { readonly view: ClustersView }) {
  const { language } = usePageContext();
  return (
    <SectionLayout
      title={sectionMessages[language].titles.clusters}
      actions={[addClusterAction(view, usePageContext())]}
    >
      <RegistryClusters view={view} />
    </SectionLayout>
  );
}

export function CampaignsPage({ day, page }: ListProps<Campaign>) {
  const { language } = usePageContext();
  return (
    <SectionLayout
      title={registryMessages[language].campaigns.title}
      actions={[{ href: routes.campaigns(), text: sectionMessages[language].links.pledges }]}
    >
      <CampaignsTable day={day} campaigns={page.items} />
      <Pager page={page} />
    </SectionLayout>
  );
}

/** Renders the entered vote regulations and the rules in force. The legal register has its own page. */
export function RegulationsPage({
  day,
  page,
  regulations,
}: ListProps<VoteRegulation> & { readonly regulations: readonly VoteRegulation[] }) {
  const { language } = usePageContext();
  return (
    <SectionLayout
      title={sectionMessages[language].titles.regulations}
      actions={[
        { href: routes.newRegulation(), text: regulationMessages[language].title },
        { href: routes.registryLaw(), text: lawMessages[language].title },
      ]}
    >
      <RulesInForce day={day} regulations={regulations} />
      {page.total > 0 && (
        <>
          <h2>{registryMessages[language].regulations.title}</h2>
          <RegulationsTable day={day} entered={page.items} />
          <Pager page={page} />
        </>
      )}
    </SectionLayout>
  );
}

/** Renders the merged alliances. An administrator can open a pending merger to undo it. */
export function MergersPage({
  day,
  page,
  alliances,
}: ListProps<Organisation> & { readonly alliances: readonly Organisation[] }) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { titles, mergers: messages } = sectionMessages[language];
  const canMerge = isAdministrator(pageContext);
  return (
    <SectionLayout
      title={titles.mergers}
      actions={[canMerge && { href: routes.newMerger(), text: mergeMessages[language].title }]}
    >
      <DataTable
        caption={titles.mergers}
        captionHidden
        columns={[
          { key: "name", title: messages.alliance },
          { key: "members", title: messages.members, labelled: true },
          { key: "validity", title: registryMessages[language].validity },
        ]}
        rows={page.items.map((merged) => ({
          name:
            canMerge && isPendingMerger(merged, day) ? (
              <a href={routes.registryMerger(merged.id)}>{merged.name}</a>
            ) : (
              merged.name
            ),
          members: alliances
            .filter(({ id }) => merged.predecessors.includes(id))
            .map(({ province }) => province)
            .join(", "),
          validity: <ValidityCell validity={merged} day={day} />,
        }))}
        empty={messages.none}
      />
      <Pager page={page} />
    </SectionLayout>
  );
}

export function ProposalsPage({ page }: ListProps<PendingProposal>) {
  const { language } = usePageContext();
  return (
    <SectionLayout title={authorityMessages[language].proposals}>
      <ProposalsTable proposals={page.items} />
      <Pager page={page} />
    </SectionLayout>
  );
}

export function AuthorityPage() {
  const { language } = usePageContext();
  return (
    <SectionLayout title={authorityMessages[language].title}>
      <AuthoritySummary />
    </SectionLayout>
  );
}
