import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { FormerName } from "#schemas/nominations/former-name.ts";
import { formerNameMessages } from "./former-names.messages.ts";

/** `href` is the page on which the viewer may answer. */
export type ListedFormerName = FormerName & { readonly presentName: string; readonly href: string | undefined };

type ListProps = { readonly names: readonly ListedFormerName[] };

/** Asks for the answers that are missing. Place it at the top of the page. */
export function OpenNamesNotice({ names }: ListProps) {
  const messages = formerNameMessages[usePageContext().language];
  const open = names.filter(({ whose, href }) => whose === undefined && href !== undefined);
  if (open.length === 0) return null;
  return (
    <Notice kind="warning" title={messages.openTitle}>
      <p>{messages.openWhy}</p>
      {open.map(({ name, presentName, href }) => (
        <p class="action">
          <a href={href}>{messages.renamed(name, presentName)}</a>
        </p>
      ))}
    </Notice>
  );
}

export function FormerNameList({ names }: ListProps) {
  const messages = formerNameMessages[usePageContext().language];
  if (names.length === 0) return null;
  return (
    <div class="card listing">
      <h2>{messages.title}</h2>
      <NameList>
        {names.map(({ name, presentName, whose, newName, href }) => (
          <NameRow
            name={messages.renamed(name, presentName)}
            href={href}
            facts={[
              messages.states[whose ?? "open"],
              ...(newName ? [messages.newName.states[newName.whose](newName.name)] : []),
            ]}
          />
        ))}
      </NameList>
    </div>
  );
}

type PageProps = {
  readonly former: ListedFormerName;
  readonly form: FormState;
  readonly backPath: string;
};

export function FormerNamePage({ former, form, backPath }: PageProps) {
  const messages = formerNameMessages[usePageContext().language];
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead
        title={messages.renamed(former.name, former.presentName)}
        caption={messages.title}
        lead={messages.lead}
      />
      <Form form={form} action={former.href ?? backPath}>
        <FormFields form={form} />
        <div class="acts">
          <Button>{messages.save}</Button>
          <a href={backPath}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
}
