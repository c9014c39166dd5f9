import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoringScale } from "#schemas/nominations/scale.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { listReasonsAbout } from "../dossier/return.rules.ts";
import { ConfirmedTextNotice, ReturnReasonsNotice } from "../dossier/view/dossier-parts.page.tsx";
import { CriterionFields } from "../dossier/view/scores.page.tsx";
import { WaitingAttemptWarning } from "../submit/timely-attempt.page.tsx";
import { getScaleMessages, scoreMessages } from "./scores.messages.ts";
import { listDroppedInput } from "./self-score-form.rules.ts";

type Props = {
  readonly nomination: Nomination;
  readonly scale: Pick<ScoringScale, "criteria">;
  readonly scaleHash: string;
  readonly form: FormState;
  readonly confirmedBy: string | undefined;
  /** The scale changed since the points were typed. */
  readonly changed?: boolean;
};

/** Renders the form on which a unit scores itself, criterion by criterion. */
export function ScoreSelfPage(props: Props) {
  const { language } = usePageContext();
  const { nomination, scale, form, changed = false } = props;
  const messages = { ...scoreMessages[language], ...getScaleMessages(language, nomination.award) };
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {changed ? (
        <Notice kind="warning" title={messages.changed}>
          <p>{messages.changedNext}</p>
          {listDroppedInput(form.input, scale).map((text) => (
            <p class="as-typed">{messages.dropped(text)}</p>
          ))}
        </Notice>
      ) : (
        form.errors.length > 0 && <Notice kind="done" title={messages.kept} />
      )}
      <PageHead title={messages.title} caption={labelNominee(nomination.nominee)} lead={messages.lead} />
      <ReturnReasonsNotice reasons={listReasonsAbout(nomination, (slot) => slot === "score-sheet")} />
      <WaitingAttemptWarning press={props.nomination.press} />
      <ConfirmedTextNotice confirmedBy={props.confirmedBy} />
      <Form form={form}>
        <input type="hidden" name="scale" value={props.scaleHash} />
        {scale.criteria.map((criterion, index) => (
          <CriterionFields criterion={criterion} number={index + 1}>
            {["reached", "points", "evidence"].map((part) => (
              <FormField form={form} name={`${part}-${criterion.id}`} />
            ))}
          </CriterionFields>
        ))}
        <div class="acts">
          <Button>{messages.save}</Button>
          <a href={routes.nomination(nomination.id)}>{dossierMessages[language].back}</a>
        </div>
      </Form>
    </Layout>
  );
}
