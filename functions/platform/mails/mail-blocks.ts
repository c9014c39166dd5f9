export type MailFact = {
  readonly label: string;
  readonly value: string;
  /** The reader copies the value, so it is large. */
  readonly isCode?: boolean;
};

export type MailBlock =
  | { readonly kind: "paragraph"; readonly text: string }
  | { readonly kind: "title"; readonly text: string }
  | { readonly kind: "facts"; readonly rows: readonly MailFact[] }
  | { readonly kind: "list"; readonly items: readonly string[] }
  | {
      readonly kind: "button";
      readonly label: string;
      readonly url: string;
      /** A sentence that stays right above the button, wherever that moves. */
      readonly lead?: string;
    };
