import { regulations, type Regulation } from "../../../schemas/catalogue/regulations.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import { regulateWords } from "../regulate/regulate.messages.ts";
import { changeLines } from "../regulate/regulation.rules.ts";
import { RulesInForce } from "./rules-in-force.page.tsx";
import { registryWords } from "./registry.messages.ts";

type Props = {
  readonly language: Language;
  readonly day: LocalDate;
  /** Those that were entered by hand. */
  readonly entered: readonly VoteRegulation[];
};

/** The regulations that dossiers and decisions cite: which are in force, and what replaced others. */
export const RegistryRegulations = ({ language, day, entered }: Props) => {
  const all = registryWords[language];
  const words = all.regulations;
  return (
    <section aria-labelledby="regulations">
      <h2 id="regulations">{words.title}</h2>
      <DataTable
        caption={words.title}
        captionHidden
        columns={[
          { key: "name", title: words.name },
          { key: "issuer", title: words.issuer },
          { key: "validity", title: all.validity },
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
                  <span class="facts">{words.replacedBy(nameOf(regulation.replacedBy))}</span>
                )}
              </div>
            ),
          })),
        ]}
      />
      <RulesInForce language={language} day={day} regulations={entered} />
      <p>
        <a href="/registry/regulations/new">{regulateWords[language].title}</a>
      </p>
    </section>
  );
};

const enteredRow = (regulation: VoteRegulation, language: Language, day: LocalDate) => ({
  name: (
    <div>
      <a href={`/registry/regulations/${regulation.id}`}>{regulation.number}</a>
      <span class="facts">{changeLines(regulation, language).join(" ")}</span>
    </div>
  ),
  issuer: <span lang="vi">{regulation.issuer}</span>,
  validity: <ValidityCell language={language} validity={regulation} day={day} />,
});

const nameOf = (id: Regulation["id"]): string => {
  const found = regulations.find((regulation) => regulation.id === id);
  return found?.number ?? found?.title ?? "";
};

type ValidityCellProps = {
  readonly language: Language;
  readonly day: LocalDate;
  readonly validity: { readonly from?: string | undefined; readonly until?: string | undefined };
};

/** Whether something is in force on a day, and its own days. */
export const ValidityCell = ({ language, day, validity }: ValidityCellProps) => {
  const words = registryWords[language];
  const { from, until } = validity;
  const days = [
    from === undefined ? undefined : words.from(shortDate(from)),
    until === undefined ? undefined : words.until(shortDate(until)),
  ].filter((part) => part !== undefined);
  return (
    <div>
      {tag(validityOn(validity, day), words)}
      <span class="facts">{days.join(" ")}</span>
    </div>
  );
};

const tag = (state: ReturnType<typeof validityOn>, words: (typeof registryWords)[Language]) => {
  switch (state) {
    case "in-force":
      return <StateTag shape="tick" text={words.inForce} />;
    case "expired":
      return <StateTag shape="cross" text={words.expired} />;
    case "not-yet":
      return <StateTag shape="ring" text={words.notYet} />;
  }
};

/** Whether something is in force on a day, was, or will be. */
const validityOn = (
  validity: { readonly from?: string | undefined; readonly until?: string | undefined },
  day: LocalDate,
): "in-force" | "expired" | "not-yet" => {
  if (validity.until !== undefined && validity.until < day) return "expired";
  return validity.from !== undefined && day < validity.from ? "not-yet" : "in-force";
};
