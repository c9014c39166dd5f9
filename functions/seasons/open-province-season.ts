import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { assertUnchanged } from "#functions/registry/assert-unchanged.ts";
import { type AuthorisedRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { announceSeason } from "./announce-season.ts";
import { questionFarDay } from "./far-day.rules.ts";
import { showProvinceSeason } from "./progress/show-province-season.ts";
import { ProvinceSeasonsPage, provinceSeasonsPath } from "./province-season.page.tsx";
import { checkPlaces, provinceSeasonForm, suggestSeason, toProvinceSeason } from "./province-season.rules.ts";
import { findSeasonId } from "./season-id.ts";
import { seasonMessages } from "./season.messages.ts";
import { seasonLogFacts } from "./season.rules.ts";

const dependencies = [
  providers.awardRegister,
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.registrySheets,
  providers.sessions,
  providers.submissions,
];

/** Lists a province's own seasons for its reviewer, who can open another. With `?season=`, shows that one. */
export function openProvinceSeason(deps: DepsFrom<typeof dependencies>, request: AuthorisedRequest): Promise<Reply> {
  const { registry, clock } = deps;
  const { pageContext, query, viewer } = request;
  const { language } = pageContext;
  if (request.method !== "POST" && query.has("season")) return showProvinceSeason(deps, request);

  return retryOnConflict(async () => {
    const allianceId = query.get("alliance") ?? request.seat.organisationId;
    const seat = findViewerSeat(viewer, ["reviewer"], allianceId);
    const [alliance, seasons] = seat
      ? await Promise.all([registry.findOrganisation(allianceId), registry.listSeasons(allianceId)])
      : [];
    if (!seat || !seasons || alliance?.kind !== "provincial-alliance")
      throw new NotFound("The province was not found, or the viewer does not review there");

    const today = toLocalDate(clock.now());
    const hasCurrent = seasons.some(({ closes }) => closes >= today);
    const isServedAlone = pageContext.ownAlliance?.province === alliance.province;
    return serveForm(request, {
      form: provinceSeasonForm(language, allianceId, today, isServedAlone),
      defaults: suggestSeason(alliance, seasons[0], today, isServedAlone),
      render: (form) => ProvinceSeasonsPage({ alliance, seasons, hasCurrent, said: query.get("said"), form }),
      save: async (values) => {
        const farDay = questionFarDay(language, values, request.form);
        if (farDay !== undefined) return { errors: { closes: farDay } };

        const named = seasons.map(({ id, name }) => ({ id, name: `${allianceId} ${name}` }));
        const id = await findSeasonId(deps, `${allianceId} ${values.name}`, named);
        const season = toProvinceSeason(values, { id, allianceId });
        const finish = async () => {
          if (isServedAlone) await announceSeason(deps, season, alliance);
          return `${provinceSeasonsPath(allianceId)}&said=saved`;
        };

        const namesake = await registry.findSeason(id);
        // An identical season means that the form was sent twice.
        if (canonicalJson(namesake ?? {}) === canonicalJson(season)) return finish();
        if (namesake) return { errors: { name: seasonMessages[language].errors.taken } };
        const tooMany = checkPlaces(language, season, await registry.listClusters(season.year, allianceId));
        if (tooMany !== undefined) return { errors: { flags: tooMany } };

        await registry.saveEdit(
          { seasons: [season] },
          {
            kind: "added",
            actor: actorFromSeat(seat),
            facts: seasonLogFacts(season),
            followUp: isServedAlone ? "opened-season" : undefined,
            precondition: assertUnchanged(undefined, () => registry.findSeason(id)),
          },
        );
        return finish();
      },
    });
  });
}

export const handler = page({
  name: "open-province-season",
  for: audiences.reviewers,
  run: inject(dependencies, openProvinceSeason),
});
