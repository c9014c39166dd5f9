import type { Awardee, Decision } from "../../../schemas/decision.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { PageContext } from "../../platform/pure/page-context.ts";
import { Form, FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import type { meritForm } from "./edit-merit.rules.ts";
import { editMeritMessages } from "./edit-merit.messages.ts";

type Props = {
  readonly pageContext: PageContext;
  readonly decision: Decision;
  readonly awardee: Awardee;
  readonly form: StateOf<typeof meritForm>;
};

/** Renders the desk's form for one awardee's merit line. */
export const EditMeritPage = ({ pageContext, decision, awardee, form }: Props) => {
  const { language } = pageContext;
  const messages = editMeritMessages[language];
  const { nominationId, nominee, merit: stored = "" } = awardee;
  const isOpen = decision.state === "waiting";
  const decisionPath = routes.decision(decision.id);
  return (
    <Layout pageContext={pageContext} title={messages.title}>
      <FormProblems form={form} />
      {!isOpen && (
        <Notice kind="warning" title={messages.closed}>
          <p>{stored === "" ? messages.storedNone : messages.stored(stored)}</p>
        </Notice>
      )}
      <PageHead title={messages.title} caption={nominee.name} lead={messages.lead} />
      <Form form={form} action={`${decisionPath}/amend/merit?nomination=${nominationId}`}>
        <input type="hidden" name="seen" value={stored} />
        <FormFields form={form} />
        <div class="acts">
          {isOpen && <Button>{messages.save}</Button>}
          <a href={decisionPath}>{messages.back}</a>
        </div>
      </Form>
    </Layout>
  );
};
