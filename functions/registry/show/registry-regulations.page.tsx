import { regulations, type Regulation } from "../../../schemas/catalogue/regulations.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { formatShortDate } from "../../../schemas/values/dates.ts";
import { regulationMessages } from "../regulate/regulate.messages.ts";
import { describeRuleChanges } from "../regulate/regulation.rules.ts";
import { RulesInForce } from "./rules-in-force.page.tsx";
import { registryMessages } from "./registry.messages.ts";

type Props = {
  readonly language: Language;
  readonly day: LocalDate;
  /** Manually entered regulations. */
  readonly entered: readonly VoteRegulation[];
};

/**
 * Renders the regulations that dossiers and decisions cite, showing which are in force and what
 * replaced the others.
 */
export const RegistryRegulations = ({ language, day, entered }: Props) => {
  const registryText = registryMessages[language];
  const messages = registryText.regulations;
  return (
    <section aria-labelledby="regulations">
      <h2 id="regulations">{messages.title}</h2>
      <DataTable
        caption={messages.title}
        captionHidden
        columns={[
          { key: "name", title: messages.name },
          { key: "issuer", title: messages.issuer },
          { key: "validity", title: registryText.validity },
        ]}
        rows={[
          ...entered.map((regulation) => enteredRow(regulation, language, day)),
          ...regulations.map((regulation) => ({
            name: (
              <span lang="vi">
                {regulation.title}
                {regulation.number !== undefined && <span class="facts">{regulation.number}</span>}
                {regulation.note !== undefined && <span class="facts">{regulation.note}</span>}
              </span>
            ),
            issuer: <span lang="vi">{regulation.issuer}</span>,
            validity: (
              <div>
                <ValidityCell language={language} validity={regulation} day={day} />
                {regulation.replacedBy !== undefined && (
                  <span class="facts">
                    {messages.replacedBy(regulationName(regulation.replacedBy))}
                  </span>
                )}
              </div>
            ),
          })),
        ]}
      />
      <RulesInForce language={language} day={day} regulations={entered} />
      <p>
        <a href="/registry/regulations/new">{regulationMessages[language].title}</a>
      </p>
    </section>
  );
};

const enteredRow = (regulation: VoteRegulation, language: Language, day: LocalDate) => ({
  name: (
    <div>
      <a href={`/registry/regulations/${regulation.id}`}>{regulation.number}</a>
      <span class="facts">{describeRuleChanges(regulation, language).join(" ")}</span>
    </div>
  ),
  issuer: <span lang="vi">{regulation.issuer}</span>,
  validity: <ValidityCell language={language} validity={regulation} day={day} />,
});

const regulationName = (id: Regulation["id"]): string => {
  const found = regulations.find((regulation) => regulation.id === id);
  return found?.number ?? found?.title ?? "";
};

type ValidityCellProps = {
  readonly language: Language;
  readonly day: LocalDate;
  readonly validity: { readonly from?: string | undefined; readonly until?: string | undefined };
};

/** Renders a table cell with a record's validity on `day` and its start and end dates. */
export const ValidityCell = ({ language, day, validity }: ValidityCellProps) => {
  const messages = registryMessages[language];
  const { from, until } = validity;
  const days = [
    from === undefined ? undefined : messages.from(formatShortDate(from)),
    until === undefined ? undefined : messages.until(formatShortDate(until)),
  ].filter((part) => part !== undefined);
  return (
    <div>
      {renderValidityTag(validityOn(validity, day), messages)}
      <span class="facts">{days.join(" ")}</span>
    </div>
  );
};

const renderValidityTag = (
  state: ReturnType<typeof validityOn>,
  messages: (typeof registryMessages)[Language],
) => {
  switch (state) {
    case "in-force":
      return <StateTag shape="tick" text={messages.inForce} />;
    case "expired":
      return <StateTag shape="cross" text={messages.expired} />;
    case "not-yet":
      return <StateTag shape="ring" text={messages.notYet} />;
  }
};

const validityOn = (
  validity: { readonly from?: string | undefined; readonly until?: string | undefined },
  day: LocalDate,
): "in-force" | "expired" | "not-yet" => {
  if (validity.until !== undefined && validity.until < day) return "expired";
  return validity.from !== undefined && day < validity.from ? "not-yet" : "in-force";
};
