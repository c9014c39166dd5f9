import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { CheckboxGroup, RadioGroup } from "#functions/platform/components/forms/choices.tsx";
import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import type { ListMessages } from "./by-list.messages.ts";
import type { RemarkChoice } from "./list-choices.rules.ts";

type Shared = { readonly messages: ListMessages["remarks"]; readonly errors: readonly FieldError[] };
type ChoicesProps = Shared & { readonly choices: readonly RemarkChoice[] };
type ChoiceProps = Shared & { readonly choice: RemarkChoice };

/** Asks about the sheet's remarks. None is answered for her, and none is `required`: she may send another file. */
export function RemarkChoices({ choices, messages, errors }: ChoicesProps) {
  if (choices.length === 0) return null;

  return (
    <>
      <h2>{messages.title}</h2>
      <p>{messages.hint}</p>
      {choices.map((choice) => {
        if (choice.lines.length > 1) return <SharedChoice choice={choice} messages={messages} errors={errors} />;
        if (choice.lines[0].line === "") return <FootnoteTick choice={choice} messages={messages} errors={errors} />;
        return <LineChoice choice={choice} messages={messages} errors={errors} />;
      })}
    </>
  );
}

function LineChoice({ choice: { field, keep, drop, lines }, messages, errors }: ChoiceProps) {
  const [{ line, remark }] = lines;
  const options = [
    { value: keep, label: messages.keep },
    { value: drop, label: messages.drop },
  ];
  return (
    <RadioGroup name={field} label={line} hint={messages.quote(remark)} options={options} inline errors={errors} />
  );
}

function SharedChoice({ choice: { field, keep, drop, lines }, messages, errors }: ChoiceProps) {
  const options = [
    { value: keep, label: messages.keepAll(lines.length) },
    { value: drop, label: messages.dropAll(lines.length) },
  ];
  const items = lines.map(({ line, remark }) => (
    <>
      {line}
      <div class="hint">{messages.quote(remark)}</div>
    </>
  ));

  return (
    <RadioGroup
      name={field}
      label={messages.shared(lines.length)}
      hint={messages.sharedHint}
      subjects={<BulletList items={items} />}
      options={options}
      inline
      errors={errors}
    />
  );
}

function FootnoteTick({ choice: { field, keep, lines }, messages, errors }: ChoiceProps) {
  return (
    <CheckboxGroup
      name={field}
      label={messages.general}
      hint={messages.quote(lines[0].remark)}
      options={[{ value: keep, label: messages.footnote }]}
      values={[]}
      errors={errors}
    />
  );
}
