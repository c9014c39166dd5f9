import { Button } from "../../platform/components/button.tsx";
import { ErrorSummary, SelectField, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { proofWords } from "../../auth/proof.messages.ts";
import type { JoinForm } from "./join.rules.ts";
import { joinWords } from "./join.messages.ts";

type Error = keyof (typeof joinWords)["vi"]["errors"] | "notSent" | "tooOften";

type Props = {
  readonly frame: Frame;
  readonly provinces: readonly string[];
  readonly typed: JoinForm;
  readonly errors?: readonly Error[];
};

const placeOf = (error: Error) =>
  error === "tooOften" || error === "notSent" ? "email" : error === "busy" ? "province" : error;

/** Asks who the cooperative is, and who asks. */
export const JoinPage = ({ frame, provinces, typed, errors = [] }: Props) => {
  const { language } = frame;
  const words = joinWords[language];
  const said = { ...proofWords[language].errors, ...words.errors };
  const mistakes = errors.map((error) => ({ field: placeOf(error), message: said[error] }));
  const field = (name: keyof JoinForm) => ({
    language,
    name,
    label: words[name],
    value: typed[name],
    errors: mistakes,
  });
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={mistakes} />
      <PageHead title={words.title} lead={words.lead} />
      <form method="post" action="/join">
        <h2>{words.aboutUnit}</h2>
        <TextField {...field("unit")} hint={words.unitHint} maxlength={200} />
        <TextField
          {...field("registrationNumber")}
          hint={words.registrationNumberHint}
          maxlength={30}
          width="medium"
          optional
        />
        <SelectField
          {...field("province")}
          options={[
            { value: "", label: words.choose },
            ...provinces.map((one) => ({ value: one, label: one })),
          ]}
        />
        <TextField {...field("place")} hint={words.placeHint} maxlength={200} optional />
        <h2>{words.aboutYou}</h2>
        <TextField {...field("name")} autocomplete="name" maxlength={120} />
        <TextField {...field("position")} hint={words.positionHint} maxlength={120} />
        <TextField {...field("email")} hint={words.emailHint} type="email" autocomplete="email" />
        <TextField
          {...field("phone")}
          hint={words.phoneHint}
          type="tel"
          autocomplete="tel"
          width="medium"
          optional
        />
        <Button>{words.next}</Button>
      </form>
    </Layout>
  );
};
