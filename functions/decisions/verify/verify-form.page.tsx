import { Button, ButtonLink } from "../../platform/components/button.tsx";
import {
  described,
  ErrorSummary,
  Field,
  type FieldError,
  TextField,
} from "../../platform/components/field.tsx";
import { HelpLine } from "../../platform/components/help-line.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import { verifyWords } from "./verify.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly typed: { readonly number: string; readonly year: string };
  readonly errors: readonly FieldError[];
  /** A file was compared and is no decision's; or none was, and yet the address speaks of one. */
  readonly compared: "unknown" | "linked" | undefined;
};

/** Asks for number and year of a decision, and keeps what was typed when it could not be read. */
export const VerifyFormPage = ({ frame, typed, errors, compared }: Props) => {
  const { language } = frame;
  const words = verifyWords[language];
  return (
    <Layout frame={frame} title={words.formTitle} {...scriptFor(compared)}>
      <ErrorSummary language={language} errors={errors} />
      {compared && (
        <Notice
          kind={compared === "linked" ? "warning" : "problem"}
          title={words.compared[compared].title}
        >
          <p>{words.compared[compared].next}</p>
        </Notice>
      )}
      <PageHead title={words.formTitle} lead={words.formLead} />
      <form method="get" action="/verify">
        <TextField
          language={language}
          errors={errors}
          name="number"
          label={words.number}
          hint={words.numberHint}
          value={typed.number}
          width="medium"
        />
        <TextField
          language={language}
          errors={errors}
          name="year"
          label={words.year}
          hint={words.yearHint}
          value={typed.year}
          width="short"
          inputmode="numeric"
          maxlength={4}
        />
        <Button>{words.act}</Button>
      </form>
      <CompareForm frame={frame} action="/verify" />
    </Layout>
  );
};

type UnknownDecisionPageProps = {
  readonly frame: Frame;
  readonly number: number;
  readonly year: number;
};

/** For whoever looks up a decision that was never issued: what to check, and what it may mean. */
export const UnknownDecisionPage = ({ frame, number, year }: UnknownDecisionPageProps) => {
  const words = verifyWords[frame.language];
  const title = words.notFound(decisionNumber(number));
  return (
    <Layout frame={frame} title={title}>
      <PageHead title={title} lead={words.notFoundLead(year)} />
      <h2>{words.checkTitle}</h2>
      <ul>
        {words.checks.map((check) => (
          <li>{check}</li>
        ))}
      </ul>
      <p>
        {words.doubt} <HelpLine language={frame.language} line={frame.helpLine} />
      </p>
      <div class="acts">
        <ButtonLink href="/verify">{words.again}</ButtonLink>
      </div>
    </Layout>
  );
};

type FileProblemPageProps = {
  readonly frame: Frame;
  /** Where the file was sent to, and may be sent again. */
  readonly there: string;
  readonly message: string;
};

/** No file came, or one that is too large to have been issued; another may be sent. */
export const FileProblemPage = ({ frame, there, message }: FileProblemPageProps) => {
  const { language } = frame;
  const words = verifyWords[language];
  const errors = [{ field: "file", message }];
  return (
    <Layout frame={frame} title={words.compareAct} script="compare">
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.compareAct} />
      <CompareForm frame={frame} action={there} errors={errors} />
      <p>
        <a href="/verify">{words.again}</a>
      </p>
    </Layout>
  );
};

type CompareFormProps = {
  readonly frame: Frame;
  /** Where the answer is shown. */
  readonly action: string;
  /** Bytes of the issued file, where one is looked at. */
  readonly size?: number | undefined;
  readonly errors?: readonly FieldError[];
};

/** Takes a visitor's file and tells what it is; its page loads the script `compare`. */
export const CompareForm = ({
  frame: { language },
  action,
  size,
  errors = [],
}: CompareFormProps) => {
  const words = verifyWords[language];
  const field = { language, errors, name: "file", label: words.compareFile };
  return (
    <section aria-labelledby="compare">
      <h2 id="compare">{words.compareTitle}</h2>
      <p>{words.compareLead}</p>
      <form
        method="post"
        enctype="multipart/form-data"
        action={action}
        data-compare
        data-size={size}
        data-comparing={words.comparing}
        data-failed={words.compareFailed}
      >
        <Field {...field}>
          <input
            type="file"
            id={field.name}
            name={field.name}
            accept=".pdf,application/pdf"
            {...described(field)}
          />
        </Field>
        <Button kind="secondary">{words.compareAct}</Button>
      </form>
    </section>
  );
};

/**
 * The script of its page. A browser that chose a file and was told of somebody else's address does
 * not say where it comes from: there the form itself sends the file.
 */
export const scriptFor = (outcome: string | undefined): { readonly script?: "compare" } =>
  outcome === "linked" ? {} : { script: "compare" };
