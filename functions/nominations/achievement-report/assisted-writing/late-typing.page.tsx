import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { writingMessages } from "../writing.messages.ts";
import { findLastDay } from "./paper-copy.rules.ts";

type Props = { readonly season: Season; readonly award: AwardCode; readonly today: LocalDate };

/** Says until when the office may type a paper dossier, once its season has closed. */
export function LateTypingNotice({ season, award, today }: Props) {
  const { late } = writingMessages[usePageContext().language];
  const lastDay = findLastDay(season, award, true);
  return today <= season.closes || today > lastDay ? null : (
    <Notice kind="info" title={late.title(formatShortDate(season.closes))}>
      <p>{late.next(formatShortDate(lastDay))}</p>
    </Notice>
  );
}
