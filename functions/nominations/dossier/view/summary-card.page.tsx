import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { meritMessages } from "../../achievement-report/merit.messages.ts";
import { scoreMessages } from "../../scores/scores.messages.ts";
import { sumScoreColumn } from "../../scores/scores.rules.ts";
import type { StageResult } from "./stage-results.rules.ts";
import { summaryCardMessages } from "./summary-card.messages.ts";

type Props = {
  readonly award: AwardCode;
  readonly merit: string | undefined;
  readonly scores: Pick<ScoreSheet, "lines"> | undefined;
  /** Set without `scores` where the cluster has no scale. */
  readonly appraisedScore: number | undefined;
  readonly results?: readonly StageResult[];
  /** The awards on record, as a sentence. */
  readonly history?: string | undefined;
  /** The awards that only the dossier names. */
  readonly declaredAwards?: string;
  readonly voidedAwards?: string;
  readonly titleHidden?: boolean;
};

/** The evidence at a glance, the same for everyone who decides. */
export function SummaryCard(props: Props) {
  const { language } = usePageContext();
  const { merit, results = [], history, declaredAwards = "", voidedAwards = "", titleHidden = false } = props;
  const messages = summaryCardMessages[language];

  const lines = props.scores?.lines ?? [];
  const totals = {
    self: sumScoreColumn(lines, "self"),
    checked: sumScoreColumn(lines, "checked"),
    appraised: props.appraisedScore ?? sumScoreColumn(lines, "appraised"),
  };
  const hasScores = Object.values(totals).some((total) => total !== undefined);

  const rows = [
    ...results.map((result) => ({
      label: getStageTitles(result.stage, props).shortTitle[language],
      value: (
        <>
          <StateTag shape="tick" text={messages.result(result)} />{" "}
          <span class="facts">{formatShortDate(toLocalDate(result.at))}</span>
        </>
      ),
    })),
    ...(history === undefined ? [] : [{ label: messages.earlierAwards, value: history }]),
    ...(declaredAwards === ""
      ? []
      : [{ label: messages.declaredAwards, value: <span lang="vi">{declaredAwards}</span> }]),
    ...(voidedAwards === "" ? [] : [{ label: messages.voidedAwards, value: <span lang="vi">{voidedAwards}</span> }]),
  ];
  if (merit === undefined && !hasScores && rows.length === 0) return null;

  return (
    <div class="card glance">
      <h2 class={titleHidden ? "hidden" : undefined}>{messages.title}</h2>
      {merit !== undefined && (
        <p class="merit">
          <span class="hidden">{meritMessages[language].label}: </span>
          <span lang="vi">{merit}</span>
        </p>
      )}
      {hasScores && (
        <dl class="scores">
          {(["self", "checked", "appraised"] as const).map((column) => (
            <ScoreMeter label={scoreMessages[language].columns[column]} total={totals[column]} />
          ))}
        </dl>
      )}
      {rows.length > 0 && <SummaryList rows={rows} />}
    </div>
  );
}

function ScoreMeter({ label, total }: { readonly label: string; readonly total: number | undefined }) {
  const { language } = usePageContext();
  if (total === undefined) return null;
  return (
    <div>
      <dt>{label}</dt>
      <dd>
        <strong>{formatFigure(total, language)}</strong> /100
        <svg class="meter" aria-hidden="true">
          <rect width={`${total}%`} height={5} />
        </svg>
      </dd>
    </div>
  );
}
