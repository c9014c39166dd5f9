import type { Mail } from "../../../schemas/mail.ts";

/** One part of a mail. */
export type Block =
  | { readonly kind: "paragraph"; readonly text: string }
  | { readonly kind: "title"; readonly text: string }
  | {
      readonly kind: "facts";
      readonly rows: readonly { readonly label: string; readonly value: string }[];
    }
  | { readonly kind: "list"; readonly items: readonly string[] }
  | { readonly kind: "button"; readonly label: string; readonly url: string };

/** A mail's own words in both shapes, which say the same; whose mail it is and whom to phone comes around. */
type Letter = { readonly text: string; readonly html: string };

const textOf = (block: Block): string => {
  switch (block.kind) {
    case "paragraph":
      return wrapped(block.text);
    case "title":
      return `${"-".repeat(72)}\n${wrapped(block.text)}`;
    case "facts":
      return block.rows.map(({ label, value }) => wrapped(`${label}: ${value}`)).join("\n");
    case "list":
      return block.items.map((item) => wrapped(item, "  ").replace(/^ {2}/, "- ")).join("\n");
    case "button":
      return `${block.label}:\n${block.url}`;
  }
};

const htmlOf = (block: Block): string => {
  switch (block.kind) {
    case "paragraph":
      return `<p style="margin:0 0 16px">${escaped(block.text).replaceAll("\n", "<br>")}</p>`;
    case "title":
      return `<h2 style="border-top:1px solid #d7dbe0;margin:32px 0 16px;padding-top:24px;font-size:18px">${escaped(block.text)}</h2>`;
    case "facts":
      return `<table role="presentation" style="border-collapse:collapse;margin:0 0 16px">${block.rows
        .map(
          ({ label, value }) =>
            `<tr><td style="padding:4px 16px 4px 0;color:#55606b;vertical-align:top">${escaped(label)}</td><td style="padding:4px 0;font-weight:600;vertical-align:top">${escaped(value)}</td></tr>`,
        )
        .join("")}</table>`;
    case "list":
      return `<ul style="margin:0 0 16px;padding-left:20px">${block.items.map((item) => `<li style="margin:0 0 6px">${escaped(item)}</li>`).join("")}</ul>`;
    case "button":
      return `<p style="margin:24px 0"><a href="${escaped(block.url)}" style="background:#a5161d;color:#ffffff;padding:14px 24px;border-radius:6px;text-decoration:none;font-weight:600;display:inline-block">${escaped(block.label)}</a></p><p style="margin:0 0 16px;font-size:14px;color:#55606b;word-break:break-all">${escaped(block.url)}</p>`;
  }
};

/** Sets blocks as plain text of 72 columns and as HTML that needs nothing from elsewhere. */
export const letter = (blocks: readonly Block[]): Letter => ({
  text: blocks.map(textOf).join("\n\n"),
  html: blocks.map(htmlOf).join(""),
});

/** A letter that brings others along for the same reader, each under its subject and without its greeting. */
export const withOthers = (
  first: Letter,
  others: readonly (Letter & Pick<Mail, "subject">)[],
): Letter => {
  const titles = others.map(({ subject }) => letter([{ kind: "title", text: subject }]));
  const greetingEnds = "</p>";
  return {
    text: [
      first.text,
      ...others.flatMap(({ text }, at) => [
        titles[at]?.text,
        text.slice(text.indexOf("\n\n")).trimStart(),
      ]),
    ].join("\n\n"),
    html: [
      first.html,
      ...others.flatMap(({ html }, at) => [
        titles[at]?.html,
        html.slice(html.indexOf(greetingEnds) + greetingEnds.length),
      ]),
    ].join(""),
  };
};

/** Makes any text safe inside HTML. */
const escaped = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;")
    .replaceAll("'", "&#39;");

const width = 72;

/** Breaks text into lines of 72 columns; only a longer word, such as an address, is left whole. */
const wrapped = (text: string, indent = ""): string =>
  text
    .split("\n")
    .map((line) => {
      const lines = [indent];
      for (const word of line.split(" ")) {
        const last = lines.at(-1) ?? "";
        const joined = last.trim() === "" ? last + word : `${last} ${word}`;
        if (joined.length > width && last.trim() !== "") lines.push(indent + word);
        else lines[lines.length - 1] = joined;
      }
      return lines.join("\n");
    })
    .join("\n");

/** What every mail carries around its own words, in Vietnamese: most readers have chosen no language. */
const words = {
  product: "Suy Tôn",
  footer: (helpLine: string) =>
    `Thư tự động của hệ thống Suy Tôn, Liên minh Hợp tác xã Việt Nam; xin không trả lời thư này. Cần giúp đỡ, xin gọi Ban Tổ chức cán bộ, điện thoại ${helpLine}.`,
};

/** A mail as it leaves: its own words, then whose mail it is and whom to phone, the same in all. */
export const asSent = (
  { subject, text, html }: Pick<Mail, "subject" | "text" | "html">,
  helpLine: string,
): Letter => {
  const footer = words.footer(helpLine);
  return {
    text: `${text}\n\n-- \n${wrapped(footer)}\n`,
    html: `<!doctype html><html lang="vi"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${escaped(subject)}</title></head><body style="margin:0;background:#f6f7f8"><div style="max-width:600px;margin:0 auto;padding:24px 20px;background:#ffffff;color:#1b1f24;font:17px/1.55 'Be Vietnam Pro',system-ui,sans-serif"><p style="margin:0 0 24px;color:#a5161d;font-weight:600">${escaped(words.product)}</p>${html}<p style="margin:32px 0 0;padding-top:16px;border-top:1px solid #d7dbe0;font-size:14px;color:#55606b">${escaped(footer)}</p></div></body></html>`,
  };
};
