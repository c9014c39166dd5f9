import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, TextArea, TextField } from "../../platform/components/field.tsx";
import { HelpLine } from "../../platform/components/help-line.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { proofWords } from "../../auth/proof.messages.ts";
import type { TypedObjection } from "./object.rules.ts";
import { objectWords } from "./object.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly unit: string;
  readonly typed: TypedObjection;
  readonly errors?: readonly (keyof TypedObjection | "busy" | "notSent" | "tooOften")[];
};

/** Says who is nominated for what, and asks what is wrong, and who says so. */
export const ObjectPage = ({ frame, nomination, unit, typed, errors = [] }: Props) => {
  const { language } = frame;
  const words = objectWords[language];
  const said = { ...proofWords[language].errors, ...words.errors };
  const mistakes = errors.map((error) => ({
    field: error === "busy" || error === "notSent" || error === "tooOften" ? "email" : error,
    message: said[error],
  }));
  const field = (name: keyof TypedObjection) => ({
    language,
    name,
    label: words[name],
    value: typed[name],
    errors: mistakes,
  });
  const { nominee, award, published, updatedAt } = nomination;
  const until = longDate(dayOf(published?.until ?? updatedAt), language);
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} lead={words.lead(until)} />
      <SummaryList
        rows={[
          { label: words.nominee, value: nominee.name },
          ...(nominee.name === unit ? [] : [{ label: words.unit, value: unit }]),
          { label: words.award, value: awardOf(award).name[language] },
        ]}
      />
      <form method="post" action={pathOf(frame)}>
        <TextArea {...field("what")} hint={words.whatHint} />
        <TextArea {...field("evidence")} hint={words.evidenceHint} rows={3} optional />
        <TextField {...field("name")} autocomplete="name" maxlength={120} />
        <TextField {...field("email")} hint={words.emailHint} type="email" autocomplete="email" />
        <p>{words.seen}</p>
        <div class="acts">
          <Button>{words.act}</Button>
          <a href="/nominees">{words.back}</a>
        </div>
      </form>
    </Layout>
  );
};

type SaidProps = { readonly frame: Frame; readonly said: "over" | "sent" | "stood" };

/** What became of an objection, or why there can be none. */
export const ObjectedPage = ({ frame, said }: SaidProps) => {
  const { language, helpLine } = frame;
  const words = objectWords[language];
  return (
    <Layout frame={frame} title={words[`${said}Title`]}>
      <PageHead title={words[`${said}Title`]} lead={words[said]} />
      {said === "stood" && (
        <p>
          <HelpLine language={language} line={helpLine} />
        </p>
      )}
      <p>
        <a href="/nominees">{words.back}</a>
      </p>
    </Layout>
  );
};
