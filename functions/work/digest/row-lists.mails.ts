import { type MailBlock, type MailRow, renderMailBody } from "#functions/platform/mails/mail-body.ts";
import { isShortEnough } from "#functions/platform/mails/mail-length.rules.ts";
import { maxNamed } from "#functions/platform/messages/long-list.messages.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { CouncilNote } from "../row-text.rules.ts";

export type DigestRow = MailRow & {
  /** Each list is cut by itself, so that a long one hides nothing of another. */
  readonly list: string;
  /** Divides its list further in the plain text. */
  readonly textList?: string;
  readonly hasNews: boolean;
  readonly isLate?: boolean;
  /** How many things it stands for. Undefined if they come from a queue that was not read to its end. */
  readonly size: number | undefined;
  /** The reader may learn this nowhere else, so its list does not shrink. */
  readonly isEssential?: boolean;
  readonly council?: CouncilNote | undefined;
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

/** Chooses the rows of a section that are shown. */
type RowSelector = (rows: readonly DigestRow[]) => DigestRow[];

const maxHtmlRows = 15;
/** Older work fills each list to this many rows. */
const filledHtmlRows = 5;

/** Only the HTML shrinks, because programs search the plain text for a nominee. */
export function renderToFit(
  parts: readonly DigestPart[],
  frame: Pick<Mail, "footnote" | "subject">,
): Pick<Mail, "html" | "text"> {
  const { text } = renderMailBody(cutParts(parts, selectTextRows, maxNamed));

  for (let newsCount = maxNamed; ; newsCount--) {
    // The words are counted in this cut's text, so it leaves out the names that the HTML never shows.
    const blocks = cutParts(parts, (rows) => selectHtmlRows(rows, newsCount), 0);
    const body = renderMailBody(blocks);
    const rowCount = blocks.flatMap((block) => (block.kind === "rows" ? block.rows : [])).length;
    const fits = rowCount <= maxHtmlRows && isShortEnough({ ...frame, ...body });
    if (fits || newsCount === 1) return { html: body.html, text };
  }
}

const cutParts = (parts: readonly DigestPart[], selectRows: RowSelector, namesPerRow: number): MailBlock[] =>
  parts.flatMap((part) => (part.kind === "section" ? cutSection(part, selectRows(part.rows), namesPerRow) : part));

function cutSection(
  { heading, rows, noun, restUrl }: DigestSection,
  kept: readonly DigestRow[],
  namesPerRow: number,
): MailBlock[] {
  if (rows.length === 0) return [];

  const shown = rows
    .filter((row) => kept.includes(row))
    .map((row) => ({ ...row, names: row.names?.slice(0, namesPerRow) }));
  const omitted = rows.filter((row) => !kept.includes(row));

  const count = sumSizes(omitted) ?? "những";
  const restText = shown.length > 0 ? `và ${count} ${noun} khác` : `Còn ${count} hồ sơ chờ ý kiến.`;
  const rest = omitted.length > 0 ? { text: restText, url: restUrl } : undefined;
  return [...heading, { kind: "rows", rows: shown, rest }];
}

/** Without a limit, hundreds of notices would bring the stored email close to an item's 400 KB. */
function selectTextRows(rows: readonly DigestRow[]): DigestRow[] {
  const lists = Map.groupBy(rows, ({ list, textList = "" }) => `${list} ${textList}`);
  return [...lists.values()].flatMap((list) => cutList(list, maxNamed, maxNamed));
}

function selectHtmlRows(rows: readonly DigestRow[], newsCount: number): DigestRow[] {
  const lists = Map.groupBy(rows, ({ list }) => list);
  return [...lists.values()].flatMap((list) => cutList(list, newsCount, Math.min(newsCount, filledHtmlRows)));
}

function cutList(list: readonly DigestRow[], newsCount: number, filledCount: number): DigestRow[] {
  if (list[0]?.isEssential) return list.slice(0, maxNamed);

  const required = new Set([...list.slice(0, 1), ...list.filter(({ hasNews }) => hasNews).slice(0, newsCount)]);
  return [...new Set([...required, ...list])].slice(0, Math.max(required.size, filledCount));
}

const sumSizes = (rows: readonly DigestRow[]): number | undefined =>
  rows.some(({ size }) => size === undefined) ? undefined : rows.reduce((sum, { size = 0 }) => sum + size, 0);
