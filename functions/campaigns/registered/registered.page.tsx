import type { LocalDate } from "../../../schemas/primitives.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dayOf, longDate, shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { lateWords } from "../late/late.messages.ts";
import { targetText, titleNames } from "../aims.rules.ts";
import { registeredWords } from "./registered.messages.ts";

/** An alliance with its own pledge, and how many of its units have signed. */
export type AllianceRow = {
  readonly alliance: Organisation;
  readonly own: Pledge | undefined;
  readonly pledged: number;
};

type Props = {
  readonly frame: Frame;
  readonly today: LocalDate;
  readonly years: readonly CampaignYear[];
  readonly year: CampaignYear | undefined;
  /** The units of one alliance, or how many each alliance has. */
  readonly shown:
    | {
        readonly alliance: Organisation;
        readonly pledges: readonly Pledge[];
        readonly next?: string | undefined;
      }
    | { readonly alliance?: never; readonly rows: readonly AllianceRow[] };
  /** How many mails have just been sent. */
  readonly asked: number | undefined;
};

/** Who has registered for a campaign in a year. */
export const RegisteredPage = (props: Props) => {
  const { frame, years, year, shown, today, asked } = props;
  const { language } = frame;
  const words = registeredWords[language];
  const launch = deskSeat(frame.viewer) && (
    <p>
      <ButtonLink href="/campaigns/new" kind={year ? "secondary" : "primary"}>
        {year ? words.launch : words.launchFirst}
      </ButtonLink>
    </p>
  );
  if (!year) {
    return (
      <Layout frame={frame} title={words.none}>
        <PageHead title={words.none} />
        <Notice kind="info" title={words.noneYet}>
          <p>{words.noneNext}</p>
        </Notice>
        {launch}
      </Layout>
    );
  }
  const until = longDate(year.until, language);
  const others = years.filter(({ id }) => id !== year.id);
  const only = shown.alliance ? `&alliance=${shown.alliance.id}` : "";
  return (
    <Layout frame={frame} title={words.title(year.year)} width="board">
      {asked !== undefined && (
        <Notice kind="done" title={words.askedTitle(asked)}>
          <p>{words.asked}</p>
        </Notice>
      )}
      <PageHead
        title={words.title(year.year)}
        over={year.name}
        lead={today > year.until ? words.closed(until) : words.open(until)}
      />
      <p>
        <a href={`/campaigns/sheet.xlsx?year=${year.id}${only}`}>{words.download}</a>
      </p>
      {shown.alliance ? (
        <Units {...props} year={year} {...shown} />
      ) : (
        <Alliances {...props} year={year} {...shown} />
      )}
      {deskSeat(frame.viewer) && (
        <ul>
          <li>
            <a href={`/campaigns/new?year=${year.id}`}>{words.prolong}</a>
          </li>
          {today > year.until && (
            <li>
              <a href={`/campaigns/${year.id}/late`}>{lateWords[language].title}</a>
            </li>
          )}
        </ul>
      )}
      {launch}
      {others.length > 0 && (
        <>
          <p>{words.otherYears}</p>
          <ul>
            {others.map((other) => (
              <li>
                <a href={`/campaigns?year=${other.id}`}>
                  {other.name}, {other.year}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
    </Layout>
  );
};

type Part = Omit<Props, "shown" | "year"> & { readonly year: CampaignYear };

const Alliances = ({
  frame: { language },
  year,
  rows,
}: Part & { readonly rows: readonly AllianceRow[] }) => {
  const words = registeredWords[language];
  return (
    <section aria-labelledby="alliances">
      <h2 id="alliances">{words.alliances}</h2>
      <DataTable
        caption={words.alliances}
        captionHidden
        columns={[
          { key: "alliance", title: words.alliance },
          { key: "own", title: words.own },
          { key: "pledged", title: words.pledged, numeric: true },
        ]}
        rows={rows.map(({ alliance, own, pledged }) => ({
          alliance: (
            <a href={`/campaigns?year=${year.id}&alliance=${alliance.id}`}>{alliance.name}</a>
          ),
          own: own?.signed ? shortDate(dayOf(own.signed.at)) : words.notYet,
          pledged: String(pledged),
        }))}
        total={{
          alliance: words.total,
          own: String(rows.filter(({ own }) => own?.signed).length),
          pledged: String(rows.reduce((sum, { pledged }) => sum + pledged, 0)),
        }}
        empty={words.nobody}
      />
    </section>
  );
};

type UnitsProps = Part & {
  readonly alliance: Organisation;
  readonly pledges: readonly Pledge[];
  readonly next?: string | undefined;
};

const Units = ({ frame, year, alliance, pledges, next }: UnitsProps) => {
  const { language, viewer } = frame;
  const words = registeredWords[language];
  const here = `/campaigns?year=${year.id}`;
  return (
    <section aria-labelledby="units">
      <h2 id="units">{words.units(alliance.name)}</h2>
      <DataTable
        caption={words.units(alliance.name)}
        captionHidden
        columns={[
          { key: "unit", title: words.unit },
          { key: "titles", title: words.titles },
          { key: "targets", title: words.targets },
          { key: "signed", title: words.signed },
        ]}
        rows={pledges.map((pledge) => ({
          unit: pledge.name,
          titles: <Lines lines={titleNames(pledge, language)} />,
          targets: <Lines lines={pledge.targets.map((one) => targetText(one, language))} />,
          signed: <Signed frame={frame} pledge={pledge} />,
        }))}
        empty={words.nobody}
      />
      <div class="acts">
        {next !== undefined && (
          <a href={`${here}&alliance=${alliance.id}&after=${encodeURIComponent(next)}`}>
            {words.more}
          </a>
        )}
        {deskSeat(viewer) && <a href={here}>{words.all}</a>}
      </div>
    </section>
  );
};

const Lines = ({ lines }: { readonly lines: readonly string[] }) => (
  <ul>
    {lines.map((line) => (
      <li>{line}</li>
    ))}
  </ul>
);

const Signed = ({
  frame: { language },
  pledge: { signed, late },
}: {
  readonly frame: Frame;
  readonly pledge: Pledge;
}) => {
  const words = registeredWords[language];
  return (
    <>
      <p>
        {signed
          ? words.signedBy(signed.name, signed.position, shortDate(dayOf(signed.at)))
          : words.mayStill}
      </p>
      {late && <p class="hint">{words.late(late.reason, late.by)}</p>}
    </>
  );
};
