import { Fold } from "#functions/platform/components/fold.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { isInForce } from "#schemas/values/dates.ts";
import { lawMessages } from "./law.messages.ts";
import type { Period } from "./row-fields.rules.ts";

/** A row of the register as the page shows it. */
export type DatedRow = {
  readonly title: string;
  readonly href: string | undefined;
  /** The parts of its one grey line. The row's own page has the rest. */
  readonly facts: readonly (string | undefined)[];
  readonly period: Period;
  /** Only an unconfirmed row has one. */
  readonly tag: string | undefined;
};

type Props = {
  readonly day: LocalDate;
  readonly rows: readonly DatedRow[];
  /** What applies while no row is in force. */
  readonly fallback?: string | undefined;
};

/** Renders the rows in force, and folds the earlier and later ones. */
export function DatedRows({ day, rows, fallback }: Props) {
  const messages = lawMessages[usePageContext().language];
  const inForce = rows.filter(({ period }) => isInForce(period, day));
  const others = rows.filter((row) => !inForce.includes(row));
  return (
    <>
      {inForce.length > 0 ? <RowList rows={inForce} /> : <p>{fallback ?? messages.noneInForce}</p>}
      {others.length > 0 && (
        <Fold title={messages.otherRows(others.length)}>
          <RowList rows={others} />
        </Fold>
      )}
    </>
  );
}

const RowList = ({ rows }: Pick<Props, "rows">) => (
  <NameList>
    {rows.map(({ title, href, facts, tag }) => (
      <NameRow name={title} href={href} facts={facts} status={tag && <StateTag shape="info" text={tag} />} />
    ))}
  </NameList>
);
