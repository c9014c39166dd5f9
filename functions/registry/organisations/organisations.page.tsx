import type { Joining } from "../../../schemas/joining.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { SelectField, TextField } from "../../platform/components/field.tsx";
import { FilterRow } from "../../platform/components/filter-row.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { registryWords } from "../show/registry.messages.ts";
import { organisationWords } from "./organisations.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly provinces: readonly string[];
  readonly province: string;
  readonly search: string;
  /** Those that fit, in the order of their names, and how many there are where not all are here. */
  readonly found: readonly Organisation[];
  readonly all?: number;
  /** Where the list goes on, and whether this is a later part of it. */
  readonly next?: string | undefined;
  readonly later?: boolean;
  readonly asking: Asking;
};

/** A part of those that asked by themselves and wait for an answer, oldest first, and where it goes on. */
export type Asking = {
  readonly units: readonly (Pick<Joining, "at" | "due"> & {
    readonly unit: Organisation;
    readonly asker: string;
  })[];
  readonly next: string | undefined;
  readonly later: boolean;
};

/** So many are shown at once; searching finds the others. */
export const mostShown = 100;

/** The cooperatives of one province, found by name. */
export const OrganisationsPage = (props: Props) => {
  const {
    frame,
    provinces,
    province,
    search,
    found,
    next,
    later = false,
    all = found.length,
  } = props;
  const { language } = frame;
  const list = `/registry/organisations?${new URLSearchParams({ province }).toString()}`;
  const words = organisationWords[language];
  const shown = found.slice(0, mostShown);
  return (
    <Layout frame={frame} title={words.title} width="board">
      <PageHead title={words.title} lead={words.lead} />
      {(props.asking.units.length > 0 || props.asking.next !== undefined) && (
        <AskingUnits {...props} />
      )}
      <div class="acts">
        <ButtonLink href="/registry/organisations/new">{words.add}</ButtonLink>
        <ButtonLink href="/registry/sheet" kind="secondary">
          {words.sheet}
        </ButtonLink>
      </div>
      <FilterRow
        language={language}
        action="/registry/organisations"
        label={words.filter}
        filtered={search !== ""}
      >
        {provinces.length > 1 ? (
          <SelectField
            language={language}
            name="province"
            label={words.province}
            value={province}
            options={provinces.map((one) => ({ value: one, label: one }))}
          />
        ) : (
          <input type="hidden" name="province" value={province} />
        )}
        <TextField
          language={language}
          name="q"
          label={words.search}
          hint={words.searchHint}
          type="search"
          value={search}
          maxlength={80}
        />
      </FilterRow>
      {shown.length > 0 && shown.length < all && <p role="status">{words.more}</p>}
      <DataTable
        caption={
          next !== undefined || later ? words.part(shown.length) : words.count(shown.length, all)
        }
        columns={[
          { key: "name", title: words.name },
          { key: "kind", title: words.kind },
          { key: "place", title: words.place },
        ]}
        rows={shown.map(({ id, name, kind, place }) => ({
          name: <a href={`/registry/organisations/${id}`}>{name}</a>,
          kind: registryWords[language].kinds[kind],
          place: place ?? "",
        }))}
        empty={
          all > 0
            ? words.more
            : [words.none(province), ...(provinces.length > 1 ? [words.noneHere] : [])].join(" ")
        }
      />
      <div class="acts">
        {next !== undefined && (
          <a href={`${list}&after=${encodeURIComponent(next)}`}>{words.next}</a>
        )}
        {later && <a href={list}>{words.first}</a>}
      </div>
    </Layout>
  );
};

const AskingUnits = ({ frame: { language }, province, asking: { units, next, later } }: Props) => {
  const words = organisationWords[language];
  const from = (place: { readonly asking?: string }) =>
    `/registry/organisations?${new URLSearchParams({ province, ...place }).toString()}#asking`;
  const day = (instant: string) => shortDate(dayOf(instant));
  return (
    <section aria-labelledby="asking">
      <h2 id="asking">{words.asking}</h2>
      <p>{words.askingLead}</p>
      <DataTable
        caption={words.asking}
        captionHidden
        columns={[
          { key: "name", title: words.name },
          { key: "province", title: words.province },
          { key: "asker", title: words.asker },
          { key: "since", title: words.askedSince },
        ]}
        rows={units.map(({ unit: { id, name, province }, asker, at, due }) => ({
          name: <a href={`/registry/requests/${id}`}>{name}</a>,
          province,
          asker,
          since: (
            <div>
              <span class="date">{day(at)}</span>
              <span class="facts">{words.dueBy(day(due))}</span>
            </div>
          ),
        }))}
      />
      <div class="acts">
        {next !== undefined && <a href={from({ asking: next })}>{words.askingNext}</a>}
        {later && <a href={from({})}>{words.askingFirst}</a>}
      </div>
    </section>
  );
};
