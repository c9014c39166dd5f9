import type { WordTable } from "#schemas/documents/word-document.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatShortCitation } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { laterChangeMessages } from "./later-changes.messages.ts";
import { countRevokedLater, type LaterChange } from "./later-changes.rules.ts";
import { lastDayOfPeriod } from "./period.rules.ts";
import { type ResultsReport, totalGranted } from "./results.rules.ts";

/** Says how a report differs from the one of its period's last day. Empty if it does not. */
export function summariseLaterChanges({ changes, period, all }: ResultsReport, language: Language): string[] {
  if (changes.length === 0) return [];
  const messages = laterChangeMessages[language];
  const [revoked, total] = [countRevokedLater(changes), totalGranted(all)];
  return [
    messages.summary(changes.length, formatShortDate(lastDayOfPeriod(period))),
    revoked === 0 ? messages.sameTotal : messages.revoked(total + revoked, revoked, total),
  ];
}

/** Builds the table of later changes, if there are any. */
export function buildLaterChangeTables({ changes }: ResultsReport, language: Language): WordTable[] {
  const { title, columns } = laterChangeMessages[language];
  const rows = changes.map((change) => [formatShortDate(change.date), ...describeChange(change, language)]);
  return rows.length === 0 ? [] : [{ caption: title, columns: [...columns], rows }];
}

function describeChange(change: LaterChange, language: Language): string[] {
  const messages = laterChangeMessages[language];
  if (change.kind === "merger") return [messages.merger, messages.merged(change.from.join(", "), change.into)];
  const { by, amends } = change;
  const details =
    amends.act === "revoke"
      ? amends.lines.map(({ name }) => name)
      : amends.changes.map(({ from, to }) => messages.changed(from, to));
  return [
    messages.acts[amends.act],
    messages.amendment(formatDecisionNumber(by.number), formatShortCitation(amends), details.join("; ")),
  ];
}
