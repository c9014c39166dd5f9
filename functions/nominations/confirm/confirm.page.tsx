import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { AcceptedFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { FactName } from "../../../schemas/assisted-writing.ts";
import { Button } from "../../platform/components/button.tsx";
import { RadioGroup } from "../../platform/components/choices.tsx";
import {
  ErrorSummary,
  type FieldError,
  CsrfField,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import type { ConfirmableFact } from "./writing.rules.ts";
import { writingMessages } from "./writing.messages.ts";
import type { FactAnswer } from "./confirm.rules.ts";
import { confirmMessages } from "./confirm.messages.ts";
import { DossierFileList } from "../dossier-parts.page.tsx";

type Props = {
  readonly pageContext: PageContext;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly writer: string;
  readonly facts: readonly ConfirmableFact[];
  readonly files: readonly AcceptedFile[];
  /** Base URL of the dossier's files. */
  readonly filesUrl: string;
  readonly answers?: readonly FactAnswer[];
  readonly errors?: readonly FactName[];
  /** The notice or error to show at the top. */
  readonly notice?: "all" | "told" | "part" | "changed" | "sealed" | "choose" | undefined;
};

/**
 * Renders each fact of a dossier written on a cooperative's behalf, for its officer to confirm or
 * dispute.
 */
export const ConfirmFactsPage = (props: Props) => {
  const { pageContext, nomination, unit, writer, facts, errors = [], notice } = props;
  const { language } = pageContext;
  const messages = confirmMessages[language];
  const fieldErrors = [
    ...errors.map((name) => ({ field: `${name}-wrong`, message: messages.errors.wrong })),
    ...(notice === "choose" ? [{ field: "nominee", message: messages.errors.choose }] : []),
  ];
  const canAnswer = notice !== "sealed" && facts.some(({ state }) => state !== "confirmed");
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={fieldErrors} />
      <StatusNotice {...props} />
      <PageHead
        title={messages.title}
        caption={`${nomination.nominee.name} · ${getAward(nomination.award).name[language]}`}
        {...(canAnswer && { lead: messages.lead(writer, unit) })}
      />
      <form method="post" action={pagePathname(pageContext)}>
        <CsrfField pageContext={pageContext} />
        {facts.map((fact) => (
          <section aria-labelledby={`about-${fact.name}`}>
            <h2 id={`about-${fact.name}`}>{writingMessages[language].facts[fact.name]}</h2>
            <FactValue {...props} name={fact.name} />
            {notice !== "sealed" && <FactChoice {...props} fact={fact} fieldErrors={fieldErrors} />}
          </section>
        ))}
        {canAnswer && <Button>{messages.send}</Button>}
      </form>
    </Layout>
  );
};

const StatusNotice = ({ pageContext: { language }, notice, writer }: Props) => {
  const messages = confirmMessages[language];
  switch (notice) {
    case undefined:
    case "choose":
      return null;
    case "all":
    case "told":
      return (
        <Notice kind="done" title={messages[`${notice}Title`]}>
          <p>{messages[notice](writer)}</p>
        </Notice>
      );
    case "part":
    case "sealed":
    case "changed":
      return (
        <Notice kind={notice === "changed" ? "warning" : "info"} title={messages[`${notice}Title`]}>
          <p>{messages[notice]}</p>
        </Notice>
      );
  }
};

const FactValue = ({
  pageContext,
  nomination,
  files,
  filesUrl,
  name,
}: Props & { readonly name: FactName }) => {
  const { language } = pageContext;
  const { nominee, award } = nomination;
  const messages = confirmMessages[language];
  if (name === "papers") {
    return files.length === 0 ? (
      <p>{messages.none}</p>
    ) : (
      <DossierFileList language={language} files={files} at={filesUrl} />
    );
  }
  if (name === "nominee") {
    const who = [nominee.name, nominee.position].filter(Boolean).join(", ");
    return (
      <p>
        {who} – {getAward(award).name[language]}
      </p>
    );
  }
  const text = nomination[name];
  return <p class="as-typed">{text === "" ? messages.none : text}</p>;
};

type FactChoiceProps = Props & {
  readonly fact: ConfirmableFact;
  readonly fieldErrors: readonly FieldError[];
};

const FactChoice = ({
  pageContext: { language },
  fact,
  answers = [],
  fieldErrors,
}: FactChoiceProps) => {
  const messages = confirmMessages[language];
  const { name, state, digest, wrong } = fact;
  if (state === "confirmed") return <StateTag shape="tick" text={messages.confirmed} />;
  const formInput = answers.find((answer) => answer.name === name);
  return (
    <>
      {state === "wrong" && <StateTag shape="back" text={messages.said(wrong ?? "")} />}
      <input type="hidden" name={`${name}-seen`} value={digest} />
      <RadioGroup
        language={language}
        name={name}
        label={messages.choose(writingMessages[language].facts[name])}
        value={formInput?.choice}
        errors={fieldErrors}
        options={[
          { value: "right", label: messages.right },
          {
            value: "wrong",
            label: messages.wrong,
            more: (
              <TextField
                language={language}
                name={`${name}-wrong`}
                label={messages.what}
                hint={messages.whatHint}
                value={formInput?.wrong}
                errors={fieldErrors}
                maxlength={300}
              />
            ),
          },
        ]}
      />
    </>
  );
};
