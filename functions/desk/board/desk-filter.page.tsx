import { Button } from "#functions/platform/components/forms/button.tsx";
import { CheckboxField, SelectField, TextField } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { stages } from "#schemas/catalogue/stages.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { type DeskFilter, isFiltered } from "./desk-filter.rules.ts";
import { deskMessages } from "./desk.messages.ts";

type Props = {
  readonly filter: DeskFilter;
  readonly seasons: readonly Season[];
};

/** Renders the board's filters, folded unless one is set. Names are searched in the header. */
export function FilterForm({ filter, seasons }: Props) {
  const { language } = usePageContext();
  const messages = deskMessages[language].filter;
  const all = { value: "", label: messages.all };
  return (
    <form class="board-find" method="get" action={routes.desk()} role="search" aria-label={messages.label}>
      {/* A link can filter the board by name, and the other filters keep it. */}
      {filter.name !== "" && <input type="hidden" name="name" value={filter.name} />}
      {isFiltered(filter) && <a href={routes.desk()}>{uiMessages[language].clearFilter}</a>}
      <details open={isFiltered({ ...filter, name: "" })}>
        <summary>{messages.others}</summary>
        <div class="filter">
          <SelectField
            name="season"
            label={messages.season}
            value={filter.season}
            options={[all, ...seasons.map(({ id, name }) => ({ value: id, label: name }))]}
          />
          <SelectField
            name="stage"
            label={messages.stage}
            value={filter.stage}
            options={[
              all,
              ...Object.entries(stages).map(([value, { title }]) => ({
                value,
                label: title[language],
              })),
              { value: "returned", label: messages.returned },
            ]}
          />
          <TextField name="province" label={messages.province} type="search" value={filter.province} maxlength={80} />
          <CheckboxField name="overdue" label={messages.overdue} checked={filter.overdueOnly} />
          <CheckboxField name="frozen" label={messages.frozen} checked={filter.frozenOnly} />
          <Button kind="secondary">{uiMessages[language].filter}</Button>
          {isFiltered(filter) && <p class="hint">{uiMessages[language].keepFilter}</p>}
        </div>
      </details>
    </form>
  );
}
