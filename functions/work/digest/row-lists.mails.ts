import { type MailBlock, type MailRow, renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { isShortEnough } from "#functions/platform/mails/mail-length.rules.ts";
import { maxNamed } from "#functions/platform/messages/long-list.messages.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

export type DigestRow = MailRow & {
  /** Each list is cut by itself, so that a long one hides nothing of another. */
  readonly list: string;
  /** Divides its list further in the plain text. */
  readonly textList?: string;
  /** The plain text counts it, but must not name it. */
  readonly isUnnamedInText?: boolean;
  readonly hasNews: boolean;
  readonly isLate?: boolean;
  /** How many things it stands for. Undefined if they come from a queue that was not read to its end. */
  readonly size: number | undefined;
  /** Its details stay in a crowded plain text. */
  readonly keepsDetails?: boolean;
  /** The reader may learn this nowhere else, so its list does not shrink. */
  readonly isEssential?: boolean;
};

/** Rows of one or more lists, most urgent first. */
export type DigestSection = {
  readonly kind: "section";
  readonly heading: readonly MailBlock[];
  readonly rows: readonly DigestRow[];
  /** Counts the rows that are cut. */
  readonly noun: string;
  readonly restUrl?: string | undefined;
};

export type DigestPart = MailBlock | DigestSection;

type Cut = {
  /** How many rows of each list show news. */
  readonly news: number;
  /** Older work fills each list to this many rows. */
  readonly filled: number;
  /** How many rows of each list have their details. */
  readonly detailed: number;
  /** How many nominees a row about several names. */
  readonly namesPerRow: number;
  readonly isText?: boolean;
};

const maxHtmlRows = 15;
const filledHtmlRows = 5;
const tenToOne = Array.from({ length: maxNamed }, (_, index) => maxNamed - index);

const htmlCut = (news: number): Cut => ({
  news,
  filled: Math.min(news, filledHtmlRows),
  detailed: Infinity,
  namesPerRow: 0,
});
const textCut = (rows: number, detailed: number, namesPerRow = maxNamed): Cut => ({
  news: rows,
  filled: rows,
  detailed,
  namesPerRow,
  isText: true,
});

/** Programs search the plain text for a nominee, so it loses details, then the names within a row, then rows. */
const textCuts = [
  ...[Infinity, ...tenToOne].map((detailed) => textCut(maxNamed, detailed)),
  ...tenToOne.map((namesPerRow) => textCut(maxNamed, 0, namesPerRow)),
  ...tenToOne.map((rows) => textCut(rows, 0, 0)),
];

/** Renders each form of the body with the mildest cut that makes it fit. */
export function renderToFit(
  parts: readonly DigestPart[],
  frame: Pick<Mail, "footnote" | "subject">,
): Pick<Mail, "html" | "text"> {
  const toBlocks = (cut: Cut) => parts.flatMap((part) => (part.kind === "section" ? cutSection(part, cut) : part));
  const render = (cut: Cut) => renderMailBody(toBlocks(cut));
  const countRows = (cut: Cut) => toBlocks(cut).flatMap((block) => (block.kind === "rows" ? block.rows : [])).length;
  const fits = (cut: Cut) => isShortEnough({ ...frame, ...render(cut) });

  const forHtml = tenToOne.map(htmlCut).find((cut) => countRows(cut) <= maxHtmlRows && fits(cut)) ?? htmlCut(1);
  // If essential rows alone are too long, dropping names gains nothing.
  const forText = textCuts.find(fits) ?? textCut(maxNamed, 1);
  return { html: render(forHtml).html, text: render(forText).text };
}

function cutSection({ heading, rows, noun, restUrl }: DigestSection, cut: Cut): MailBlock[] {
  if (rows.length === 0) return [];

  const lists = splitIntoLists(rows, cut).map((list) => cutList(list, cut));
  const kept = new Map(lists.flatMap((list) => list.map((row, place) => [row, shortenRow(row, place, cut)])));
  const omitted = rows.filter((row) => !kept.has(row));

  const count = sumSizes(omitted) ?? "những";
  const restText = kept.size > 0 ? `và ${count} ${noun} khác` : `Còn ${count} hồ sơ chờ ý kiến.`;
  const rest = omitted.length > 0 ? { text: restText, url: restUrl } : undefined;
  return [...heading, { kind: "rows", rows: rows.flatMap((row) => kept.get(row) ?? []), rest }];
}

function splitIntoLists(rows: readonly DigestRow[], { isText }: Cut): DigestRow[][] {
  if (!isText) return [...Map.groupBy(rows, ({ list }) => list).values()];

  const named = rows.filter(({ isUnnamedInText }) => !isUnnamedInText);
  return [...Map.groupBy(named, ({ list, textList = "" }) => `${list} ${textList}`).values()];
}

function cutList(list: readonly DigestRow[], { news, filled }: Cut): DigestRow[] {
  if (list[0]?.isEssential) return list.slice(0, maxNamed);

  const required = new Set([...list.slice(0, 1), ...list.filter(({ hasNews }) => hasNews).slice(0, news)]);
  return [...new Set([...required, ...list])].slice(0, Math.max(required.size, filled));
}

function shortenRow(row: DigestRow, place: number, cut: Cut): MailRow {
  const names = row.names?.slice(0, cut.namesPerRow);
  const hasDetails = row.keepsDetails === true || row.isEssential === true || place < cut.detailed;
  return hasDetails ? { ...row, names } : { name: row.name, url: row.url, names };
}

const sumSizes = (rows: readonly DigestRow[]): number | undefined =>
  rows.some(({ size }) => size === undefined) ? undefined : rows.reduce((sum, { size = 0 }) => sum + size, 0);
