import type { Child } from "hono/jsx";
import { VersionField } from "../../forms/form.page.tsx";
import type { FormState } from "../../forms/form.rules.ts";
import { keepListFilter, findRemedyOrigin } from "../../pure/list-filter.ts";
import { RemedyOriginLink } from "../../remedies/origin-link.page.tsx";
import { usePageContext } from "../use-page-context.ts";
import { Button, type ButtonKind, SubmitScope } from "./button.tsx";
import { CsrfField } from "./field.tsx";

type Props = {
  /** The form whose fields are the children. Needed if it edits stored values. */
  readonly form?: FormState;
  /** Includes radio buttons and checkboxes in the draft. A consent box and a verdict named `answer` stay out. */
  readonly draftChoices?: boolean;
  readonly action: string;
  /** The submit button's label, which names the action: "Trả lại hồ sơ". */
  readonly submitLabel: string;
  readonly kind?: ButtonKind;
  /**
   * For a preview page: the `step` value that the submit button posts, and the label of the button that returns to
   * editing.
   */
  readonly preview?: { readonly step: string; readonly edit: string };
  /** Earlier form input, posted again as hidden fields. */
  readonly values?: Readonly<Record<string, string | readonly string[]>>;
  readonly back?: { readonly href: string; readonly label: string } | undefined;
  /** The consequences of the action and any extra fields, shown above the button. */
  readonly children?: Child;
};

/** A confirmation form: the consequences of an action, then a button that names it. */
export function ConfirmStep({
  form,
  draftChoices = false,
  action: givenAction,
  submitLabel,
  kind = "primary",
  preview,
  values = {},
  back,
  children,
}: Props) {
  const pageContext = usePageContext();
  const action = keepListFilter(givenAction, pageContext);
  return (
    <form class="confirm" method="post" action={action} data-draft-choices={draftChoices ? "" : undefined}>
      <CsrfField />
      {form && <VersionField form={form} />}
      {Object.entries(values).flatMap(([name, value]) =>
        [value].flat().map((item) => <input type="hidden" name={name} value={item} />),
      )}
      {children}
      <div class="acts">
        <SubmitScope action={action}>
          <Button kind={kind} {...(preview && { name: "step", value: preview.step })}>
            {submitLabel}
          </Button>
          {preview && (
            <Button kind="secondary" name="step" value="edit">
              {preview.edit}
            </Button>
          )}
        </SubmitScope>
        {back !== undefined && <BackLink {...back} />}
      </div>
    </form>
  );
}

/** Somebody who abandons a remedy also returns to where it began. */
function BackLink({ href, label }: NonNullable<Props["back"]>) {
  const pageContext = usePageContext();
  const origin = findRemedyOrigin(pageContext);
  if (origin === undefined) return <a href={keepListFilter(href, pageContext)}>{label}</a>;
  return <RemedyOriginLink origin={origin} />;
}
