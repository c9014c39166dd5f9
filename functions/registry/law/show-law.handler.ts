import * as providers from "#functions/adapters/providers.ts";
import { hasOtherTerms } from "#functions/decisions/external/findings.rules.ts";
import { isSigning } from "#functions/decisions/external/signing.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { LawPage } from "./law.page.tsx";

const dependencies = [providers.calendar, providers.clock, providers.decisions, providers.registry];

/** A season has about one decision for each award, and each can list hundreds of awardees. */
const maxDecisionsRead = 25;

/** Shows the legal register, and the exceptions to competence of seasons that have not closed. */
export async function showLaw(
  { calendar, clock, decisions, registry }: DepsFrom<typeof dependencies>,
  { pageContext, query }: SignedInRequest,
): Promise<Reply> {
  const day = toLocalDate(clock.now());
  const [{ deadlines }, changes, regulations, seasons, unfinished] = await Promise.all([
    // This instance's copy may be a minute old, and the page must show a row that was just saved.
    calendar.load(),
    registry.listLegalChanges(),
    registry.listRegulations(),
    registry.listSeasons(),
    decisions.listUnfinishedPage(maxDecisionsRead),
  ]);
  const register = buildLegalRegister(changes);
  return htmlReply(pageContext, LawPage, {
    day,
    register,
    deadlines,
    touched: unfinished.items
      .filter(isSigning)
      .filter((decision) => hasOtherTerms(decision, decision.external.entry?.date ?? day, register, regulations)),
    hasMoreDecisions: unfinished.next !== undefined,
    seasons: seasons.filter(({ closes }) => day <= closes),
    isSaved: query.get("said") === "saved",
  });
}

export const handler = page({
  name: "show-law",
  for: audiences.desk,
  run: inject(dependencies, showLaw),
});
