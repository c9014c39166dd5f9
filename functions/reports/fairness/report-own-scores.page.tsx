import type { Language } from "../../../schemas/primitives.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessWords } from "./fairness.messages.ts";
import { ownScoresWords } from "./own-scores.messages.ts";

type Props = { readonly language: Language; readonly report: Pick<FairnessReport, "ownScores"> };

/** Whose units give themselves more than the appraisers do. */
export const ReportOwnScores = ({ language, report }: Props) => {
  const words = ownScoresWords[language];
  return (
    <section aria-labelledby="own-scores">
      <h2 id="own-scores">{words.title}</h2>
      <p>{words.lead}</p>
      <DataTable
        caption={words.title}
        captionHidden
        columns={[
          { key: "province", title: fairnessWords[language].province },
          { key: "scored", title: words.scored, numeric: true },
          { key: "own", title: words.own, numeric: true },
          { key: "appraised", title: words.appraised, numeric: true },
          { key: "over", title: words.over, numeric: true },
        ]}
        rows={report.ownScores.map(({ line, scored, own, appraised, over }) => ({
          province: line.province,
          scored,
          own: inWords(own, language),
          appraised: inWords(appraised, language),
          over: `${over > 0 ? "+" : ""}${inWords(over, language)}`,
        }))}
        empty={words.none}
      />
    </section>
  );
};

const inWords = (points: number, language: Language): string =>
  language === "vi" ? String(points).replace(".", ",") : String(points);
