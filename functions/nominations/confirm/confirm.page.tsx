import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { AcceptedFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { FactName } from "../../../schemas/writing.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  HiddenNonce,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { Fact } from "./writing.rules.ts";
import { writingWords } from "./writing.messages.ts";
import type { FactAnswer } from "./confirm.rules.ts";
import { confirmWords } from "./confirm.messages.ts";
import { DossierFiles } from "../dossier-parts.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly writer: string;
  readonly facts: readonly Fact[];
  readonly files: readonly AcceptedFile[];
  /** Below which the files open. */
  readonly filesAt: string;
  readonly answers?: readonly FactAnswer[];
  readonly errors?: readonly FactName[];
  /** What to say first. */
  readonly said?: "all" | "told" | "part" | "changed" | "sealed" | "choose" | undefined;
};

/** Every fact of a dossier that somebody else wrote, each to be confirmed or corrected in a word. */
export const ConfirmPage = (props: Props) => {
  const { frame, nomination, unit, writer, facts, errors = [], said } = props;
  const { language } = frame;
  const words = confirmWords[language];
  const mistakes = [
    ...errors.map((name) => ({ field: `${name}-wrong`, message: words.errors.wrong })),
    ...(said === "choose" ? [{ field: "nominee", message: words.errors.choose }] : []),
  ];
  const open = said !== "sealed" && facts.some(({ state }) => state !== "confirmed");
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <Said {...props} />
      <PageHead
        title={words.title}
        over={`${nomination.nominee.name} · ${awardOf(nomination.award).name[language]}`}
        {...(open && { lead: words.lead(writer, unit) })}
      />
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        {facts.map((fact) => (
          <section aria-labelledby={`about-${fact.name}`}>
            <h2 id={`about-${fact.name}`}>{writingWords[language].facts[fact.name]}</h2>
            <Value {...props} name={fact.name} />
            {said !== "sealed" && <Answer {...props} fact={fact} mistakes={mistakes} />}
          </section>
        ))}
        {open && <Button>{words.send}</Button>}
      </form>
    </Layout>
  );
};

const Said = ({ frame: { language }, said, writer }: Props) => {
  const words = confirmWords[language];
  switch (said) {
    case undefined:
    case "choose":
      return null;
    case "all":
    case "told":
      return (
        <Notice kind="done" title={words[`${said}Title`]}>
          <p>{words[said](writer)}</p>
        </Notice>
      );
    case "part":
    case "sealed":
    case "changed":
      return (
        <Notice kind={said === "changed" ? "warning" : "info"} title={words[`${said}Title`]}>
          <p>{words[said]}</p>
        </Notice>
      );
  }
};

const Value = ({
  frame,
  nomination,
  files,
  filesAt,
  name,
}: Props & { readonly name: FactName }) => {
  const { language } = frame;
  const { nominee, award } = nomination;
  const words = confirmWords[language];
  if (name === "papers") {
    return files.length === 0 ? (
      <p>{words.none}</p>
    ) : (
      <DossierFiles language={language} files={files} at={filesAt} />
    );
  }
  if (name === "nominee") {
    const who = [nominee.name, nominee.position].filter(Boolean).join(", ");
    return (
      <p>
        {who} – {awardOf(award).name[language]}
      </p>
    );
  }
  const text = nomination[name];
  return <p class="as-typed">{text === "" ? words.none : text}</p>;
};

type AnswerProps = Props & { readonly fact: Fact; readonly mistakes: readonly FieldError[] };

const Answer = ({ frame: { language }, fact, answers = [], mistakes }: AnswerProps) => {
  const words = confirmWords[language];
  const { name, state, digest, wrong } = fact;
  if (state === "confirmed") return <StateTag shape="tick" text={words.confirmed} />;
  const typed = answers.find((answer) => answer.name === name);
  return (
    <>
      {state === "wrong" && <StateTag shape="back" text={words.said(wrong ?? "")} />}
      <input type="hidden" name={`${name}-seen`} value={digest} />
      <RadioGroup
        language={language}
        name={name}
        label={words.choose(writingWords[language].facts[name])}
        value={typed?.given}
        errors={mistakes}
        options={[
          { value: "right", label: words.right },
          {
            value: "wrong",
            label: words.wrong,
            more: (
              <TextField
                language={language}
                name={`${name}-wrong`}
                label={words.what}
                hint={words.whatHint}
                value={typed?.wrong}
                errors={mistakes}
                maxlength={300}
              />
            ),
          },
        ]}
      />
    </>
  );
};
