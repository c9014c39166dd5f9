import * as providers from "#functions/adapters/providers.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { getAward, isAwardCode } from "#schemas/catalogue/awards.ts";
import { assertUnchanged } from "../assert-unchanged.ts";
import { SeasonCompetencePage } from "./edit-law.page.tsx";
import { lawMessages } from "./law.messages.ts";
import { savedPath } from "./law.rules.ts";

const dependencies = [providers.registry];

/** Sets the director's titles for which a season also accepts cooperatives' nominations. */
export function editSeasonCompetence(
  { registry }: DepsFrom<typeof dependencies>,
  request: AuthorisedRequest<{ season: string }>,
): Promise<Reply> {
  const { pageContext, seat, params } = request;
  return retryOnConflict(async () => {
    const season = await registry.findSeason(params.season);
    if (!season) throw new NotFound("The URL names no season");

    const { language } = pageContext;
    const { openToCooperatives: before = [] } = season;
    const options = season.awards
      .filter(isAwardCode)
      .filter((code) => getAward(code).conferred === "title" || before.includes(code))
      .map((value) => ({ value, label: getAward(value).name[language] }));
    const { awards: label, noTitles } = lawMessages[language];
    const definition = defineForm(language, {
      openToCooperatives: field.optional(
        field.checkboxes({ label, options, ...(options.length === 0 && { hint: noTitles }) }),
      ),
    });

    const stored = { openToCooperatives: before };
    return serveForm(request, {
      form: definition,
      stored,
      render: (state) => SeasonCompetencePage({ season, form: state }),
      save: async ({ openToCooperatives: after = [] }) => {
        if (after.join() !== before.join()) {
          const names = after.map((code) => getAward(code).name.vi).join("; ");
          const name = `${lawMessages.vi.seasons}, ${season.name}: ${names || lawMessages.vi.noException}`;
          await registry.saveEdit(
            { seasons: [{ ...season, openToCooperatives: [...after] }] },
            {
              kind: "corrected",
              precondition: assertUnchanged(season, () => registry.findSeason(season.id)),
              actor: actorFromSeat(seat),
              facts: { name, season: season.id, openToCooperatives: after.join(" ") },
            },
          );
        }
        return savedPath;
      },
    });
  });
}

export const handler = page({
  name: "edit-season-competence",
  for: audiences.desk,
  run: inject(dependencies, editSeasonCompetence),
});
