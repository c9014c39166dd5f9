import { decisionForms } from "../../../schemas/catalogue/signing-forms.ts";
import type { Seat } from "../../../schemas/registry.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { seatWords } from "../../votes/seats.messages.ts";
import { registryWords } from "../show/registry.messages.ts";
import type { Unfit } from "../unfit.rules.ts";
import { unfitWords } from "../unfit.messages.ts";
import { type HandOverError, longestSeatReason, signs } from "./hand-over.rules.ts";
import { votes } from "../../../schemas/rules/voting-seats.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly seat: Seat;
  readonly organisation: string;
  /** Who holds the role now. */
  readonly holders: readonly { readonly id: string; readonly name: string }[];
  readonly typed?: Readonly<Record<HandOverError["field"], string>>;
  /** For a role that decides: who may agree to the change. */
  readonly voices?: readonly string[];
  /** Names this showing of the form. */
  readonly shown?: string;
  readonly errors?: readonly HandOverError[];
  readonly unfit?: Unfit;
};

/** Passes a role from whoever holds it to the next person, from today on. */
export const HandOverPage = (props: Props) => {
  const { frame, seat, organisation, holders, errors = [], unfit } = props;
  const all = registryWords[frame.language];
  const words = all.handOver;
  const shown = [
    ...errors.map(({ field, problem }) => ({ field, message: words.errors[problem] })),
    ...(unfit
      ? [{ field: "email", message: unfitWords[frame.language][unfit.why](unfit.name) }]
      : []),
  ];
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={frame.language} errors={shown} />
      <PageHead title={words.title} lead={words.lead(all.roleNames[seat.role], organisation)} />
      {holders.length > 0 && (
        <p>
          <a href={`/registry/roles/${seat.organisationId}/${seat.role}/end`}>{words.nobodyNow}</a>
        </p>
      )}
      {holders.length === 0 ? (
        <Stopped title={words.nobody} next={words.nobodyNext} back={words.back} />
      ) : props.voices?.length === 0 ? (
        <Stopped title={words.alone} next={words.aloneNext} back={words.back} />
      ) : (
        <HandOverForm {...props} mistakes={shown} />
      )}
    </Layout>
  );
};

type StoppedProps = { readonly title: string; readonly next: string; readonly back: string };

/** Why there is no form, and who can help. */
const Stopped = ({ title, next, back }: StoppedProps) => (
  <Notice kind="info" title={title}>
    <p>{next}</p>
    <p>
      <a href="/registry">{back}</a>
    </p>
  </Notice>
);

type FormProps = Props & {
  readonly mistakes: readonly { readonly field: string; readonly message: string }[];
};

const HandOverForm = ({ frame, seat, holders, typed, voices, shown, mistakes }: FormProps) => {
  const { language } = frame;
  const { handOver: words, signing } = registryWords[language];
  const only = holders.length === 1 ? holders[0]?.id : undefined;
  return (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={voices ? words.propose : words.act}
      {...(shown !== undefined && { values: { shown } })}
      back={{ href: "/registry", label: words.back }}
    >
      <RadioGroup
        language={language}
        name="from"
        label={words.from}
        value={typed?.from ?? only}
        errors={mistakes}
        options={holders.map(({ id, name }) => ({ value: id, label: name }))}
      />
      <TextField
        language={language}
        name="name"
        label={words.name}
        hint={words.nameHint}
        value={typed?.name}
        errors={mistakes}
        maxlength={120}
        autocomplete="off"
      />
      <TextField
        language={language}
        name="email"
        label={words.email}
        hint={words.emailHint}
        type="email"
        value={typed?.email}
        errors={mistakes}
        autocomplete="off"
      />
      {signs(seat.role) && (
        <RadioGroup
          language={language}
          name="signsAs"
          label={words.signsAs}
          value={typed?.signsAs}
          errors={mistakes}
          options={decisionForms.map((form) => ({ value: form, ...signing[form] }))}
        />
      )}
      {voices && (
        <TextField
          language={language}
          name="reason"
          label={words.reason}
          hint={words.reasonHint}
          value={typed?.reason}
          errors={mistakes}
          maxlength={longestSeatReason}
        />
      )}
      <p>{voices ? words.thenProposed(voices.join("; ")) : words.then}</p>
      {votes(seat.role) && <p>{seatWords[language].handOver.before}</p>}
    </ConfirmStep>
  );
};
