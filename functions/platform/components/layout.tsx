import type { Child } from "hono/jsx";
import { routes } from "#schemas/routes/routes.ts";
import { assetPaths } from "../assets/paths.ts";
import { formMessages } from "../forms/form.messages.ts";
import { uiMessages } from "../messages/ui.messages.ts";
import { findCurrentItem, helpRoleFor, navigationItemsFor } from "../site/navigation.rules.ts";
import { type ActionLinks, Actions, Menu } from "./actions.tsx";
import { keepNumbersWhole } from "./document-numbers.tsx";
import { CsrfField } from "./forms/field.tsx";
import { HeadBasics } from "./head-basics.tsx";
import { Contact } from "./help-line.tsx";
import { SiteSearch } from "./site-search.tsx";
import { Icon } from "./state-tag.tsx";
import { usePageContext } from "./use-page-context.ts";

type Script = "upload" | "compare" | "passkey" | "viewer" | "points" | "secret";

type Props = {
  readonly title: string;
  /** `reading` is 40 rem, for forms and text. `board` is 70 rem, for tables. `sheet` is a board made for printing. */
  readonly width?: "reading" | "board" | "sheet";
  /** Loads a further script; only pages with a `data-upload`, `data-compare` or `data-passkey` form, a `DocumentViewer` or a secret need one. */
  readonly script?: Script | readonly Script[];
  /** Reloads or redirects after a delay, for a page that waits for a result. */
  readonly refresh?: { readonly seconds: number; readonly to: string } | undefined;
  readonly children?: Child;
};

/** The HTML document around a page. `htmlReply` adds the doctype. */
export function Layout({ title, width = "reading", script, refresh, children }: Props) {
  const { language, postedForm } = usePageContext();
  return (
    <html lang={language}>
      <head>
        <HeadBasics title={`${title} – ${uiMessages[language].product}`} />
        {refresh && <meta http-equiv="refresh" content={`${refresh.seconds}; url=${refresh.to}`} />}
        <link rel="preload" href={assetPaths.regularVietnamese} as="font" type="font/woff2" crossorigin="" />
        {[script ?? []].flat().map((name) => (
          <script src={assetPaths[name]} defer></script>
        ))}
        {postedForm && <script src={assetPaths.back} defer></script>}
        <DraftScript />
      </head>
      <body>
        <a class="skip" href="#main">
          {uiMessages[language].skip}
        </a>
        <SiteHeader />
        <main id="main" class={width} tabindex={-1}>
          {children}
        </main>
        <SiteFooter />
      </body>
    </html>
  );
}

/** Every page loads it, because the page after a successful submission deletes the draft. */
export function DraftScript() {
  const { language, viewer, postedForm, linkDraft } = usePageContext();
  const { draft } = formMessages[language];
  return (
    <script
      src={assetPaths.draft}
      defer
      data-owner={viewer?.person.id}
      data-posted={postedForm && ""}
      data-link-key={linkDraft?.key}
      data-obsolete={linkDraft?.isObsolete === true ? "" : undefined}
      data-restored={draft.restored}
      data-saved-since={draft.savedSince}
      data-discard={draft.discard}
    ></script>
  );
}

/** The footer: the product's purpose, the help line, the privacy notice and the trial edition warning. */
function SiteFooter() {
  const { language, helpLine, mock, ownAlliance } = usePageContext();
  const messages = uiMessages[language];
  return (
    <footer class="site">
      <div class="bar">
        <p>{ownAlliance ? messages.own.purpose(ownAlliance.name) : messages.purpose}</p>
        {helpLine !== undefined && (
          <p>
            <Contact national={messages.help} />
          </p>
        )}
        <p>
          <a class="alone" href={routes.privacy()}>
            {messages.privacy}
          </a>
        </p>
        {/* A province signs and seals its papers outside the product. */}
        {mock && !ownAlliance && (
          <p class="mock">
            <Icon name="alert" /> {messages.mock}
          </p>
        )}
      </div>
    </footer>
  );
}

const maxHeaderLinks = 6;

/** The header. Where its links do not fit in the row, they open by `:target`, which needs no script. */
function SiteHeader() {
  const { language, viewer, path, ownAlliance } = usePageContext();
  const messages = uiMessages[language];
  const items = navigationItemsFor(viewer, ownAlliance !== undefined);
  const pathname = path.split("?")[0] ?? path;
  const current = findCurrentItem(items, pathname);
  const ariaCurrent = (href: string) => {
    if (href === pathname) return "page";
    return href === current?.href ? "true" : undefined;
  };

  return (
    <header class="site">
      <div class={items.length > maxHeaderLinks ? "bar crowded" : "bar"}>
        <a class="brand" href={routes.home()}>
          <Emblem />
          <strong>{messages.product}</strong>
        </a>
        {viewer && (
          <>
            <a class="to-menu" href="#menu">
              {messages.mainMenu}
            </a>
            <nav id="menu" aria-label={messages.mainMenu}>
              <ul>
                {items.map(({ labelKey, href }) => (
                  <li>
                    <a href={href} aria-current={ariaCurrent(href)}>
                      {messages.nav[labelKey]}
                    </a>
                  </li>
                ))}
              </ul>
              <SiteSearch />
              <Menu label={viewer.person.name}>
                <a href={routes.passkeys()}>{messages.passkeys}</a>
                <a href={routes.apiKeys()}>{messages.apiKeys}</a>
                <LanguageSwitch />
                <form method="post" action={routes.signOut()}>
                  <CsrfField />
                  <button class="plain" type="submit">
                    {messages.signOut}
                  </button>
                </form>
              </Menu>
              <a class="close-menu" href="#main">
                {messages.closeMenu}
              </a>
            </nav>
          </>
        )}
        <a class="to-help" href={routes.help(helpRoleFor(usePageContext()))}>
          {messages.toHelp}
        </a>
        {!viewer && <LanguageSwitch />}
      </div>
    </header>
  );
}

/** The drawing of icon.svg, inline so that the header needs no further request. */
const Emblem = () => (
  <svg viewBox="0 0 32 32" width={30} height={30} aria-hidden="true">
    <circle cx={16} cy={16} r={16} fill="#a5161d" />
    <circle cx={16} cy={16} r={12.6} fill="none" stroke="#f0d391" stroke-width={1.2} />
    <path fill="#f0d391" d="m16 8 1.9 5.5h5.8l-4.7 3.5 1.7 5.6L16 19.2l-4.7 3.4 1.7-5.6-4.7-3.5h5.8Z" />
  </svg>
);

/** A button that reloads the current page in the other language. */
function LanguageSwitch() {
  const { language, path } = usePageContext();
  const other = language === "vi" ? "en" : "vi";
  return (
    <form method="post" action={routes.language()}>
      <input type="hidden" name="to" value={path} />
      <input type="hidden" name="language" value={other} />
      <button class="plain" type="submit" lang={other}>
        {uiMessages[language].otherLanguage}
      </button>
    </form>
  );
}

type PageHeadProps = {
  readonly title: string;
  readonly lead?: Child;
  /** A small caption above the title that names the page's context, or links back to it. */
  readonly caption?: Child;
  /** A `StateTag`, which precedes the lead. */
  readonly status?: Child;
  /** The actions on the whole page. */
  readonly actions?: ActionLinks;
};

/** The page's `h1`, with an optional lead sentence. */
export const PageHead = ({ title, lead, caption, status, actions = [] }: PageHeadProps) => (
  <div class="page-head">
    <div>
      {caption !== undefined && <p class="over">{caption}</p>}
      <h1>{keepNumbersWhole(title)}</h1>
      {(status ?? lead) !== undefined && <p class="lead">{status === undefined ? lead : [status, " ", lead]}</p>}
    </div>
    <Actions links={actions} />
  </div>
);
