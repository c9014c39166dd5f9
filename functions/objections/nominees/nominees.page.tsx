import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Published } from "../../../schemas/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { nomineesWords } from "./nominees.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nominees: readonly Published[];
  readonly units: readonly Pick<Organisation, "id" | "name">[];
  readonly seasons: readonly Pick<Season, "id" | "name">[];
  /** Where the list goes on. */
  readonly next: string | undefined;
  readonly isFirst: boolean;
};

/** Everybody who is published, by season, each with the way to object. */
export const NomineesPage = ({ frame, nominees, units, seasons, next, isFirst }: Props) => {
  const { language } = frame;
  const words = nomineesWords[language];
  const unitOf = ({ nominee }: Published) =>
    units.find(({ id }) => id === nominee.organisationId)?.name ?? "";
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead title={words.title} lead={words.lead} />
      {nominees.length === 0 && <p class="empty">{words.none}</p>}
      {seasons.map((season) => {
        const rows = nominees.filter(({ seasonId }) => seasonId === season.id);
        return rows.length === 0 ? null : (
          <section aria-labelledby={season.id}>
            <h2 id={season.id}>{season.name}</h2>
            <DataTable
              caption={season.name}
              captionHidden
              columns={[
                { key: "name", title: words.name },
                { key: "award", title: words.award },
                { key: "province", title: words.province },
                { key: "until", title: words.until },
              ]}
              rows={rows.map((one) => ({
                name: (
                  <div>
                    {one.nominee.name}
                    {one.nominee.kind === "individual" && <span class="facts">{unitOf(one)}</span>}
                  </div>
                ),
                award: awardOf(one.award).name[language],
                province: one.province,
                until: (
                  <div>
                    <span class="date">{shortDate(dayOf(one.published.until))}</span>
                    <div class="row-acts">
                      <a href={`/nominees/${one.id}`}>
                        {words.object}
                        <span class="hidden"> – {one.nominee.name}</span>
                      </a>
                    </div>
                  </div>
                ),
              }))}
            />
          </section>
        );
      })}
      <div class="acts">
        {next !== undefined && (
          <a href={`/nominees?after=${encodeURIComponent(next)}`}>{words.more}</a>
        )}
        {!isFirst && <a href="/nominees">{words.first}</a>}
      </div>
    </Layout>
  );
};
