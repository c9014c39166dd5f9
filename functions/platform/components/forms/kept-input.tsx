import type { Child } from "hono/jsx";
import { formMessages } from "../../forms/form.messages.ts";
import { type KeptInput, listTypedTexts, toCarriedFields } from "../../forms/kept-input.rules.ts";
import { Notice } from "../notice.tsx";
import { usePageContext } from "../use-page-context.ts";
import { Button } from "./button.tsx";

const HiddenFields = ({ fields }: { readonly fields: URLSearchParams }) => (
  <>
    {[...fields].map(([name, value]) => (
      <input type="hidden" name={name} value={value} />
    ))}
  </>
);

/** Hidden fields that carry an unsent submission through a sign-in form. */
export const CarriedFields = ({ kept }: { readonly kept: KeptInput | undefined }) =>
  kept ? <HiddenFields fields={toCarriedFields(kept)} /> : null;

type TypedTextsProps = {
  readonly form: URLSearchParams | undefined;
};

/** Shows the text of a submission that was not recorded, so that it can be read and copied. */
export function TypedTexts({ form }: TypedTextsProps) {
  const { language } = usePageContext();
  const texts = form ? listTypedTexts(form) : [];
  return texts.length === 0 ? null : (
    <section aria-labelledby="typed">
      <h2 id="typed">{formMessages[language].typed}</h2>
      {texts.map((text) => (
        <p class="as-typed">{text}</p>
      ))}
    </section>
  );
}

/** Says that a different answer was recorded first, and shows the posted one for comparison, or else its children. */
export function TooLateNotice({ children }: { readonly children?: Child }) {
  const { language, postedForm } = usePageContext();
  return (
    <Notice kind="warning" title={formMessages[language].tooLateTitle}>
      <p>{formMessages[language].tooLate}</p>
      {children ?? <TypedTexts form={postedForm} />}
    </Notice>
  );
}

type ResendProps = {
  readonly kept: KeptInput;
  /** Replaces the submission's own token. */
  readonly csrfToken?: string;
};

/** A button that posts an unsent submission again, unchanged. */
export function ResendForm({ kept, csrfToken }: ResendProps) {
  const { language } = usePageContext();
  const fields = new URLSearchParams(kept.fields);
  if (csrfToken !== undefined) fields.set("nonce", csrfToken);
  return (
    <form method="post" action={kept.action}>
      <HiddenFields fields={fields} />
      <p>
        <Button>{formMessages[language].resend}</Button>
      </p>
    </form>
  );
}
