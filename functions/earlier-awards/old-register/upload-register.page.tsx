import {
  CellErrorTable,
  describeTableRefusal,
  SpreadsheetField,
  TableNotes,
} from "#functions/platform/components/documents/spreadsheet.tsx";
import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField, ErrorSummary } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import type { TableRefusal } from "#functions/platform/pure/tables/rows-by-header.ts";
import type { TableNote } from "#schemas/documents/table.ts";
import { type AwardListSummary, maxListedAwards } from "#schemas/earlier-awards/award-list.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { oldRegisterMessages } from "./old-register.messages.ts";

export const uploadPath = ({ id }: Organisation): string => `${routes.oldAwards()}?alliance=${id}`;

type Props = {
  readonly alliance: Organisation;
  readonly lists: readonly AwardListSummary[];
  readonly refusal?: TableRefusal;
  /** The sheet that the refusal is about, if the file has several. */
  readonly sheet?: string;
  readonly notes?: readonly TableNote[];
};

/** Renders the template's link, the upload form and the lists that were loaded before. */
export function UploadRegisterPage({ alliance, lists, refusal, sheet = "", notes }: Props) {
  const { language } = usePageContext();
  const messages = oldRegisterMessages[language];
  const described = describeTableRefusal(refusal, language, messages.unread(maxListedAwards));
  const inSheet = (text: string) => (sheet === "" ? text : messages.inSheet(sheet, text));
  const errors = described.errors.map((error) => ({ ...error, message: inSheet(error.message) }));
  const cells = described.cells.map((error) => ({ ...error, cell: inSheet(error.cell) }));

  return (
    <Layout title={messages.title} width={cells.length > 0 ? "board" : "reading"}>
      <ErrorSummary errors={errors} />
      <CellErrorTable invalidCells={cells} />
      <TableNotes notes={notes} />
      <PageHead title={messages.title} caption={alliance.name} lead={messages.lead} />
      <p>{messages.columns(maxListedAwards)}</p>
      <p>
        <ButtonLink kind="secondary" href={`${routes.oldAwards()}?template`} download>
          {messages.template}
        </ButtonLink>
      </p>
      <form method="post" enctype="multipart/form-data" action={uploadPath(alliance)}>
        <CsrfField />
        <SpreadsheetField errors={errors} />
        <div class="acts">
          <Button>{spreadsheetMessages[language].send}</Button>
        </div>
      </form>
      {lists.length > 0 && (
        <section aria-labelledby="lists">
          <h2 id="lists">{messages.lists}</h2>
          <LinkList
            items={lists.map(({ id, count, entered, state }) => ({
              href: routes.oldAwardList(id),
              title: messages.listTitle(count),
              hint: [
                messages.loadedBy(entered.by.name, formatDateTime(entered.at, language)),
                ...(state === "loaded" ? [] : [messages.states[state]]),
              ].join(" "),
            }))}
          />
        </section>
      )}
    </Layout>
  );
}

/** The desk and the administrators manage every province. */
export function ChooseAlliancePage({ alliances }: { readonly alliances: readonly Organisation[] }) {
  const messages = oldRegisterMessages[usePageContext().language];
  return (
    <Layout title={messages.title}>
      <PageHead title={messages.title} lead={alliances.length > 0 ? messages.chooseAlliance : messages.noAlliance} />
      {alliances.length > 0 && (
        <LinkList items={alliances.map((one) => ({ href: uploadPath(one), title: one.name }))} />
      )}
    </Layout>
  );
}
