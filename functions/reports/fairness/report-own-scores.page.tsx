import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { selfScoreMessages } from "./own-scores.messages.ts";

type Props = { readonly report: Pick<FairnessReport, "ownScores"> };

/** Renders the table of self-assessed and appraised scores by province. */
export function SelfScoresSection({ report }: Props) {
  const { language } = usePageContext();
  const messages = selfScoreMessages[language];
  if (report.ownScores.length === 0) return null;

  return (
    <section aria-labelledby="own-scores">
      <h2 id="own-scores">{messages.title}</h2>
      <p>{messages.lead}</p>
      <DataTable
        kind="figures"
        caption={messages.title}
        captionHidden
        columns={[
          { key: "province", title: fairnessMessages[language].province },
          { key: "scored", title: messages.scoredShort, numeric: true },
          { key: "own", title: messages.own, numeric: true },
          { key: "appraised", title: messages.appraised, numeric: true },
          { key: "over", title: messages.over, numeric: true },
        ]}
        rows={report.ownScores.map(({ line, scored, own, appraised, over }) => ({
          province: line.province,
          scored,
          own: formatPoints(own, language),
          appraised: formatPoints(appraised, language),
          over: `${over > 0 ? "+" : ""}${formatPoints(over, language)}`,
        }))}
      />
    </section>
  );
}

const formatPoints = (points: number, language: Language): string =>
  language === "vi" ? String(points).replace(".", ",") : String(points);
