import { PledgeSummary } from "#functions/campaigns/pledge-summary.page.tsx";
import { pledgeMessages } from "#functions/campaigns/pledge.messages.ts";
import { dossierMessages } from "#functions/nominations/dossier/dossier.messages.ts";
import { nominationMessages, withReference } from "#functions/nominations/dossier/nomination.messages.ts";
import { DossierFileList, ProvinceSubmissionFiles } from "#functions/nominations/dossier/view/dossier-parts.page.tsx";
import { ScoreTable } from "#functions/nominations/dossier/view/scores.page.tsx";
import { getScaleMessages } from "#functions/nominations/scores/scores.messages.ts";
import { sumScoreColumn } from "#functions/nominations/scores/scores.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { NominationView } from "./status.rules.ts";
import { traceMessages } from "./trace/trace.messages.ts";

/** Renders a nomination's current text, pledge and scores. */
export function NominationFacts({ nomination, season, owner, pledge }: NominationView) {
  const { language } = usePageContext();
  const messages = nominationMessages[language];
  const { folds } = traceMessages[language];
  const lines = nomination.scoreSheet?.lines ?? [];
  const labels = dossierMessages[language];
  const { nominee, achievements, earlierAwards } = nomination;
  const text = (value: string) => (value === "" ? <span class="muted">{labels.none}</span> : value);
  return (
    <>
      <Fold title={messages.about} result={withReference(folds.about, nomination, language)}>
        <SummaryList
          rows={[
            { label: labels.award, value: getAward(nomination.award).name[language] },
            { label: labels.season, value: season.name },
            { label: labels.organisation, value: owner.name },
            ...(nominee.position === undefined ? [] : [{ label: labels.fields.position, value: nominee.position }]),
            { label: labels.fields.achievements, value: text(achievements) },
            { label: labels.fields.earlierAwards, value: text(earlierAwards) },
          ]}
        />
      </Fold>
      {pledge && (
        <Fold title={pledgeMessages[language].title} result={String(season.year)}>
          <PledgeSummary pledge={pledge} lines={nomination.scoreSheet?.lines} />
        </Fold>
      )}
      {nomination.scoreSheet && (
        <Fold
          title={getScaleMessages(language, nomination.award).tableTitle}
          result={folds.scores(
            String(sumScoreColumn(lines, "self") ?? "–"),
            sumScoreColumn(lines, "checked")?.toString(),
          )}
        >
          <ScoreTable award={nomination.award} sheet={nomination.scoreSheet} draft={nomination.dossierVersion === 0} />
        </Fold>
      )}
    </>
  );
}

export function DocumentsCard({ nomination, checklist }: NominationView) {
  const { language } = usePageContext();
  const files = checklist.slots.flatMap((entry) => entry.files);
  const at = routes.nominationFiles(nomination.id);
  if (files.length === 0 && nomination.state === "draft") return null;
  const messages = nominationMessages[language];
  return (
    <div class="card">
      <h2>{messages.files}</h2>
      <ProvinceSubmissionFiles nomination={nomination} at={at} />
      {files.length === 0 ? <p class="muted">{messages.noFiles}</p> : <DossierFileList files={files} at={at} />}
    </div>
  );
}
