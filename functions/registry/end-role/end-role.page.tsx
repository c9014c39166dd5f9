import type { Seat } from "../../../schemas/registry.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { votes } from "../../../schemas/rules/voting-seats.rules.ts";
import { registryWords } from "../show/registry.messages.ts";
import type { EndForm, lackingAfter } from "./end-role.rules.ts";
import { endRoleWords } from "./end-role.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly seat: Seat;
  readonly organisation: string;
  readonly holders: readonly { readonly id: string; readonly name: string }[];
  readonly form: EndForm;
  /** What the body lacks afterwards. */
  readonly lacking: ReturnType<typeof lackingAfter>;
  /** Where it takes a second person: who may agree. */
  readonly voices?: readonly string[] | undefined;
  /** Names this showing of the form. */
  readonly shown: string;
  /** Where the reader comes from. */
  readonly back: string;
  readonly mayHandOver: boolean;
  readonly errors?: readonly (keyof EndForm)[];
};

/** Ends a role of somebody whom nobody follows, with a warning of what will be missing. */
export const EndRolePage = (props: Props) => {
  const { frame, seat, organisation, holders, errors = [], lacking, voices } = props;
  const { language } = frame;
  const words = endRoleWords[language];
  const mistakes = errors.map((field) => ({ field, message: words.errors[field] }));
  const stopped =
    (holders.length === 0 && ("nobody" as const)) ||
    (lacking === "administrator" && ("last" as const)) ||
    (voices?.length === 0 && ("alone" as const));
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead
        title={words.title}
        over={`${registryWords[language].roleNames[seat.role]}, ${organisation}`}
        lead={words.lead}
      />
      {props.mayHandOver && (
        <p>
          <a href={`/registry/roles/${seat.organisationId}/${seat.role}`}>{words.handOver}</a>
        </p>
      )}
      {stopped ? (
        <Notice kind="info" title={words[stopped]}>
          <p>{words[`${stopped}Next`]}</p>
          <p>
            <a href={props.back}>{words.back}</a>
          </p>
        </Notice>
      ) : (
        <>
          {lacking && (
            <Notice kind="warning" title={words.lackingTitle}>
              <p>{words.lacking[lacking]}</p>
            </Notice>
          )}
          <EndRoleForm {...props} mistakes={mistakes} />
        </>
      )}
    </Layout>
  );
};

type FormProps = Props & {
  readonly mistakes: readonly { readonly field: string; readonly message: string }[];
};

const EndRoleForm = ({ frame, seat, holders, form, voices, shown, back, mistakes }: FormProps) => {
  const { language } = frame;
  const words = endRoleWords[language];
  const shared = { language, errors: mistakes };
  const only = holders.length === 1 ? holders[0]?.id : undefined;
  return (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={voices ? words.propose : words.act}
      kind="danger"
      values={{ shown }}
      back={{ href: back, label: words.back }}
    >
      <RadioGroup
        {...shared}
        name="from"
        label={words.from}
        value={form.from === "" ? only : form.from}
        options={holders.map(({ id, name }) => ({ value: id, label: name }))}
      />
      <TextField
        {...shared}
        name="until"
        label={words.until}
        hint={words.untilHint}
        type="date"
        width="medium"
        value={form.until}
      />
      <TextField
        {...shared}
        name="reason"
        label={words.reason}
        hint={words.reasonHint}
        value={form.reason}
        maxlength={500}
      />
      <p>{voices ? words.proposed(voices.join("; ")) : words.then}</p>
      {votes(seat.role) && <p>{words.voting}</p>}
    </ConfirmStep>
  );
};
