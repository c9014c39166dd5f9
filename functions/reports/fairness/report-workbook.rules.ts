import { getAward } from "#schemas/catalogue/awards.ts";
import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Sheet, SheetCell, Workbook } from "#schemas/documents/workbook.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import type { FairnessReport } from "./fairness-report.rules.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import { comparisonFindings, rotationFindings, shareFindings } from "./findings.rules.ts";
import { selfScoreMessages } from "./own-scores.messages.ts";
import { shareRows } from "./shares.rules.ts";

/** Builds the fairness report as a workbook with all rows and notes on how each sheet is counted. */
export const buildFairnessWorkbook = (report: FairnessReport, today: LocalDate, language: Language): Workbook => ({
  sheets: [
    summarySheet(report, today, language),
    rotationSheet(report, language),
    votesSheet(report, language),
    selfScoresSheet(report, language),
    sharesSheet(report, language),
    provincesSheet(report, language),
  ],
});

function summarySheet(report: FairnessReport, today: LocalDate, language: Language): Sheet {
  const messages = fairnessMessages[language];
  const { period, nominated, awards, asOf, withoutProvince, rotations, comparisons } = report;
  const awardLabel = period.award === undefined ? messages.allAwards : getAward(period.award).name[language];
  const findingRows = (subject: string, findings: readonly string[]) => findings.map((finding) => [subject, finding]);
  return {
    name: messages.sheets.summary,
    notes: [
      messages.title,
      messages.over(awardLabel, period.from, period.to),
      messages.sheets.madeOn(formatShortDate(today)),
      messages.basis(nominated, awards, formatShortDate(asOf)),
      ...(withoutProvince > 0 ? [messages.withoutProvince(withoutProvince)] : []),
    ],
    columns: [messages.rotation.measure, messages.rotation.figure],
    rows: [
      ...rotations.flatMap((cluster) =>
        findingRows(cluster.name ?? messages.rotation.noCluster, rotationFindings(cluster, language)),
      ),
      ...comparisons.flatMap((comparison) => findingRows(comparison.title, comparisonFindings(comparison, language))),
      ...findingRows(messages.shares.title, shareFindings(report.shares, period.award === undefined, language)),
    ],
  };
}

function rotationSheet({ rotations, years }: FairnessReport, language: Language): Sheet {
  const messages = fairnessMessages[language];
  return {
    name: messages.sheets.rotation,
    notes: [messages.rotation.lead, messages.rotation.how(fairnessRules.restYears, fairnessRules.minRotationYears)],
    columns: [messages.sheets.cluster, messages.province, ...years.map(String), messages.all],
    rows: rotations.flatMap(({ name, rows, lines }) =>
      rows.map(({ member, counts }): SheetCell[] => [
        name ?? messages.rotation.noCluster,
        lines.find(({ id }) => id === member)?.province ?? member,
        ...counts,
        counts.reduce((sum, count) => sum + count, 0),
      ]),
    ),
  };
}

function votesSheet({ comparisons }: FairnessReport, language: Language): Sheet {
  const { sheets, votes: messages } = fairnessMessages[language];
  return {
    name: sheets.votes,
    notes: [messages.lead, messages.how(sessionRules.minVotersForSecrecy)],
    columns: [
      messages.session,
      messages.body,
      messages.closed,
      messages.award,
      messages.nominee,
      messages.score,
      messages.byScore,
      messages.byVotes,
      messages.gap,
      messages.outcome,
    ],
    rows: comparisons.flatMap(({ title, bodyName, closedAt, award, nominees }) =>
      nominees.map(({ name, score, byScore, byVotes, chosen }) => [
        title,
        bodyName,
        { day: toLocalDate(closedAt) },
        getAward(award).name[language],
        name,
        score,
        byScore,
        byVotes,
        Math.abs(byScore - byVotes),
        chosen ? messages.chosen : messages.notChosen,
      ]),
    ),
  };
}

function selfScoresSheet({ ownScores }: FairnessReport, language: Language): Sheet {
  const messages = selfScoreMessages[language];
  return {
    name: messages.title,
    notes: [messages.lead],
    columns: [fairnessMessages[language].province, messages.scored, messages.own, messages.appraised, messages.over],
    rows: ownScores.map(({ line, scored, own, appraised, over }) => [line.province, scored, own, appraised, over]),
  };
}

function sharesSheet({ shares }: FairnessReport, language: Language): Sheet {
  const { all, sheets, shares: messages } = fairnessMessages[language];
  return {
    name: sheets.shares,
    notes: [messages.lead, messages.firstTimeMeans(fairnessRules.firstTimeYears), messages.cooperativeMeans],
    columns: [messages.measure, messages.figure, all, messages.percent],
    rows: shareRows(shares, language).map(({ measure, part, percent }) => [
      measure,
      part.count,
      part.of,
      percent ?? null,
    ]),
  };
}

function provincesSheet({ provinces }: FairnessReport, language: Language): Sheet {
  const { joined, province, sheets, provinces: messages } = fairnessMessages[language];
  const groups = ["neverChosen", "neverNominated", "others"] as const;
  return {
    name: sheets.provinces,
    notes: [messages.lead, messages.how],
    columns: [sheets.group, province, messages.nominated, messages.ended, messages.won],
    rows: groups.flatMap((group) =>
      provinces[group].map((line): SheetCell[] => [
        sheets.groups[group],
        line.joined.length === 0 ? line.province : `${line.province} (${joined(line.joined.join(", "))})`,
        line.nominated,
        line.ended,
        line.won,
      ]),
    ),
  };
}
