import type { Mail } from "#schemas/messaging/mail.ts";
import type { MailBlock, MailFact } from "./mail-blocks.ts";
import { renderBlockHtml, renderMailDocument } from "./mail-html.ts";

export type { MailBlock, MailFact };

export const paragraph = (text: string): MailBlock => ({ kind: "paragraph", text });

/** An email body as plain text and as HTML. `withMailLayout` adds the header and footer. */
type MailBody = { readonly text: string; readonly html: string };

function renderBlockText(block: MailBlock): string {
  switch (block.kind) {
    case "paragraph":
      return wrapText(block.text);
    case "title":
      return `${"-".repeat(72)}\n${wrapText(block.text)}`;
    case "facts":
      return block.rows.map(({ label, value }) => wrapText(`${label}: ${value}`)).join("\n");
    case "list":
      return block.items.map((item) => wrapText(item, "  ").replace(/^ {2}/, "- ")).join("\n");
    case "button":
      return `${block.lead === undefined ? "" : `${wrapText(block.lead)}\n\n`}${block.label}:\n${block.url}`;
  }
}

/** The greeting and the opening sentence stay above a button. */
const openingBlocks = 2;

/**
 * Moves an email's only button above the facts that merely identify its subject, so that it is on a phone's first
 * screen. It never passes what the email has to tell.
 */
function raiseButton(blocks: readonly MailBlock[]): readonly MailBlock[] {
  const [button, ...otherButtons] = blocks.filter((block) => block.kind === "button");
  if (!button || otherButtons.length > 0) return blocks;

  const above = blocks.slice(0, blocks.indexOf(button));
  const highestPlace = Math.max(openingBlocks, above.findLastIndex(isNews) + 1);
  const place = above
    .flatMap(({ kind }, index) => (kind === "facts" ? [index] : []))
    .map((index) => (isCaption(above[index - 1]) ? index - 1 : index))
    .find((index) => index >= highestPlace);
  return place === undefined ? blocks : blocks.filter((block) => block !== button).toSpliced(place, 0, button);
}

/** A list holds results, reasons or somebody's words. */
const isNews = (block: MailBlock): boolean =>
  block.kind === "list" || (block.kind === "facts" && block.rows.some(isCodeOrReason));

const isCodeOrReason = ({ label, isCode = false }: MailFact): boolean => isCode || label.startsWith(messages.reason);

const isCaption = (block: MailBlock | undefined): boolean => block?.kind === "paragraph" && block.text.endsWith(":");

/** Renders blocks as an email body: plain text wrapped at 72 columns, and self-contained HTML. */
export function renderMailBody(blocks: readonly MailBlock[]): MailBody {
  const ordered = raiseButton(blocks);
  return { text: ordered.map(renderBlockText).join("\n\n"), html: ordered.map(renderBlockHtml).join("") };
}

/** Says, right after the greeting, that an email's link replaces an earlier one. */
export function withReplacedLinkNotice({ text, html }: MailBody): MailBody {
  const notice = renderMailBody([{ kind: "paragraph", text: messages.replacesLink }]);
  return {
    text: text.replace("\n\n", `\n\n${notice.text}\n\n`),
    html: html.replace("</p>", `</p>${notice.html}`),
  };
}

/** Appends other emails for the same recipient to a body, each under its subject and without its greeting. */
export function combineMailBodies(first: MailBody, others: readonly (MailBody & Pick<Mail, "subject">)[]): MailBody {
  const titles = others.map(({ subject }) => renderMailBody([{ kind: "title", text: subject }]));
  const greetingEndTag = "</p>";
  return {
    text: [
      first.text,
      ...others.flatMap(({ text }, index) => [titles[index]?.text, text.slice(text.indexOf("\n\n")).trimStart()]),
    ].join("\n\n"),
    html: [
      first.html,
      ...others.flatMap(({ html }, index) => [
        titles[index]?.html,
        html.slice(html.indexOf(greetingEndTag) + greetingEndTag.length),
      ]),
    ].join(""),
  };
}

const maxLineLength = 72;

/** Wraps text at 72 columns. A longer word, such as a URL, is not broken. */
const wrapText = (text: string, indent = ""): string =>
  text
    .split("\n")
    .map((line) => {
      const lines = [indent];
      for (const word of line.split(" ")) {
        const last = lines.at(-1) ?? "";
        const joined = last.trim() === "" ? last + word : `${last} ${word}`;
        if (joined.length > maxLineLength && last.trim() !== "") lines.push(indent + word);
        else lines[lines.length - 1] = joined;
      }
      return lines.join("\n");
    })
    .join("\n");

/** The header and footer of every email. They are in Vietnamese, because most recipients have not chosen a language. */
const messages = {
  nationalAlliance: "Liên minh Hợp tác xã Việt Nam",
  reason: "Lý do",
  replacesLink: "Thư này thay cho thư trước về cùng việc. Đường dẫn trong thư trước không dùng được nữa.",
  privacy: "Thông báo về dữ liệu cá nhân",
  ownFooter: (helpLine: string, alliance: string) =>
    `Thư tự động của hệ thống Suy Tôn, ${alliance}; xin không trả lời thư này. Cần giúp đỡ, xin gọi điện thoại ${helpLine}.`,
  footer: (helpLine: string) =>
    `Thư tự động của hệ thống Suy Tôn, Liên minh Hợp tác xã Việt Nam; xin không trả lời thư này. Cần giúp đỡ, xin gọi Ban Tổ chức cán bộ, điện thoại ${helpLine}.`,
};

/**
 * Wraps an email body in the shared layout: the sending alliance, a headline, and a footer with the help line and the
 * privacy notice. It needs only what every release has stored with a queued email.
 */
export function withMailLayout(
  { subject, text, html }: Pick<Mail, "subject" | "text" | "html">,
  helpLine: string,
  privacyUrl: string,
  alliance?: string,
): MailBody {
  const footer = alliance === undefined ? messages.footer(helpLine) : messages.ownFooter(helpLine, alliance);
  return {
    text: `${text}\n\n-- \n${wrapText(footer)}\n${messages.privacy}:\n${privacyUrl}\n`,
    html: renderMailDocument({
      subject,
      preview: findPreview(text),
      sender: alliance ?? messages.nationalAlliance,
      headline: findHeadline(subject),
      bodyHtml: html,
      footer,
      privacy: { label: messages.privacy, url: privacyUrl },
    }),
  };
}

/** Most subjects read "topic: name". A prefix of one or two words, such as "Nhắc:", is not yet the topic. */
const findHeadline = (subject: string): string => /^(\S+ \S+ .+?): /u.exec(subject)?.[1] ?? subject;

/** Returns the opening paragraph. A locked phone shows it, so it must not be a personal link. */
function findPreview(text: string): string {
  const afterGreeting = text.split("\n\n").slice(1);
  const opening = afterGreeting.find((one) => !one.includes("://") && one !== wrapText(messages.replacesLink)) ?? "";
  return opening.replaceAll(/^-+\s/gmu, "").replaceAll(/\s+/gu, " ");
}
