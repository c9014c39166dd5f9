import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { defineForm, type FormState } from "#functions/platform/forms/form.rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { HelpLine } from "#schemas/runtime/env.ts";
import { chooseProvinceMessages } from "./choose-province.messages.ts";

export const wholeCountry = "all";

export function provinceForm(language: Language, alliances: readonly Organisation[]) {
  const messages = chooseProvinceMessages[language];
  const provinces = alliances.map(({ province }) => province).toSorted((a, b) => a.localeCompare(b, "vi"));
  return defineForm(language, {
    province: field.choice({
      label: messages.province,
      as: "select",
      options: [
        { value: wholeCountry, label: messages.wholeCountry },
        ...provinces.map((province) => ({ value: province, label: province })),
      ],
    }),
    helpLine: field.optional(field.note({ ...messages.helpLine, maxChars: 80, schema: HelpLine })),
  });
}

export function ChooseProvincePage({ form }: { readonly form: FormState }) {
  const messages = chooseProvinceMessages[usePageContext().language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={<a href={routes.registry()}>{messages.back}</a>} lead={messages.lead} />
      <Form form={form}>
        <FormFields form={form} />
        <Button>{messages.save}</Button>
      </Form>
    </Layout>
  );
}
