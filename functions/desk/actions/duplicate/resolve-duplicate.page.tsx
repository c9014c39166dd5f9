import { concernMessages } from "#functions/nominations/concerns/concerns.messages.ts";
import { dossierMessages } from "#functions/nominations/dossier/dossier.messages.ts";
import type { Rival } from "#functions/nominations/eligibility/duplicates.rules.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { UnsavedInput, UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import { defineForm, type StateOf } from "#functions/platform/forms/form.rules.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { duplicateMessages } from "./duplicate.messages.ts";

export function duplicateForm(language: Language, { kind }: Nominee, rival: Rival | undefined) {
  const messages = duplicateMessages[language];
  // A registry file's row cannot be withdrawn, so even a collective can be told apart from an award on record.
  const isDossier = rival !== undefined && "dossier" in rival;
  const label = isDossier ? messages.anotherPerson : messages.anotherAward;
  return defineForm(language, {
    act: field.choice({
      label: messages.act,
      options: [
        { value: "close", label: messages.close },
        ...(kind === "individual" || !isDossier ? [{ value: "another-person", label }] : []),
      ],
    }),
    reason: field.prose({ label: messages.reason, hint: messages.reasonHint, minChars: 5, maxChars: 500, rows: 3 }),
  });
}

type Props = {
  readonly nomination: Nomination;
  readonly rival: Rival | undefined;
  readonly needsSecondPerson: boolean;
  readonly form: StateOf<typeof duplicateForm>;
};

export function ResolveDuplicatePage({ nomination, rival, needsSecondPerson, form }: Props) {
  const { language } = usePageContext();
  const messages = duplicateMessages[language];
  const caption = `${labelNominee(nomination.nominee)} · ${shortAwardName(nomination.award)[language]}`;
  const back = { href: routes.nomination(nomination.id), label: dossierMessages[language].back };
  if (!rival)
    return (
      <Layout title={messages.title}>
        <PageHead title={messages.title} caption={caption} lead={messages.none} />
        <UnsavedInput form={form} />
        <ButtonLink href={back.href}>{back.label}</ButtonLink>
      </Layout>
    );
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={caption} />
      {"dossier" in rival ? (
        <p>
          {messages.dossier}{" "}
          <a href={routes.nomination(rival.id)}>
            {rival.dossier.reference} {labelNominee(rival.dossier.nominee)}
          </a>
        </p>
      ) : (
        <p>
          {rival.name === undefined
            ? messages.recorded(rival.year)
            : concernMessages[language].lookAlikeIn(rival.name, rival.year)}
        </p>
      )}
      <ConfirmStep
        action={routes.deskNominationDuplicate(nomination.id)}
        submitLabel={messages.send}
        values={{ rival: rival.id }}
        back={back}
      >
        <FormFields form={form} />
        {needsSecondPerson && <p>{messages.secondPerson}</p>}
      </ConfirmStep>
    </Layout>
  );
}

type StandingProps = Pick<Props, "form"> & {
  readonly id: string;
  /** The finding or the withdrawal that was recorded first. */
  readonly standing: NominationEvent;
  readonly author: string | undefined;
};

export function StandingFindingPage({ id, standing: { kind, at, facts }, author, form }: StandingProps) {
  const { language } = usePageContext();
  const { standing } = duplicateMessages[language];
  const sentences = [
    standing[kind === "withdrawn" ? "closed" : "toldApart"](author ?? standing.somebody, formatDateTime(at, language)),
    facts.reason !== undefined && `“${facts.reason}”`,
    standing.unsaved,
  ];
  const back = { href: routes.nomination(id), label: dossierMessages[language].back };
  return <UnsavedInputPage form={form} lead={sentences.filter(Boolean).join(" ")} back={back} />;
}
