import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";

/** Only an address or a code may receive the email's secret, never a text that somebody has typed. */
export const breakPlaceholder = (text: string): string => text.replaceAll(linkTokenPlaceholder, "{ link }");

export type MailFact = {
  readonly label: string;
  readonly value: string;
  /** The reader copies the value, so it is large. */
  readonly isCode?: boolean;
};

/** A name above grey lines. With `url`, the whole row is a link. */
export type MailRow = {
  readonly name: string;
  readonly detail?: string | undefined;
  /** Ends the line of `detail`. The HTML has the short form. */
  readonly deadline?:
    | { readonly text: string; readonly shortText: string; readonly urgency?: "late" | "today" }
    | undefined;
  readonly notes?: readonly string[];
  readonly isNew?: boolean;
  /** The first nominees for whom it stands. Only the plain text has them. */
  readonly names?: readonly string[] | undefined;
  readonly url?: string | undefined;
};

export type MailBlock =
  | { readonly kind: "paragraph"; readonly text: string }
  /** Takes the place of the headline that the layout derives from the subject. */
  | { readonly kind: "headline"; readonly text: string }
  | { readonly kind: "heading"; readonly text: string; readonly isAlert?: boolean }
  | { readonly kind: "note"; readonly text: string }
  | {
      readonly kind: "rows";
      readonly rows: readonly MailRow[];
      /** Counts the rows that were cut. */
      readonly rest?: { readonly text: string; readonly url?: string | undefined } | undefined;
    }
  /** Unlike a `button`, it never moves, and the HTML does not print its address. */
  | { readonly kind: "wide-button"; readonly label: string; readonly url: string }
  | { readonly kind: "facts"; readonly rows: readonly MailFact[] }
  | { readonly kind: "list"; readonly items: readonly string[] }
  | {
      readonly kind: "button";
      readonly label: string;
      readonly url: string;
      /** A sentence that stays right above the button, wherever that moves. */
      readonly lead?: string;
    };
