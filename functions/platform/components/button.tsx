import type { Child } from "hono/jsx";

/**
 * A button's style. Use `primary` once per page, `agree` to approve or vote, and `danger` for
 * irreversible actions.
 */
export type ButtonKind = "primary" | "secondary" | "danger" | "agree";

type Props = {
  readonly kind?: ButtonKind;
  /** Posted with `value` when this button submits the form. */
  readonly name?: string;
  readonly value?: string;
  readonly children?: Child;
};

/** A submit button. Its label names the action ("Trả lại hồ sơ"), never "OK". */
export const Button = ({ kind = "primary", name, value, children }: Props) => (
  <button class={`button ${kind}`} type="submit" name={name} value={value}>
    {children}
  </button>
);

type ButtonLinkProps = {
  readonly href: string;
  readonly kind?: ButtonKind;
  readonly children?: Child;
};

/** A link styled as a button. It only navigates. */
export const ButtonLink = ({ href, kind = "primary", children }: ButtonLinkProps) => (
  <a class={`button ${kind}`} href={href}>
    {children}
  </a>
);
