import { CheckboxGroup } from "#functions/platform/components/forms/choices.tsx";
import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ListedAward } from "#schemas/earlier-awards/award-list.ts";
import { routes } from "#schemas/routes/routes.ts";
import { describeRow } from "./mended-rows.rules.ts";
import { oldRegisterMessages } from "./old-register.messages.ts";
import { footnotesField, type Tick, tickField } from "./rows-to-tick.rules.ts";

type FootnotesProps = {
  readonly footnotes: readonly string[];
  readonly isTicked: boolean;
  readonly errors: readonly FieldError[];
};

/** Asks once about the notes that name nobody, instead of asking about every row. */
export function FootnotesTick({ footnotes, isTicked, errors }: FootnotesProps) {
  const messages = oldRegisterMessages[usePageContext().language];
  if (footnotes.length === 0) return null;

  return (
    <CheckboxGroup
      name={footnotesField}
      label={messages.footnotes.title}
      hint={messages.footnotes.hint}
      options={[
        {
          value: "read",
          label: messages.footnotes.read,
          hint: <strong>{messages.remark(footnotes.join(" · "))}</strong>,
        },
      ]}
      values={isTicked ? ["read"] : []}
      errors={errors}
    />
  );
}

type Props = { readonly ticks: readonly Tick[]; readonly unitNames: ReadonlyMap<string, string> };

/** Asks about the rows that may be no awards, or may be loaded already. None is ticked for the uploader. */
export function RowsToTick({ ticks, unitNames }: Props) {
  const { language } = usePageContext();
  const messages = oldRegisterMessages[language];
  if (ticks.length === 0) return null;

  const describe = (award: ListedAward) => {
    const unitName = unitNames.get(award.organisationId);
    const nominee = unitName === award.nominee ? award.nominee : `${award.nominee} (${unitName})`;
    return `${messages.place(award)}: ${describeRow({ ...award, nominee }, language)}`;
  };
  const options = ticks.map((tick) => {
    const [first, second] = tick.awards;
    return {
      value: tick.value,
      label: first && !second ? describe(first) : messages.tickAll(tick.awards.length),
      hint: <TickHint tick={tick} describe={describe} />,
    };
  });
  return (
    <CheckboxGroup
      name={tickField}
      label={messages.toTick(ticks.flatMap(({ awards }) => awards).length)}
      hint={messages.toTickHint}
      options={options}
      values={ticks.filter(({ isTicked }) => isTicked).map(({ value }) => value)}
    />
  );
}

type HintProps = { readonly tick: Tick; readonly describe: (award: ListedAward) => string };

function TickHint({ tick: { awards, doubts, mends }, describe }: HintProps) {
  const { language } = usePageContext();
  const messages = oldRegisterMessages[language];
  const shared = [...new Set(doubts.map(({ text }) => text))].join(" · ");
  return (
    <>
      {doubts.length > 0 && <strong>{messages.remark(shared)} </strong>}
      {mends && (
        <>
          {messages.mended(describeRow(mends, language))}{" "}
          <a href={routes.earlierAward(mends.id)}>{messages.mendedNext}</a> {messages.notMended}
        </>
      )}
      {awards.length > 1 &&
        awards.map((award) => (
          <>
            <br />
            {describe(award)}
            {award.remark !== shared && `. ${award.remark}`}
          </>
        ))}
    </>
  );
}
