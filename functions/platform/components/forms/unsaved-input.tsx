import { formMessages } from "../../forms/form.messages.ts";
import type { FormState } from "../../forms/form.rules.ts";
import { isTypedText } from "../../forms/kept-input.rules.ts";
import { Layout, PageHead } from "../layout.tsx";
import { SummaryList } from "../summary-list.tsx";
import { usePageContext } from "../use-page-context.ts";
import { ButtonLink } from "./button.tsx";
import { TypedTexts } from "./kept-input.tsx";

type Props = { readonly form: Pick<FormState, "fields" | "input"> };

/** Lists what was typed into a form that can no longer be saved, by label, so that it can be copied. */
export function UnsavedInput({ form: { fields, input } }: Props) {
  const { language } = usePageContext();
  const rows = [...input].flatMap(([name, text]) => {
    const control = fields[name]?.control;
    // A field that the form no longer declares is told from a token by its spaces.
    const isTyped = control
      ? ["text", "prose", "date"].includes(control.kind) && text.trim() !== ""
      : isTypedText(name, text) && /\S\s+\S/u.test(text);
    const label = [control?.section, control?.label].filter(Boolean).join(" – ") || "–";
    return isTyped ? [{ label, value: <span class="as-typed">{text}</span> }] : [];
  });
  return rows.length === 0 ? null : (
    <section aria-labelledby="typed">
      <h2 id="typed">{formMessages[language].typed}</h2>
      <SummaryList rows={rows} />
    </section>
  );
}

type PageProps = {
  /** Without it, the typed texts are shown without labels. */
  readonly form?: Props["form"] | undefined;
  /** What happened in the meantime. */
  readonly lead?: string | undefined;
  readonly back: { readonly href: string; readonly label: string };
};

/** Answers a submission that came too late. A redirect would lose its text and delete its draft. */
export function UnsavedInputPage({ form, lead, back }: PageProps) {
  const { language, postedForm } = usePageContext();
  const title = formMessages[language].tooLateTitle;
  return (
    <Layout title={title}>
      <PageHead title={title} lead={lead} />
      {form ? <UnsavedInput form={form} /> : <TypedTexts form={postedForm} />}
      <ButtonLink href={back.href}>{back.label}</ButtonLink>
    </Layout>
  );
}
