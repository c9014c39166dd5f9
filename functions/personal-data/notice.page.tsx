import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { HelpLine } from "#functions/platform/components/help-line.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { noticeMessages } from "./notice.messages.ts";

export function NoticePage() {
  const { language, operator, helpLine } = usePageContext();
  const messages = noticeMessages[language];
  const orUnset = (value = "") => (value === "" ? messages.unset : value);
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} lead={messages.lead} />
      <h2>{messages.holderTitle}</h2>
      <ul>
        <li>{messages.holder(orUnset(operator?.OPERATOR_NAME))}</li>
        <li>{messages.contact(orUnset(operator?.OPERATOR_CONTACT))}</li>
        <li>
          <HelpLine line={helpLine} />
        </li>
        <li>{messages.country(orUnset(operator?.HOSTING_COUNTRY))}</li>
      </ul>
      {[messages.stored, messages.published, messages.periods, messages.rights, messages.kept].map((section) => (
        <ListSection {...section} />
      ))}
    </Layout>
  );
}

type SectionProps = { readonly title: string; readonly items: readonly string[] };

export const ListSection = ({ title, items }: SectionProps) => (
  <>
    <h2>{title}</h2>
    <BulletList items={items} />
  </>
);
