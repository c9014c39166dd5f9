import type { Child } from "hono/jsx";
import { assetPaths } from "../assets/paths.ts";
import type { Frame } from "../pure/page-context.ts";
import { destinationsOf } from "../site/navigation.rules.ts";
import { kitWords } from "../messages/kit.messages.ts";
import { HiddenNonce } from "./field.tsx";
import { HelpLine } from "./help-line.tsx";
import { Shape } from "./state-tag.tsx";

type Props = {
  readonly frame: Frame;
  readonly title: string;
  /** `reading` 40 rem for forms and text, `board` 72 rem for tables. */
  readonly width?: "reading" | "board";
  /** Loads a script; only pages with a `data-upload`, `data-compare` or `data-passkey` form need one. */
  readonly script?: "upload" | "compare" | "passkey";
  /** Renews the page by itself, or goes on to another, where something comes in a moment. */
  readonly refresh?: { readonly seconds: number; readonly to: string };
  readonly children?: Child;
};

/** The whole document around a page. `show` adds the doctype. */
export const Layout = ({ frame, title, width = "reading", script, refresh, children }: Props) => (
  <html lang={frame.language}>
    <head>
      <meta charset="utf-8" />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light dark" />
      <meta name="robots" content="noindex" />
      {refresh && <meta http-equiv="refresh" content={`${refresh.seconds}; url=${refresh.to}`} />}
      <title>{`${title} – ${kitWords[frame.language].product}`}</title>
      <link
        rel="preload"
        href={assetPaths.regularVietnamese}
        as="font"
        type="font/woff2"
        crossorigin=""
      />
      <link rel="stylesheet" href={assetPaths.stylesheet} />
      <link rel="icon" href={assetPaths.icon} type="image/svg+xml" />
      {script && <script src={assetPaths[script]} defer></script>}
      {frame.posted === true && <script src={assetPaths.back} defer></script>}
    </head>
    <body>
      <a class="skip" href="#main">
        {kitWords[frame.language].skip}
      </a>
      <SiteHeader frame={frame} />
      <main id="main" class={width} tabindex={-1}>
        {children}
      </main>
      <SiteFooter frame={frame} />
    </body>
  </html>
);

/** Whose product this is, whom to phone, and what a trial edition has to say about itself. */
const SiteFooter = ({ frame }: { readonly frame: Frame }) => {
  const words = kitWords[frame.language];
  return (
    <footer class="site">
      <div class="bar">
        <p>{words.purpose}</p>
        {frame.helpLine !== undefined && (
          <p>
            {words.help} <HelpLine language={frame.language} line={frame.helpLine} />
          </p>
        )}
        {frame.mock && (
          <p class="mock">
            <Shape name="alert" /> {words.mock}
          </p>
        )}
      </div>
    </footer>
  );
};

/** The product's name, where the viewer's seats lead, and the way out. */
const SiteHeader = ({ frame }: { readonly frame: Frame }) => {
  const words = kitWords[frame.language];
  const destinations = destinationsOf(frame.viewer);
  return (
    <header class="site">
      <div class="bar">
        <a class="brand" href="/">
          <strong>{words.product}</strong>
          <span>{words.purpose}</span>
        </a>
        <div class="visitor">
          {frame.viewer && (
            <>
              <a href="/passkeys">{frame.viewer.person.name}</a>
              <form method="post" action="/sign-out">
                <HiddenNonce frame={frame} />
                <button class="plain" type="submit">
                  {words.signOut}
                </button>
              </form>
            </>
          )}
          <LanguageSwitch frame={frame} />
        </div>
      </div>
      {destinations.length > 0 && (
        <nav aria-label={words.mainMenu}>
          <ul>
            {destinations.map(({ word, href }) => (
              <li>
                <a href={href} aria-current={currency(frame.path, href)}>
                  {words.nav[word]}
                </a>
              </li>
            ))}
          </ul>
        </nav>
      )}
    </header>
  );
};

const currency = (path: string, href: string) => {
  const place = path.split("?")[0] ?? path;
  if (place === href) return "page";
  return place.split("/")[1] === href.split("/")[1] ? "true" : undefined;
};

/** The same page in the other language. */
const LanguageSwitch = ({ frame }: { readonly frame: Frame }) => {
  const other = frame.language === "vi" ? "en" : "vi";
  return (
    <form method="post" action="/language">
      <input type="hidden" name="to" value={frame.path} />
      <input type="hidden" name="language" value={other} />
      <button class="plain" type="submit" lang={other}>
        {kitWords[frame.language].otherLanguage}
      </button>
    </form>
  );
};

type PageHeadProps = {
  readonly title: string;
  readonly lead?: Child;
  /** What the page belongs to, in small letters above the title. */
  readonly over?: string | undefined;
};

/** The page's one heading, and a sentence on what can be done here. */
export const PageHead = ({ title, lead, over }: PageHeadProps) => (
  <div class="page-head">
    {over !== undefined && <p class="over">{over}</p>}
    <h1>{title}</h1>
    {lead !== undefined && <p class="lead">{lead}</p>}
  </div>
);
