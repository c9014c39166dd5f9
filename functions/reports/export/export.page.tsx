import { raw } from "hono/html";
import type { Child } from "hono/jsx";
import { renderToString } from "hono/jsx/dom/server";
import { seasonFieldMessages } from "#functions/registry/seats/log/season-fields.messages.ts";
import type { ExportEntry } from "#schemas/documents/export.ts";
import { type Instant, Language } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { type ExportedAward, toNameKey } from "./awards.rules.ts";
import { listTables, type PaperLink, seasonPagePath } from "./entries.rules.ts";
import { exportMessages } from "./export.messages.ts";

const messages = exportMessages.vi;
const indexPath = "index.html";
const namesPath = "danh-sach.html";
const validateCommand = "bagit.py --validate .";

const style = `body{max-width:56rem;margin:0 auto;padding:1rem;font:1rem/1.55 system-ui,sans-serif;color:#231c19;overflow-wrap:break-word}
h1{font-size:1.6rem;line-height:1.25}h2{border-bottom:2px solid #b98e35;margin-top:2rem}a{color:#a5161d}p{white-space:pre-line}li{margin:.3rem 0}
table{border-collapse:collapse;width:100%}td,th{border:1px solid #d5cabb;padding:.3rem .5rem;text-align:left;vertical-align:top}`;

const pageEnd = "</main></body></html>\n";

/** Pages need no server and no script. */
export const renderExportPage = (title: string, content: Child): string => renderPageStart(title, content) + pageEnd;

function renderPageStart(title: string, content: Child): string {
  const head = (
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width" />
      <title>{title}</title>
      <style>{raw(style)}</style>
    </head>
  );
  return `<!doctype html><html lang="vi">${renderToString(head)}<body><main>${renderToString(<h1>{title}</h1>)}${renderToString(content)}\n`;
}

type IndexProps = {
  readonly at: Instant;
  readonly seasons: readonly Season[];
  readonly allianceName: string | undefined;
  readonly year: number | undefined;
};

export function buildIndexPages({ at, seasons, allianceName, year }: IndexProps): ExportEntry[] {
  const years = [...Map.groupBy(seasons, (season) => season.year)].toSorted(([a], [b]) => b - a);
  const top = (
    <>
      <p>{allianceName}</p>
      <p>
        <strong>{messages.confidential}</strong>
      </p>
      <h2>{messages.awards}</h2>
      {year !== undefined && <p>{messages.yearOnly(year)}</p>}
      <p class="action">
        <a href={namesPath}>{messages.names}</a>
      </p>
    </>
  );
  const rest = (
    <>
      {years.map(([seasonYear, ofYear]) => (
        <>
          <h2>{seasonYear}</h2>
          <ul>
            {ofYear.map((season) => (
              <li>
                <a href={seasonPagePath(season)}>{season.name}</a>
              </li>
            ))}
          </ul>
        </>
      ))}
      {Language.options.map((language) => (
        <Explanation language={language} at={at} year={year} />
      ))}
    </>
  );
  const back = (folder: string) => <a href={`${folder}${indexPath}`}>{messages.title}</a>;
  const namesTop = (
    <>
      {back("")}
      <p>{messages.namesLead}</p>
    </>
  );
  const seasonTop = ({ councilMeets }: Season) => (
    <>
      {back("../")}
      {councilMeets !== undefined && (
        <p>{`${seasonFieldMessages.vi.labels.councilMeets}: ${formatShortDate(councilMeets)}`}</p>
      )}
    </>
  );
  return [
    ...buildGrowingPage(indexPath, messages.title, top, rest),
    ...buildGrowingPage(namesPath, messages.names, namesTop),
    ...seasons.flatMap((season) => buildGrowingPage(seasonPagePath(season), season.name, seasonTop(season))),
  ];
}

/** Other records add lines between `top` and `bottom`, under keys that start with a digit. */
const buildGrowingPage = (path: string, title: string, top: Child, bottom: Child = ""): ExportEntry[] => [
  { kind: "appended", path, text: renderPageStart(title, top) },
  { kind: "sorted", path, key: "end", text: renderToString(bottom) + pageEnd },
];

const buildLine = (path: string, key: string, line: Child): ExportEntry => ({
  kind: "sorted",
  path,
  key,
  text: `${renderToString(line)}\n`,
});

export const buildWorkbookLink = (path: string, number: number): ExportEntry =>
  buildLine(
    indexPath,
    String(number).padStart(3, "0"),
    <p class="action">
      <a href={path}>{messages.workbook(number)}</a>
    </p>,
  );

function Explanation({ language, at, year }: Pick<IndexProps, "at" | "year"> & { readonly language: Language }) {
  const text = exportMessages[language];
  return (
    <section lang={language}>
      <h2>{text.tablesTitle}</h2>
      <p>{text.whichTable}</p>
      <ul>
        {listTables(year).map(({ table, path }) => (
          <li>
            <a href={path}>{path}</a>: {Object.values(text.tables[table]).join(" · ")}
          </li>
        ))}
      </ul>
      <h2>{text.about}</h2>
      <p>
        {text.exportedAt(formatDateTime(at, language))} {text.confidential} {text.leftOut}{" "}
        {year !== undefined && text.yearOnly(year)}
      </p>
      <p>{text.checking}</p>
      <pre>{validateCommand}</pre>
      <p>{text.signatures}</p>
    </section>
  );
}

type SeasonLine = {
  readonly section: keyof typeof messages.sections;
  /** Orders the section, and is unique in it. */
  readonly key: string;
  readonly text: string;
  readonly links: readonly PaperLink[];
};

/** Adds a record to its season's page, under its section's heading. */
export function buildSeasonLine(season: Season, { section, key, text, links }: SeasonLine): ExportEntry[] {
  const path = seasonPagePath(season);
  const position = String(Object.keys(messages.sections).indexOf(section));
  const line = (
    <p>
      {links.map((link) => (
        <>
          <a href={`../${link.path}`}>{link.title}</a>
          {" · "}
        </>
      ))}
      {text}
    </p>
  );
  return [
    buildLine(path, position, <h2>{messages.sections[section]}</h2>),
    buildLine(path, `${position} ${key}`, line),
  ];
}

/** Adds an award, or an amendment of one, to the page of names. An amendment's `key` follows its award's. */
export function buildNameLine(exported: ExportedAward): ExportEntry {
  const { key, name, formerName = name, year, award, unit, number, date, state, papers } = exported;
  const citation = [number, date && formatShortDate(date)].filter(Boolean).join(", ");
  const line = (
    <p>
      <strong>{name}</strong>
      {formerName !== name && ` (${messages.formerName(formerName)})`}
      {[unit.name !== name && unit.name, unit.province].map((text) => text && ` · ${text}`)}
      {`\n${[`${award} (${year})`, citation, state, exported.amendments].filter(Boolean).join(" · ")}`}
      {papers.map((link) => (
        <>
          {" · "}
          <a href={link.path}>{link.title}</a>
        </>
      ))}
    </p>
  );
  return buildLine(namesPath, `0 ${toNameKey(name)}  ${unit.id} ${year} ${key}`, line);
}
