import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { ResendForm, TypedTexts } from "#functions/platform/components/forms/kept-input.tsx";
import { Contact } from "#functions/platform/components/help-line.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { KeptInput } from "#functions/platform/forms/kept-input.rules.ts";
import { problemMessages } from "#functions/platform/messages/problems.messages.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { LostWorkNotice } from "./lost-work.page.tsx";

/** The kind of failure that an error page reports. */
export type Problem =
  | "invalid-input"
  | "signed-out"
  | "forbidden"
  | "not-found"
  | "role-changed"
  | "stale"
  | "altered"
  | "too-large"
  | "unavailable"
  | "upgrading"
  | "unexpected";

type Props = {
  readonly problem: Problem;

  /** The submission that failed. */
  readonly input?: KeptInput | undefined;

  /** A recent restore, which may have lost what was not found. */
  readonly loss?: LostWork | undefined;
};

/**
 * The error page: what happened, what was saved, what to do next and whom to contact. It shows no record. A submission
 * is shown back, and can be sent again after a failure on our side.
 */
export function ProblemPage({ problem, input, loss }: Props) {
  const { language } = usePageContext();
  const messages = problemMessages[language];
  const { title, kept, next } = messages.problems[problem];
  const isOurFailure = problem === "unavailable" || problem === "upgrading" || problem === "unexpected";

  return (
    <Layout title={title}>
      {loss ? (
        <>
          <PageHead title={title} />
          <LostWorkNotice loss={loss} missing="link" />
          <p>{kept}</p>
        </>
      ) : (
        <PageHead title={title} lead={kept} />
      )}
      <SignedInAs suggestsOtherAccount={!input} />
      <p>{next}</p>
      {input && isOurFailure && <ResendForm kept={input} />}
      <TypedTexts form={input?.fields} />
      <p>
        <Contact national={messages.contact} />
      </p>
      <div class="acts">
        <ButtonLink href={routes.home()} kind="secondary">
          {messages.home}
        </ButtonLink>
      </div>
    </Layout>
  );
}

function SignedInAs({ suggestsOtherAccount }: { readonly suggestsOtherAccount: boolean }) {
  const { language, viewer } = usePageContext();
  if (!viewer) return null;
  const { signedInAs, otherAccount } = problemMessages[language];
  return (
    <form class="card" method="post" action={routes.signOut()}>
      <CsrfField />
      <p>
        {signedInAs} <strong>{viewer.person.name}</strong> ({viewer.person.email}).
      </p>
      {suggestsOtherAccount && <p>{otherAccount}</p>}
      <Button kind="secondary">{uiMessages[language].signOut}</Button>
    </form>
  );
}
