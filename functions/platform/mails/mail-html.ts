import { escapeMarkup } from "#schemas/values/markup.ts";
import { breakPlaceholder, type MailBlock, type MailFact, type MailRow } from "./mail-blocks.ts";

// Classic Outlook lays out with Word, which ignores `max-width`, a link's padding and a table's margin. Every width,
// background and gap around a box therefore belongs to a table's cell.

const colours = {
  ink: "#231c19",
  muted: "#655b54",
  red: "#a5161d",
  amber: "#855400",
  gold: "#b98e35",
  line: "#e8e0d4",
  paper: "#faf7f2",
};

const fontFamily = "font-family:'Be Vietnam Pro',system-ui,Arial,sans-serif";
const bodyText = `font-size:17px;line-height:1.55;color:${colours.ink}`;
const smallText = `font-size:14px;line-height:1.5;color:${colours.muted}`;
const widthPx = 600;

export function renderBlockHtml(block: MailBlock): string {
  switch (block.kind) {
    case "paragraph":
      return renderParagraph(block.text);
    case "headline":
      return renderHeadline(block.text);
    case "heading":
      return `<h2 style="margin:0 0 6px;font-size:14px;line-height:1.5;color:${block.isAlert ? colours.red : colours.muted}">${escapeLines(block.text.toLocaleUpperCase("vi"))}</h2>`;
    case "note":
      return renderNote(block.text);
    case "rows":
      return renderRows(block);
    case "wide-button":
      return renderCell('style="padding:0 0 24px"', renderCell(buttonCell, renderButtonLink(block)));
    case "facts":
      return renderFacts(block.rows);
    case "list":
      return `<ul style="margin:0 0 16px;padding-left:20px">${block.items.map(renderListItem).join("")}</ul>`;
    case "button":
      return renderButton(block);
  }
}

const renderParagraph = (text: string): string => `<p style="margin:0 0 16px">${escapeLines(text)}</p>`;

const renderHeadline = (text: string): string =>
  `<h1 style="margin:0 0 16px;font-size:22px;line-height:1.3">${escapeLines(text)}</h1>`;

const renderNote = (text: string): string => `<p style="margin:0 0 12px;${smallText}">${escapeLines(text)}</p>`;

const renderListItem = (text: string): string => `<li style="margin:0 0 6px">${escapeLines(text)}</li>`;

/** Each label stands above its value, because two columns leave a phone three words a line. */
function renderFacts(rows: readonly MailFact[]): string {
  const box = renderCell(
    `bgcolor="${colours.paper}" style="padding:16px 16px 4px;border-radius:9px;${bodyText}"`,
    rows.map(renderFact).join(""),
  );
  return renderCell('style="padding:0 0 16px"', box);
}

function renderFact({ label, value, isCode }: MailFact): string {
  // At this size, a receipt's 16 characters still fit a phone's line.
  const valueStyle = isCode ? ";font-family:Menlo,Consolas,monospace;font-size:27px;line-height:1.3" : "";
  return `<p style="margin:0;${smallText}">${escapeLines(label)}</p><p style="margin:0 0 12px;font-weight:bold${valueStyle}">${isCode ? escapeMarkup(value) : escapeLines(value)}</p>`;
}

const rowRule = `border-top:1px solid ${colours.line}`;

function renderRows({ rows, rest }: Extract<MailBlock, { kind: "rows" }>): string {
  const lines = rows.map((row) => renderRow(renderRowContent(row), row.url));
  if (rest) lines.push(renderRow(escapeLines(rest.text), rest.url));
  return renderCell('style="padding:0 0 10px"', `<table ${layoutTable} width="100%">${lines.join("")}</table>`);
}

function renderRow(html: string, url: string | undefined): string {
  const style = `${rowRule};padding:10px 0;${smallText}`;
  if (url === undefined) return `<tr><td colspan="2" style="${style}">${html}</td></tr>`;

  const link = (colour: string) =>
    `href="${escapeMarkup(url)}" style="display:block;color:${colour};text-decoration:none"`;
  const arrow = `<td width="12" align="right" style="${rowRule};font-size:22px"><a aria-hidden="true" tabindex="-1" ${link(colours.red)}>›</a></td>`;
  return `<tr><td style="${style}"><a ${link(colours.muted)}>${html}</a></td>${arrow}</tr>`;
}

function renderRowContent({ name, detail = "", deadline, notes = [], isNew }: MailRow): string {
  const title = `<strong style="font-size:15px;color:${colours.ink}">${escapeLines(name)}</strong>`;
  const mark = isNew ? `${emphasise("Mới", colours.ink)} · ` : "";
  const facts = [escapeLines(detail), deadline && renderDeadline(deadline)].filter(Boolean).join(", ");
  return [title, mark + facts, ...notes.map(escapeLines)].filter(Boolean).join("<br>");
}

function renderDeadline({ shortText, urgency }: NonNullable<MailRow["deadline"]>): string {
  const unbroken = escapeMarkup(shortText).replaceAll(" ", "&nbsp;");
  if (urgency === undefined) return unbroken;
  return emphasise(unbroken, urgency === "late" ? colours.red : colours.amber);
}

const emphasise = (html: string, colour: string): string => `<strong style="color:${colour}">${html}</strong>`;

const buttonPadding = "14px 24px";
const buttonCell = `align="center" bgcolor="${colours.red}" style="border-radius:9px;mso-padding-alt:${buttonPadding};${bodyText}"`;

/** The link repeats its cell's background, because spam filters take white text without one for hidden text. */
const renderButtonLink = ({ label, url }: { readonly label: string; readonly url: string }): string =>
  `<a href="${escapeMarkup(url)}" style="display:block;padding:${buttonPadding};background-color:${colours.red};color:#ffffff;font-weight:bold;text-align:center;text-decoration:none">${escapeMarkup(label)}</a>`;

function renderButton({ label, url, lead }: Extract<MailBlock, { kind: "button" }>): string {
  const button = `<table ${layoutTable}><tr><td ${buttonCell}>${renderButtonLink({ label, url })}</td></tr></table>`;
  const address = `<p style="margin:8px 0 0;${smallText};word-break:break-all">${escapeMarkup(url)}</p>`;
  return (lead === undefined ? "" : renderParagraph(lead)) + renderCell('style="padding:6px 0 16px"', button + address);
}

type MailDocument = {
  readonly subject: string;
  /** What an inbox shows beside the subject. */
  readonly preview: string;
  readonly sender: string;
  readonly headline: string;
  readonly bodyHtml: string;
  readonly footnote: string | undefined;
  readonly footer: string;
  readonly privacy: { readonly label: string; readonly url: string };
};

export function renderMailDocument(mail: MailDocument): string {
  const head = [
    '<meta charset="utf-8">',
    '<meta name="viewport" content="width=device-width,initial-scale=1">',
    `<title>${escapeMarkup(mail.subject)}</title>`,
    // Word falls back to Times New Roman if it lacks the first font of a list.
    onlyInOutlook("<style>td,p,a,li,h1,h2{font-family:Arial,sans-serif !important}</style>"),
  ].join("");
  const card = [
    onlyInOutlook(`<table ${layoutTable} width="${widthPx}" align="center"><tr><td>`),
    `<div style="max-width:${widthPx}px;margin:0 auto">${renderCard(mail)}</div>`,
    onlyInOutlook("</td></tr></table>"),
  ].join("");
  const page = renderCell(`bgcolor="${colours.paper}" style="padding:16px 8px"`, card);
  return `<!doctype html><html lang="vi"><head>${head}</head><body style="margin:0;background:${colours.paper}">${renderPreview(mail.preview)}${page}</body></html>`;
}

/** Blank characters fill the rest of the preview, which would otherwise continue with the sender and the headline. */
const renderPreview = (text: string): string =>
  `<div style="display:none;max-height:0;overflow:hidden;mso-hide:all">${escapeMarkup(text)}${"&zwnj;&nbsp;".repeat(60)}</div>`;

function renderCard({ sender, headline, bodyHtml, footnote, footer, privacy }: MailDocument): string {
  const header = renderCell(
    `style="padding:0 0 12px;border-bottom:2px solid ${colours.gold};font-size:15px;font-weight:bold;color:${colours.red}"`,
    escapeMarkup(sender),
  );
  const main = renderCell(
    `style="padding:22px 0 8px;${bodyText};word-break:break-word"`,
    bodyHtml.includes("<h1 ") ? bodyHtml : renderHeadline(headline) + bodyHtml,
  );
  const foot = renderCell(
    `style="padding:16px 0 0;border-top:1px solid ${colours.line};${smallText}"`,
    `${footnote === undefined ? "" : renderNote(footnote)}${escapeMarkup(footer)} <a href="${escapeMarkup(privacy.url)}" style="color:${colours.muted}">${escapeMarkup(privacy.label)}</a>`,
  );
  return renderCell(
    `bgcolor="#ffffff" style="padding:24px 20px;border:1px solid ${colours.line};border-radius:14px;${fontFamily}"`,
    header + main + foot,
  );
}

const layoutTable = 'role="presentation" cellpadding="0" cellspacing="0" border="0"';

const renderCell = (attributes: string, html: string): string =>
  `<table ${layoutTable} width="100%"><tr><td ${attributes}>${html}</td></tr></table>`;

const onlyInOutlook = (html: string): string => `<!--[if mso]>${html}<![endif]-->`;

const escapeLines = (text: string): string => escapeMarkup(breakPlaceholder(text)).replaceAll("\n", "<br>");
