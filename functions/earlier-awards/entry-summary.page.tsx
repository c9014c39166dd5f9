import { SummaryList, type SummaryRow } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { correctionMessages } from "./correction/correction.messages.ts";
import { formatLine } from "./correction/correction.rules.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";
import { EntryStateTag } from "./entry-lists.page.tsx";
import { oldRegisterMessages } from "./old-register/old-register.messages.ts";

type Props = { readonly entry: EarlierAward; readonly unit: Organisation };

/** Renders an entry's facts and who handled it. */
export function EntrySummary({ entry, unit }: Props) {
  const { language } = usePageContext();
  const messages = earlierAwardMessages[language];
  const { fields } = messages;
  const register = oldRegisterMessages[language];

  return (
    <SummaryList
      rows={[
        { label: messages.state, value: <EntryStateTag entry={entry} /> },
        ...listCorrectionRows(entry, language),
        { label: messages.awardee, value: labelNominee({ name: entry.nominee, position: entry.namesake }) },
        ...(entry.nominee === unit.name ? [] : [{ label: messages.unit, value: unit.name }]),
        { label: fields.number, value: entry.number },
        { label: fields.date, value: formatShortDate(entry.date) },
        { label: fields.issuer, value: entry.issuer },
        ...(entry.listed ? [{ label: register.entry.source, value: register.place(entry.listed) }] : []),
        ...listActRows(entry, language),
      ]}
    />
  );
}

function listCorrectionRows(entry: EarlierAward, language: Language): SummaryRow[] {
  if (!entry.corrects) return [];
  const { before } = entry.corrects;
  const after = { ...entry.corrects, name: entry.nominee };
  const messages = correctionMessages[language];
  return [
    { label: messages.before, value: formatLine(before, language, before.paper) },
    { label: messages.after, value: formatLine(after, language, before.paper && entry) },
  ];
}

function listActRows(entry: EarlierAward, language: Language): SummaryRow[] {
  const messages = earlierAwardMessages[language];
  return (["entered", "sent", "answered", "withdrawn"] as const).flatMap((name): SummaryRow[] => {
    const act = entry[name];
    if (!act) return [];
    const row = { label: messages.acts[name], value: `${act.by.name}, ${formatDateTime(act.at, language)}` };
    return act.reason === undefined ? [row] : [row, { label: messages.reason, value: act.reason }];
  });
}
