import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { Pager } from "#functions/platform/numbered-pages/pager.page.tsx";
import type { ListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import { toListedAward } from "#schemas/earlier-awards/award-list.rules.ts";
import type { AwardList } from "#schemas/earlier-awards/award-list.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { EntryStateTag } from "../entry-lists.page.tsx";
import { ListedAwards } from "./listed-awards.page.tsx";
import { oldRegisterMessages } from "./old-register.messages.ts";

export type ListRow = {
  readonly entry: EarlierAward;
  readonly unit: Organisation;
  /** It is confirmed, and the viewer may not withdraw it. */
  readonly isBarred: boolean;
  readonly mayConfirm: boolean;
};

type Props = {
  readonly list: AwardList;
  readonly part: ListPage<unknown>;
  /** The rows of `part`. */
  readonly rows: readonly ListRow[];
  /** The rows that are known to keep the viewer from withdrawing the list. They may be in other parts. */
  readonly barred: readonly ListRow[];
  readonly form: FormState;
};

/** Renders a part of a loaded list with the state of each row, and the form that takes the whole list back. */
export function AwardListPage(props: Props) {
  const { language } = usePageContext();
  const { list, part, rows, barred, form } = props;
  const messages = oldRegisterMessages[language];
  const title = messages.listTitle(list.count);
  const { by, at } = list.entered;

  return (
    <Layout title={title} width="board">
      <FormProblems form={form} />
      <PageHead
        title={title}
        caption={messages.title}
        lead={messages.loadedBy(by.name, formatDateTime(at, language))}
      />
      <Progress {...props} />
      {list.state === "loaded" && barred.length > 0 && (
        <p>{messages.barred([...new Set(barred.map(({ entry }) => entry.nominee))].join(", "))}</p>
      )}
      <ListedAwards
        caption={messages.openRow}
        rows={rows.map(({ entry, unit }) => ({
          award: toListedAward(entry),
          unitName: unit.name,
          href: routes.earlierAward(entry.id),
          state: <EntryStateTag entry={entry} />,
        }))}
      />
      <Pager page={part} />
      {list.state === "loaded" && barred.length === 0 && <Withdrawal {...props} />}
      <p class="action">
        <a href={routes.oldAwards()}>{messages.loadAnother}</a>
      </p>
    </Layout>
  );
}

function Progress({ list: { state, withdrawn }, part, rows, form }: Props) {
  const { language } = usePageContext();
  const messages = oldRegisterMessages[language];
  if (state === "loading" || state === "withdrawing")
    return (
      <Notice kind="warning" title={messages.states[state]}>
        <p>{messages.unfinished}</p>
        <Form form={form}>
          <Button name="continue" value="yes">
            {messages.continue}
          </Button>
        </Form>
      </Notice>
    );
  if (withdrawn)
    return (
      <Notice kind="info" title={messages.states.withdrawn}>
        <p>{`${withdrawn.by.name}, ${formatDateTime(withdrawn.at, language)}: ${withdrawn.reason}`}</p>
      </Notice>
    );

  const waiting = rows.filter(({ entry }) => entry.state === "waiting").length;
  const voided = rows.filter(({ entry }) => isVoided(entry)).length;
  const toConfirm = rows.find(({ mayConfirm }) => mayConfirm);
  return (
    <>
      <p>
        {messages.counts(rows.length - waiting - voided, waiting, voided)}
        {part.count > 1 && ` ${messages.onThisPage}`}
      </p>
      {waiting > 0 && !toConfirm && <p>{messages.needsAnother}</p>}
      {toConfirm && (
        <p>
          <ButtonLink href={routes.earlierAward(toConfirm.entry.id)}>{messages.compare}</ButtonLink>
        </p>
      )}
    </>
  );
}

function Withdrawal({ form }: Props) {
  const { language } = usePageContext();
  const messages = oldRegisterMessages[language];
  return (
    <details open={form.errors.length > 0}>
      <summary>{messages.withdraw}</summary>
      <p>{messages.withdrawHint}</p>
      <Form form={form}>
        <FormFields form={form} />
        <div class="acts">
          <Button kind="danger">{messages.withdraw}</Button>
        </div>
      </Form>
    </details>
  );
}
