import type { Awardee, Decision } from "../../../schemas/decision.ts";
import { Button } from "../../platform/components/button.tsx";
import { CsrfField, ErrorSummary } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { meritErrors, MeritField } from "../../nominations/merit.page.tsx";
import { editMeritMessages } from "./edit-merit.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly awardee: Awardee;
  readonly merit: string;
  /** `closed`: signed or cancelled. `changed`: another user saved a line after the form was loaded. */
  readonly problem: "closed" | "changed" | undefined;
};

/** Renders the desk's form for one awardee's merit line. */
export const EditMeritPage = ({ pageContext, decision, awardee, merit, problem }: Props) => {
  const { language } = pageContext;
  const messages = editMeritMessages[language];
  const { nominationId, nominee, merit: stored = "" } = awardee;
  const errors = meritErrors(merit, language);
  const decisionPath = `/decisions/${decision.id}`;
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <ErrorSummary language={language} errors={errors} />
      {problem !== undefined && (
        <Notice kind="warning" title={messages.problems[problem]}>
          <p>{stored === "" ? messages.storedNone : messages.stored(stored)}</p>
        </Notice>
      )}
      <PageHead title={messages.title} caption={nominee.name} lead={messages.lead} />
      <form method="post" action={`${decisionPath}/amend/merit?nomination=${nominationId}`}>
        <CsrfField pageContext={pageContext} />
        <input type="hidden" name="seen" value={stored} />
        <MeritField language={language} kind={nominee.kind} value={merit} errors={errors} />
        <div class="acts">
          {problem !== "closed" && <Button>{messages.save}</Button>}
          <a href={decisionPath}>{messages.back}</a>
        </div>
      </form>
    </Layout>
  );
};
