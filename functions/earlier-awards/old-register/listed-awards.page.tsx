import type { Child } from "hono/jsx";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ListedAward } from "#schemas/earlier-awards/award-list.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { earlierAwardMessages } from "../earlier-awards.messages.ts";
import { oldRegisterMessages } from "./old-register.messages.ts";

type Row = {
  readonly award: ListedAward;
  readonly unitName: string | undefined;
  readonly href?: string;
  readonly state?: Child;
};

/** Lists awards in the order of their register, each with its place there and all that a reader compares. */
export function ListedAwards({ caption, rows }: { readonly caption: string; readonly rows: readonly Row[] }) {
  const { language } = usePageContext();
  const { awardee, fields } = earlierAwardMessages[language];
  const messages = oldRegisterMessages[language];
  return (
    <DataTable
      caption={caption}
      columns={[
        { key: "awardee", title: awardee },
        { key: "award", title: fields.award, onPhone: "own-line" },
        { key: "place", title: messages.placeTitle, onPhone: "own-line" },
      ]}
      rows={rows.map(({ award, unitName, href, state }) => ({
        awardee: (
          <div>
            {href === undefined ? award.nominee : <a href={href}>{award.nominee}</a>}
            {unitName !== award.nominee && <span class="facts">{unitName}</span>}
          </div>
        ),
        award: (
          <div>
            {`${pastAwardTitle(award, language)} (${award.year})`}
            <span class="facts">{[award.number, formatShortDate(award.date), award.issuer].join(", ")}</span>
          </div>
        ),
        place: (
          <div>
            {messages.place(award)} {state}
            {award.remark !== undefined && <span class="facts">{messages.remark(award.remark)}</span>}
          </div>
        ),
      }))}
    />
  );
}
