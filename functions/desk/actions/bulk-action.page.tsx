import { DataTable } from "#functions/platform/components/data-table.tsx";
import { RadioGroup } from "#functions/platform/components/forms/choices.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { ErrorSummary } from "#functions/platform/components/forms/field.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { nameHoldingOffice } from "../board/desk-row.rules.ts";
import { bulkActionMessages } from "./bulk-action.messages.ts";
import {
  selectionValue,
  type SelectedNomination,
  canApplyBulkAction,
  type BulkAction,
  bulkActions,
  maxBulkSelection,
} from "./bulk-action.rules.ts";
import type { reassignForm, SeatChoice } from "./reassign.rules.ts";

type Props = {
  readonly chosen: readonly SelectedNomination[];
  readonly hasMore: boolean;
  /** Seats that can take all the selected reviews; undefined until reassignment is chosen. */
  readonly choices: readonly SeatChoice[] | undefined;
  readonly formInput: { readonly act: BulkAction | undefined };
  readonly form: StateOf<typeof reassignForm>;
  readonly isActMissing?: boolean;
};

/** Renders the bulk action page: the selected nominations by holder, and the choice of action. */
export function BulkActionPage(props: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { chosen, hasMore, formInput, form, isActMissing = false } = props;
  const messages = bulkActionMessages[language];
  const errors = isActMissing ? [{ field: "act", message: messages.errors.act }] : form.errors;
  const options = listActionOptions(props, language);
  const back = { href: keepListFilter(routes.desk(), pageContext), label: messages.back };

  return (
    <Layout title={messages.title(chosen.length)} width="board">
      <ErrorSummary errors={errors} />
      <PageHead title={messages.title(chosen.length)} lead={messages.lead} />
      {hasMore && (
        <Notice kind="info" title={messages.more}>
          <p>{messages.moreNext(maxBulkSelection)}</p>
        </Notice>
      )}
      <HoldersTable {...props} />
      {options.length === 0 ? (
        <Notice kind="info" title={messages.idle}>
          <a class="action" href={back.href}>
            {back.label}
          </a>
        </Notice>
      ) : (
        <ConfirmStep
          action={routes.deskBulkAction()}
          submitLabel={messages.go}
          values={{ n: chosen.map(selectionValue), ...(hasMore && { more: "yes" }) }}
          back={back}
        >
          <RadioGroup
            name="act"
            label={messages.act}
            errors={errors}
            value={formInput.act ?? options[0]?.value}
            options={options}
          />
        </ConfirmStep>
      )}
    </Layout>
  );
}

/** Offers each action that applies to at least one of the selected nominations. */
function listActionOptions({ chosen, choices, form }: Props, language: Language) {
  const messages = bulkActionMessages[language];
  const reassignFields = choices && (choices.length === 0 ? <p>{messages.noSeat}</p> : <FormFields form={form} />);

  return bulkActions
    .map((act) => ({ act, count: chosen.filter((item) => canApplyBulkAction(act, item)).length }))
    .filter(({ count }) => count > 0)
    .map(({ act, count }) => ({
      value: act,
      label: messages.acts[act](count),
      hint: messages.hints[act],
      ...(act === "reassign" && reassignFields && { more: reassignFields }),
    }));
}

/** Renders the selected nominations grouped by holder, with the reminder each holder would receive. */
function HoldersTable({ chosen }: Props) {
  const { language, ownAlliance } = usePageContext();
  const messages = bulkActionMessages[language];
  const byHolder = Map.groupBy(chosen, ({ holder }) => [holder.organisation, ...holder.people].join("\n"));
  return (
    <DataTable
      caption={messages.caption}
      columns={[
        { key: "holder", title: messages.columns.holder },
        { key: "nominees", title: messages.columns.nominees, onPhone: "own-line" },
        { key: "gets", title: messages.columns.gets, labelled: true, onPhone: "own-line" },
      ]}
      rows={[...byHolder.values()].map((rows) => {
        const people = rows[0]?.holder.people.join(", ") ?? "";
        const remindable = rows.filter((row) => canApplyBulkAction("remind", row));
        return {
          holder: rows[0] ? nameHoldingOffice(rows[0], { ownAlliance }) : "",
          nominees: (
            <ul>
              {rows.map(({ nomination: { id, nominee, award } }) => (
                <li>
                  <a href={routes.nomination(id)}>{labelNominee(nominee)}</a>
                  <span class="facts">{getAward(award).name[language]}</span>
                </li>
              ))}
            </ul>
          ),
          gets: messages.gets(remindable.length, people),
        };
      })}
    />
  );
}
