import type { Instant, Language } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import type { OperatorSettings, OwnAlliance } from "#schemas/runtime/env.ts";

/** The signed-in person and the seats that they hold today. */
export type Viewer = {
  readonly person: Person;
  readonly seats: readonly PersonRole[];
  /** She signed in over twelve hours ago, so a page shows her only her unit's work on dossiers. */
  readonly hasOldSignIn?: true;
};

/** Lets all of a person's links to one form share a draft on the device. */
export type LinkDraft = {
  /** Identifies the draft in place of the link's token. */
  readonly key: string;
  /** The form can no longer be sent, so the page erases the draft. */
  readonly isObsolete: boolean;
};

/** The per-request data that every page needs besides its own content. */
export type PageContext = {
  readonly language: Language;
  /** The page's path and query string, for the language switch and the redirect after sign-in. */
  readonly path: string;
  /** When the request arrived. Error pages have no clock. */
  readonly now?: Instant;
  readonly viewer?: Viewer;
  /** The address of this browser's old sign-in, also on a page that does not accept it. It grants nothing. */
  readonly oldSignInEmail?: string | undefined;
  /** The CSRF token that `CsrfField` puts in every form that changes data. */
  readonly csrfToken: string;
  /** The submitted fields, if the page is the response to a POST. */
  readonly postedForm?: URLSearchParams | undefined;
  readonly linkDraft?: LinkDraft | undefined;
  /** The seal and certificate are samples. Pages that show a decision say so. */
  readonly mock: boolean;
  /** The help phone number, shown in every page's footer. */
  readonly helpLine?: string | undefined;
  readonly operator?: OperatorSettings | undefined;
  /** Set if the system serves one province. */
  readonly ownAlliance?: OwnAlliance | undefined;
  /** The URL of the demo's user picker. */
  readonly demoPeople?: string | undefined;
};

/** Whom a page names as its owner and for help. */
export type SiteContact = Pick<PageContext, "helpLine" | "ownAlliance">;

/** The context of a page that shows nothing of the request, such as an error page. */
export const minimalPageContext = (language: Language, { helpLine, ownAlliance }: SiteContact = {}): PageContext => ({
  language,
  path: "/",
  csrfToken: "",
  mock: false,
  helpLine,
  ownAlliance,
});

/** Returns the page's path without its query string, as the base of its forms and links. */
export const pagePathname = ({ path }: Pick<PageContext, "path">): string => path.split("?")[0] ?? path;

/** Checks whether a deadline had passed when the page was requested. */
export const isMissed = (due: Instant, { now }: Pick<PageContext, "now">): boolean => now !== undefined && due < now;
