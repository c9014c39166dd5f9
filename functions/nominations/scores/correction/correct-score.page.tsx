import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { UnsavedInput } from "#functions/platform/components/forms/unsaved-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { dossierMessages } from "../../dossier/dossier.messages.ts";
import { confirmScoreForm, correctScoreForm, listChangedPoints, toRecordedInput } from "./corrected-points.rules.ts";
import { scoreCorrectionMessages } from "./score-correction.messages.ts";
import type { ScoreLock } from "./score-correction.rules.ts";

type Confirmers = { readonly names: readonly string[]; readonly mayConfirm: boolean };

export type CorrectScoreProps = {
  readonly nomination: Nomination;
  readonly lock: ScoreLock | undefined;
  /** Set while a correction waits. */
  readonly confirmers: Confirmers | undefined;
  /** The posted form was shown before the dossier last changed. */
  readonly isOutdated: boolean;
  readonly correction?: StateOf<typeof correctScoreForm>;
  readonly confirmation?: StateOf<typeof confirmScoreForm>;
};

export function CorrectScorePage(props: CorrectScoreProps) {
  const { language } = usePageContext();
  const { nomination, lock, confirmers, isOutdated, correction, confirmation } = props;
  const messages = scoreCorrectionMessages[language];
  const mayCorrect = !lock && !confirmers;
  const shownForm = mayCorrect ? correction : confirmers?.mayConfirm && confirmation;
  const unlockedLead = confirmers ? messages.waits : messages.lead;

  return (
    <Layout title={messages.title}>
      {shownForm && <FormProblems form={shownForm} />}
      {isOutdated && !lock && <Notice kind="warning" title={messages.outdated} />}
      <PageHead
        title={messages.title}
        caption={labelNominee(nomination.nominee)}
        lead={lock ? messages.locks[lock] : unlockedLead}
      />
      <ScoreFacts {...props} />
      {mayCorrect && <CorrectionForm {...props} />}
      {confirmers && <WaitingCorrection {...props} confirmers={confirmers} />}
      {!mayCorrect && correction && <UnsavedInput form={correction} />}
      <p class="action">
        <a href={routes.nomination(nomination.id)}>{dossierMessages[language].back}</a>
      </p>
    </Layout>
  );
}

function ScoreFacts({ nomination }: CorrectScoreProps) {
  const { appraisedScore, proposedScore } = nomination;
  const { language } = usePageContext();
  const messages = scoreCorrectionMessages[language];
  if (appraisedScore === undefined) return null;

  const proposalRows = proposedScore
    ? [
        { label: messages.proposed, value: formatFigure(proposedScore.score, language) },
        ...listChangedPoints(nomination, proposedScore, language),
        { label: messages.reason, value: <span class="as-typed">{proposedScore.reason}</span> },
        { label: messages.by, value: `${proposedScore.by.name}, ${formatDateTime(proposedScore.at, language)}` },
      ]
    : [];
  return (
    <SummaryList rows={[{ label: messages.current, value: formatFigure(appraisedScore, language) }, ...proposalRows]} />
  );
}

function CorrectionForm({ nomination, correction }: CorrectScoreProps) {
  const { language } = usePageContext();
  return (
    <ConfirmStep {...toStep(nomination, "correct")} submitLabel={scoreCorrectionMessages[language].send}>
      <FormFields
        form={correction ?? correctScoreForm(language, nomination).blank(toRecordedInput(language, nomination))}
      />
    </ConfirmStep>
  );
}

function WaitingCorrection(props: CorrectScoreProps & { readonly confirmers: Confirmers }) {
  const { language } = usePageContext();
  const { nomination, lock, confirmers, confirmation } = props;
  const messages = scoreCorrectionMessages[language];

  return (
    <>
      <p>{confirmers.names.length > 0 ? messages.asked(confirmers.names.join(", ")) : messages.alone}</p>
      {confirmers.mayConfirm && !lock && (
        <ConfirmStep {...toStep(nomination, "confirm")} submitLabel={messages.confirm}>
          <FormFields form={confirmation ?? confirmScoreForm(language, nomination).blank()} />
        </ConfirmStep>
      )}
      <ConfirmStep {...toStep(nomination, "withdraw")} submitLabel={messages.withdraw} kind="secondary" />
    </>
  );
}

function toStep({ id, eventCount }: Nomination, act: "confirm" | "correct" | "withdraw") {
  return { action: routes.nominationScoreCorrection(id), values: { act, seen: String(eventCount) } };
}
