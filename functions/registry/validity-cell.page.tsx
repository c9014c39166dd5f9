import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { registryMessages } from "./registry.messages.ts";

type ValidityCellProps = {
  readonly day: LocalDate;
  readonly validity: { readonly from?: string | undefined; readonly until?: string | undefined };
};

/** Renders a table cell with a record's validity on `day` and its start and end dates. */
export function ValidityCell({ day, validity }: ValidityCellProps) {
  const { language } = usePageContext();
  const messages = registryMessages[language];
  const { from, until } = validity;
  const days = [
    from === undefined ? undefined : messages.from(formatShortDate(from)),
    until === undefined ? undefined : messages.until(formatShortDate(until)),
  ].filter((part) => part !== undefined);
  return (
    <div>
      <ValidityTag validity={validity} day={day} />
      <span class="facts">{days.join(" ")}</span>
    </div>
  );
}

function ValidityTag({ day, validity }: ValidityCellProps) {
  const messages = registryMessages[usePageContext().language];
  switch (validityOn(validity, day)) {
    case "in-force":
      return <StateTag shape="tick" text={messages.inForce} />;
    case "expired":
      return <StateTag shape="cross" text={messages.expired} />;
    case "not-yet":
      return <StateTag shape="ring" text={messages.notYet} />;
  }
}

function validityOn(
  validity: { readonly from?: string | undefined; readonly until?: string | undefined },
  day: LocalDate,
): "in-force" | "expired" | "not-yet" {
  if (validity.until !== undefined && validity.until < day) return "expired";
  return validity.from !== undefined && day < validity.from ? "not-yet" : "in-force";
}
