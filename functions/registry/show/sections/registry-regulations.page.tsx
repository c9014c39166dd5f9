import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { registryMessages } from "../../registry.messages.ts";
import { ValidityCell } from "../../validity-cell.page.tsx";
import { describeRuleChanges } from "../../vote-regulations/regulation.rules.ts";

type Props = {
  readonly day: LocalDate;
  /** Manually entered regulations. */
  readonly entered: readonly VoteRegulation[];
};

/** Renders the entered voting regulations. The legal register has its own page. */
export function RegulationsTable({ day, entered }: Props) {
  const { language } = usePageContext();
  const registryText = registryMessages[language];
  const messages = registryText.regulations;
  return (
    <DataTable
      caption={messages.title}
      captionHidden
      columns={[
        { key: "name", title: messages.name },
        { key: "issuer", title: messages.issuer, labelled: true },
        { key: "validity", title: registryText.validity },
      ]}
      rows={entered.map((regulation) => enteredRow(regulation, language, day))}
    />
  );
}

const enteredRow = (regulation: VoteRegulation, language: Language, day: LocalDate) => ({
  name: (
    <div>
      <a href={routes.registryRegulation(regulation.id)}>{regulation.number}</a>
      <span class="facts">{describeRuleChanges(regulation, language).join(" ")}</span>
    </div>
  ),
  issuer: <span lang="vi">{regulation.issuer}</span>,
  validity: <ValidityCell validity={regulation} day={day} />,
});
