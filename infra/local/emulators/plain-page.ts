import { assetPaths } from "#functions/platform/assets/paths.ts";
import type { Language } from "#schemas/primitives.ts";
import { escapeMarkup } from "#schemas/values/markup.ts";
import { localMessages } from "./local-pages.messages.ts";

export const tourPath = "/_local/tour";

/** A page's language, the address to which its language switch returns, and whether it links to the guided tour. */
export type Locale = { readonly language: Language; readonly path: string; readonly hasTour?: boolean };

type PlainPageProps = {
  /** Without it the page is in Vietnamese and has no trial banner, so a real server can show it. */
  readonly locale?: Locale;
  readonly title: string;
  readonly body: Markup;
  readonly referrerPolicy?: string;
  /** CSS that only this page needs. */
  readonly style?: string;
  /** By default only a page with `locale` loads them, because a busy host has no room for more requests. */
  readonly hasFonts?: boolean;
};

/** Renders a page of the local tools, with inline styles and no scripts. */
export const renderPlainPage = ({
  locale,
  title,
  body,
  referrerPolicy = "same-origin",
  style = "",
  hasFonts = locale !== undefined,
}: PlainPageProps): string =>
  markup`<!doctype html>
<html lang="${locale?.language ?? "vi"}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="${referrerPolicy}">
<meta name="color-scheme" content="light dark">
<title>${title} – Suy Tôn</title>
${locale && markup`<link rel="icon" href="${assetPaths.icon}">`}
<style>${{ html: (hasFonts ? fontFaces : "") + commonStyle + style }}</style>
</head>
<body>
<header>${locale ? renderToolBar(locale) : markup`<strong class="brand">Suy Tôn</strong>`}</header>
<main>${locale && renderTrialNote(locale)}${body}</main>
</body>
</html>
`.html;

export const brand: Markup = {
  html: `<a class="brand" href="/" aria-label="Suy Tôn"><img src="${assetPaths.icon}" width="30" height="30" alt=""><strong>Suy Tôn</strong></a>`,
};

const renderToolBar = ({ language, path }: Locale) =>
  markup`${brand}${renderToolLinks(language)}${renderLanguageSwitch(language, path)}`;

/** The tour's link stands here, because a phone's header has no room for another. */
function renderTrialNote({ language, hasTour = false }: Locale): Markup {
  const { trial, links } = localMessages[language];
  return markup`<p><small>${trial}</small> ${hasTour && markup`<a class="back" href="${tourPath}">${links.tour}</a>`}</p>`;
}

export function renderToolLinks(language: Language): Markup {
  const { mail, people, clock } = localMessages[language].links;
  return markup`<a href="/_local/mail">${mail}</a> <a href="/_local/sign-in">${people}</a> <a href="/_local">${clock}</a>`;
}

/** Posts to the product's own route, so that one cookie decides for all pages. */
export function renderLanguageSwitch(language: Language, path: string): Markup {
  const other = language === "vi" ? "en" : "vi";
  return markup`<form method="post" action="/language"><input type="hidden" name="to" value="${path}"><input type="hidden" name="language" value="${other}"><button class="plain" lang="${other}">${localMessages[other].languageName}</button></form>`;
}

/** Response headers for the local tools' pages: a strict CSP and no caching. */
export const plainPageHeaders = {
  "content-type": "text/html; charset=utf-8",
  "cache-control": "no-store",
  "content-security-policy":
    "default-src 'none'; style-src 'unsafe-inline'; font-src 'self'; img-src 'self' data:; frame-src 'self'; base-uri 'none'; frame-ancestors 'none'",
  "referrer-policy": "same-origin",
  "x-content-type-options": "nosniff",
};

/** A character that the later face of a weight lacks is taken from the earlier one. */
const fontFaces = [
  [400, assetPaths.regularVietnamese],
  [400, assetPaths.regularLatin],
  [600, assetPaths.semiboldVietnamese],
  [600, assetPaths.semiboldLatin],
]
  .map(
    ([weight, path]) =>
      `@font-face { font-family: "Be Vietnam Pro"; font-weight: ${weight}; font-display: swap; src: url("${path}"); }`,
  )
  .join("");

const commonStyle = `
:root { --ink: #231c19; --muted: #655b54; --line: #e8e0d4; --paper: #faf7f2; --wash: #f4efe6;
  --red: #a5161d; --gold: #b98e35; --focus: #0b63ce; }
@media (prefers-color-scheme: dark) {
  :root { --ink: #f2ece5; --muted: #bdb1a6; --line: #3d3530; --paper: #181412; --wash: #2d2622;
    --red: #ff9a94; --focus: #8dbbff; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--paper); color: var(--ink); overflow-wrap: anywhere;
  font: 17px/1.55 "Be Vietnam Pro", system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; }
.plain { min-block-size: 44px; border: 0; background: none; color: inherit; font: inherit;
  padding: 0; cursor: pointer; }
header { display: flex; gap: min(20px, 3vw); align-items: center; min-block-size: 61px; padding: 0 16px;
  border-bottom: 1px solid var(--line); font-size: 14px; line-height: 1.2; overflow-wrap: normal; }
header > a { display: flex; align-items: center; min-block-size: 44px; padding: 0; text-decoration: none; }
@media (max-width: 30rem) { a.brand strong { display: none; } }
.brand { display: flex; gap: 8px; margin-inline-end: auto; color: var(--red); font-size: 20px; }
main { max-inline-size: 44rem; margin: 0 auto; padding: 24px 16px 64px; }
h1 { margin: 0 0 8px; font-size: 28px; line-height: 1.25; font-weight: 600; }
h2 { margin: 32px 0 8px; font-size: 19px; font-weight: 600; }
p { margin: 0 0 16px; }
a { padding-block: 13px; color: inherit; }
.back { display: inline-block; min-block-size: 44px; padding-block: 9px; }
small, .muted { color: var(--muted); font-size: 15px; }
ul { margin: 0; padding: 0; list-style: none; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 4px 16px; margin: 0 0 24px; }
dt { color: var(--muted); }
dd { margin: 0; }
:focus-visible { outline: 3px solid var(--focus); outline-offset: 2px; }
.rows { border-block-start: 1px solid var(--line); }
.rows > li { border-block-end: 1px solid var(--line); }
.row { display: block; inline-size: 100%; min-block-size: 44px; padding: 12px 8px; border: 0;
  background: none; color: inherit; font: inherit; text-align: start; text-decoration: none;
  cursor: pointer; }
:is(a, button).row b::after, summary::after { content: ""; display: inline-block; inline-size: 7px; block-size: 7px;
  margin: 0 -13px 2px 6px; border: solid var(--gold); border-width: 2px 2px 0 0; transform: rotate(45deg); }
.row:hover { background: var(--wash); }
.row b { display: block; font-weight: 600; }
.row small { display: block; }
.filters { display: flex; flex-wrap: wrap; gap: 0 20px; }
.filters a { text-decoration: none; }
.filters [aria-current] { font-weight: 600; box-shadow: inset 0 -3px var(--red); }
.range { margin-block-start: 16px; }
summary { display: block; min-block-size: 44px; padding: 10px 16px 10px 0; font-weight: 600; cursor: pointer; }
summary::-webkit-details-marker { display: none; }
details > summary::after { border-color: var(--muted); transform: rotate(135deg); }
[open] > summary::after { transform: rotate(-45deg); }
label { display: block; margin: 0 0 4px; font-weight: 600; }
input { display: block; inline-size: 100%; max-inline-size: 26rem; min-block-size: 44px;
  margin: 0 0 12px; padding: 8px 12px; border: 1px solid var(--muted); border-radius: 9px;
  background: var(--paper); color: inherit; font: inherit; }
.button { min-block-size: 44px; padding: 8px 20px; border: 0; border-radius: 9px;
  background: var(--ink); color: var(--paper); font: inherit; font-weight: 600; cursor: pointer; }
.button.secondary { border: 1px solid var(--muted); background: none; color: inherit; }
a.button { display: inline-block; text-decoration: none; }
.error { margin: 0 0 8px; color: var(--red); font-weight: 600; }
iframe { inline-size: 100%; block-size: 70vh; min-block-size: 24rem;
  border: 1px solid var(--line); background: #fff; resize: vertical; }
pre { margin: 0; padding: 16px; background: var(--wash); font: 15px/1.5 ui-monospace, monospace;
  white-space: pre-wrap; }
`;

/** An HTML fragment that is safe to embed without escaping. */
export type Markup = { readonly html: string };

type Value = string | number | Markup | readonly Markup[] | undefined | false;

/** A template tag that builds HTML and escapes every value that is not already `Markup`. */
export const markup = (texts: TemplateStringsArray, ...values: readonly Value[]): Markup => ({
  html: texts.map((text, index) => (index === 0 ? text : renderValue(values[index - 1]) + text)).join(""),
});

function renderValue(value: Value): string {
  if (value === undefined || value === false) return "";
  if (typeof value === "string" || typeof value === "number") return escapeMarkup(String(value));
  return "html" in value ? value.html : value.map(({ html }) => html).join("");
}
