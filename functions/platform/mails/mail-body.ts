import type { Mail } from "#schemas/messaging/mail.ts";

export type MailBlock =
  | { readonly kind: "paragraph"; readonly text: string }
  | { readonly kind: "title"; readonly text: string }
  | {
      readonly kind: "facts";
      readonly rows: readonly { readonly label: string; readonly value: string }[];
    }
  | { readonly kind: "list"; readonly items: readonly string[] }
  | {
      readonly kind: "button";
      readonly label: string;
      readonly url: string;
      /** Keeps it below the table, which holds the code that the reader came for. */
      readonly followsCode?: true;
    };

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
      return `${block.label}:\n${block.url}`;
  }
}

function renderBlockHtml(block: MailBlock): string {
  switch (block.kind) {
    case "paragraph":
      return `<p style="margin:0 0 16px">${escapeLines(block.text)}</p>`;
    case "title":
      return `<h2 style="border-top:1px solid #e8e0d4;margin:32px 0 16px;padding-top:24px;font-size:18px">${escapeHtml(block.text)}</h2>`;
    case "facts":
      return `<table role="presentation" style="border-collapse:collapse;margin:0 0 16px">${block.rows
        .map(
          ({ label, value }) =>
            `<tr><td style="padding:4px 16px 4px 0;color:#655b54;vertical-align:top">${escapeHtml(label)}</td><td style="padding:4px 0;font-weight:600;vertical-align:top">${escapeLines(value)}</td></tr>`,
        )
        .join("")}</table>`;
    case "list":
      return `<ul style="margin:0 0 16px;padding-left:20px">${block.items.map((item) => `<li style="margin:0 0 6px">${escapeLines(item)}</li>`).join("")}</ul>`;
    case "button":
      return `<p style="margin:24px 0"><a href="${escapeHtml(block.url)}" style="background:#a5161d;color:#ffffff;padding:14px 24px;border-radius:9px;text-decoration:none;font-weight:600;display:inline-block">${escapeHtml(block.label)}</a></p><p style="margin:0 0 16px;font-size:14px;color:#655b54;word-break:break-all">${escapeHtml(block.url)}</p>`;
  }
}

/** The greeting and the opening sentence stay above a button. */
const openingBlocks = 2;

/** Moves an email's only button above its tables and lists, so that it is on a phone's first screen. */
function raiseButton(blocks: readonly MailBlock[]): readonly MailBlock[] {
  const [button, ...otherButtons] = blocks.filter((block) => block.kind === "button");
  if (!button || button.followsCode || otherButtons.length > 0) return blocks;
  const isCaption = (block: MailBlock | undefined) => block?.kind === "paragraph" && block.text.endsWith(":");
  const place = blocks
    .slice(0, blocks.indexOf(button))
    .flatMap(({ kind }, index) => (kind === "facts" || kind === "list" ? [index] : []))
    .map((index) => (isCaption(blocks[index - 1]) ? index - 1 : index))
    .find((index) => index >= openingBlocks);
  return place === undefined ? blocks : blocks.filter((block) => block !== button).toSpliced(place, 0, button);
}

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

const escapeHtml = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;")
    .replaceAll("'", "&#39;");

const escapeLines = (text: string): string => escapeHtml(text).replaceAll("\n", "<br>");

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
  product: "Suy Tôn",
  replacesLink: "Thư này thay cho thư trước về cùng việc. Đường dẫn trong thư trước không dùng được nữa.",
  privacy: "Thông báo về dữ liệu cá nhân",
  ownFooter: (helpLine: string, alliance: string) =>
    `Thư tự động của hệ thống Suy Tôn, ${alliance}; xin không trả lời thư này. Cần giúp đỡ, xin gọi điện thoại ${helpLine}.`,
  footer: (helpLine: string) =>
    `Thư tự động của hệ thống Suy Tôn, Liên minh Hợp tác xã Việt Nam; xin không trả lời thư này. Cần giúp đỡ, xin gọi Ban Tổ chức cán bộ, điện thoại ${helpLine}.`,
};

/** Wraps an email body in the shared layout: the product name and a footer with the help line and the privacy notice. */
export function withMailLayout(
  { subject, text, html }: Pick<Mail, "subject" | "text" | "html">,
  helpLine: string,
  privacyUrl: string,
  alliance?: string,
): MailBody {
  const footer = alliance === undefined ? messages.footer(helpLine) : messages.ownFooter(helpLine, alliance);
  return {
    text: `${text}\n\n-- \n${wrapText(footer)}\n${messages.privacy}:\n${privacyUrl}\n`,
    html: `<!doctype html><html lang="vi"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escapeHtml(subject)}</title></head><body style="margin:0;padding:16px 8px;background:#faf7f2"><div style="max-width:600px;margin:0 auto;padding:24px 20px;border:1px solid #e8e0d4;border-radius:14px;background:#ffffff;color:#231c19;font:17px/1.55 'Be Vietnam Pro',system-ui,sans-serif"><p style="margin:0 0 24px;padding-bottom:12px;border-bottom:2px solid #b98e35;color:#a5161d;font-size:20px;font-weight:600">${escapeHtml(messages.product)}</p>${html}<p style="margin:32px 0 0;padding-top:16px;border-top:1px solid #e8e0d4;font-size:14px;color:#655b54">${escapeHtml(footer)} <a href="${escapeHtml(privacyUrl)}" style="color:#655b54">${messages.privacy}</a></p></div></body></html>`,
  };
}
