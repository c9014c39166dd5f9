import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { LinkList } from "../../platform/components/link-list.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import { mergeWords } from "../merge/merge.messages.ts";
import { regulateWords } from "../regulate/regulate.messages.ts";
import { scaleWords } from "../scale/scale.messages.ts";
import { SetupList } from "./setup-list.page.tsx";
import { ProposedNotice, RegistryPower } from "./registry-power.page.tsx";
import { RegistryRegulations, ValidityCell } from "./registry-regulations.page.tsx";
import { RegistryRoles } from "./registry-roles.page.tsx";
import type { RegistryView } from "./registry-view.rules.ts";
import { registryWords } from "./registry.messages.ts";

/** Who holds which role; clusters of the year; seasons, campaigns and regulations. */
export const RegistryPage = (props: RegistryView) => {
  const { frame, handedOver } = props;
  const words = registryWords[frame.language];
  const { title, hint } = mergeWords[frame.language];
  return (
    <Layout frame={frame} title={words.title} width="board">
      {handedOver && (
        <Notice kind="done" title={words.handOver.doneTitle(handedOver.name)}>
          <p>{words.handOver.done(handedOver.asked)}</p>
          {handedOver.left > 0 && <p>{words.handOver.later(handedOver.left)}</p>}
        </Notice>
      )}
      <ProposedNotice {...props} />
      {props.said && (
        <Notice kind="done" title={words.said[props.said].title}>
          <p>{words.said[props.said].next}</p>
          {props.said === "season" && props.notYet.length > 0 && (
            <p>
              <a href="#clusters">{words.clusters.next(props.year)}</a>
            </p>
          )}
        </Notice>
      )}
      <PageHead title={words.title} {...(props.setup.length === 0 && { lead: words.lead })} />
      <SetupList language={frame.language} tasks={props.setup} />
      <LinkList
        items={[
          { href: "/registry/organisations", ...words.organisations },
          { href: "/registry/seasons/new", ...words.newSeason },
          {
            href: "/registry/regulations/new",
            title: regulateWords[frame.language].title,
            hint: regulateWords[frame.language].hint,
          },
          ...(props.mayHandOver
            ? [
                { href: "/registry/mergers/new", title, hint },
                { href: "/registry/hooks", ...words.hooks },
              ]
            : []),
        ]}
      />
      <RegistryRoles {...props} />
      <RegistryPower {...props} />
      <RegistryClusters {...props} />
      <RegistryCalendar {...props} />
      <RegistryRegulations language={frame.language} day={props.day} entered={props.regulations} />
    </Layout>
  );
};

/** Who holds the roles that were looked for, and nothing else. */
export const FoundRolesPage = (
  props: Pick<RegistryView, "frame" | "roles" | "moreRoles" | "filter" | "mayHandOver">,
) => {
  const { title } = registryWords[props.frame.language];
  return (
    <Layout frame={props.frame} title={title} width="board">
      <PageHead title={title} />
      <RegistryRoles {...props} />
    </Layout>
  );
};

type RegistryClustersProps = Pick<
  RegistryView,
  "frame" | "year" | "years" | "clusters" | "notYet" | "bodies"
>;

/** The clusters of one year, with who leads them. */
const RegistryClusters = ({
  frame: { language },
  year,
  years,
  clusters,
  notYet,
  bodies,
}: RegistryClustersProps) => {
  const words = registryWords[language].clusters;
  const nameOf = (id: string | undefined) => bodies.find((body) => body.id === id)?.name ?? "";
  const deputies = clusters.some(({ deputy }) => deputy !== undefined);
  const others = years.filter((other) => other !== year);
  return (
    <section aria-labelledby="clusters">
      <h2 id="clusters">{words.title(year)}</h2>
      <DataTable
        caption={words.title(year)}
        captionHidden
        columns={[
          { key: "name", title: words.name },
          { key: "leader", title: words.leader },
          ...(deputies ? [{ key: "deputy" as const, title: words.deputy }] : []),
          { key: "members", title: words.members },
        ]}
        rows={clusters.map(({ id: cluster, name, leader, deputy, members }) => ({
          name: (
            <>
              <a href={`/registry/clusters/${year}/${cluster}`}>{name}</a>
              <br />
              <a href={`/registry/clusters/${year}/${cluster}/scale`}>
                {scaleWords[language].title(year)}
              </a>
            </>
          ),
          leader: nameOf(leader),
          deputy: nameOf(deputy),
          members: (
            <ul>
              {members.map((id) => (
                <li>{nameOf(id)}</li>
              ))}
            </ul>
          ),
        }))}
        empty={words.none}
      />
      {notYet.length > 0 && (
        <>
          <p>{words.again(year - 1)}</p>
          <ul>
            {notYet.map(({ id, name }) => (
              <li>
                <a href={`/registry/clusters/${year}/${id}`}>{name}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <p>
        <a href={`/registry/clusters/${year}/new`}>{words.add(year)}</a>
      </p>
      {others.length > 0 && (
        <p>
          {words.otherYears}{" "}
          {others.map((other) => (
            <>
              <a href={`/registry?year=${other}#clusters`}>{other}</a>{" "}
            </>
          ))}
        </p>
      )}
    </section>
  );
};

type RegistryCalendarProps = Pick<RegistryView, "frame" | "day" | "seasons" | "campaigns">;

/** Seasons with their days, and the campaigns that they belong to. */
const RegistryCalendar = ({
  frame: { language },
  day,
  seasons,
  campaigns,
}: RegistryCalendarProps) => {
  const all = registryWords[language];
  const words = all.seasons;
  const campaignOf = (id: string) => campaigns.find((campaign) => campaign.id === id)?.name ?? "";
  return (
    <>
      <section aria-labelledby="seasons">
        <h2 id="seasons">{words.title}</h2>
        <DataTable
          caption={words.title}
          captionHidden
          columns={[
            { key: "name", title: words.name },
            { key: "kind", title: words.kind },
            { key: "days", title: words.days },
            { key: "campaign", title: words.campaign },
            { key: "act", title: all.roles.act },
          ]}
          rows={seasons.map(({ id, name, kind, opens, closes, campaignId, daysPublished }) => ({
            name,
            kind: all.seasonKinds[kind],
            days: words.between(shortDate(opens), shortDate(closes)),
            campaign: campaignOf(campaignId),
            act: (
              <div class="row-acts">
                {daysPublished !== undefined && (
                  <a href={`/nominees#${id}`}>
                    {words.published}
                    <span class="hidden"> – {name}</span>
                  </a>
                )}
                <a href={`/registry/seasons/${id}`}>
                  {words.otherDays}
                  <span class="hidden"> – {name}</span>
                </a>
                <a href={`/registry/seasons/new?like=${id}`}>
                  {words.again}
                  <span class="hidden"> – {name}</span>
                </a>
              </div>
            ),
          }))}
          empty={words.none}
        />
      </section>
      <section aria-labelledby="campaigns">
        <h2 id="campaigns">{all.campaigns.title}</h2>
        <DataTable
          caption={all.campaigns.title}
          captionHidden
          columns={[
            { key: "name", title: all.campaigns.name },
            { key: "validity", title: all.validity },
          ]}
          rows={campaigns.map((campaign) => ({
            name: campaign.name,
            validity: <ValidityCell language={language} validity={campaign} day={day} />,
          }))}
          empty={all.campaigns.none}
        />
      </section>
    </>
  );
};
