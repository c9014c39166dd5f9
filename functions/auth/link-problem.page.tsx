import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { TypedTexts } from "#functions/platform/components/forms/kept-input.tsx";
import { Contact, HelpLine } from "#functions/platform/components/help-line.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { routes } from "#schemas/routes/routes.ts";
import { linkProblemMessages } from "./link-problem.messages.ts";

type Props = {
  readonly why: keyof (typeof linkProblemMessages)["vi"]["reasons"];
  /** Whom to contact. If undefined, the page names the appraisal desk's department. */
  readonly contact: { readonly name: string; readonly organisation: string } | undefined;
  readonly postedForm?: URLSearchParams | undefined;
  /** Says what has just been sent in vain, in place of the words for any form. */
  readonly refusal?: string | undefined;
};

/** The task may still be open, and the newer email may be lost. */
const replaceableReasons: readonly Props["why"][] = ["expired", "resent", "new-version", "merged"];

/** Explains why an emailed link no longer works, that recorded data is unchanged, and whom to contact. */
export function LinkProblemPage({ why, contact, postedForm, refusal: ownRefusal }: Props) {
  const { language, helpLine } = usePageContext();
  const messages = linkProblemMessages[language];
  const { title, next } = messages.reasons[why];
  const refusal = ownRefusal ?? (postedForm && formMessages[language].tooLateTitle);
  return (
    <Layout title={refusal ?? title}>
      {refusal !== undefined && <Notice kind="problem" title={refusal} />}
      <PageHead title={title} lead={next} />
      {replaceableReasons.includes(why) && (
        <p>
          <ButtonLink href={routes.signIn()}>{messages.findTasks}</ButtonLink>
        </p>
      )}
      <p>{messages.unchanged}</p>
      <p>
        {contact ? (
          <>
            {messages.contact(contact.name, contact.organisation)} <HelpLine line={helpLine} />
          </>
        ) : (
          <Contact national={messages.contactDesk} />
        )}
      </p>
      <TypedTexts form={postedForm} />
    </Layout>
  );
}
