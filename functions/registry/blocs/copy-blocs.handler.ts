import * as providers from "#functions/adapters/providers.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { findReviewedAlliance, parseBlocYear, saveBlocs } from "./bloc-alliance.ts";
import { blocLimits, copyBloc } from "./bloc.rules.ts";

const dependencies = [providers.clock, providers.registry];

/** Copies the previous year's blocs to a year that has none. */
export function copyBlocs(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, query, form }: SignedInRequest,
): Promise<Reply> {
  const { registry, clock } = deps;
  return retryOnConflict(async () => {
    const reviewed = await findReviewedAlliance(deps, viewer, query);
    if (!reviewed) throw new NotFound("The viewer does not review for the requested alliance");
    const { alliance, seat } = reviewed;
    const target = { allianceId: alliance.id, year: parseBlocYear(form.get("year") ?? undefined) };
    const [blocs, previous] = await Promise.all([
      registry.listClusters(target.year, alliance.id),
      registry.listClusters(target.year - 1, alliance.id),
    ]);

    const units = await registry.findOrganisations(previous.flatMap(({ members }) => members));
    const activeIds = new Set(units.filter((unit) => isInForce(unit, toLocalDate(clock.now()))).map(({ id }) => id));
    const copies = previous.flatMap((bloc) => copyBloc(bloc, target.year, activeIds) ?? []);
    if (blocs.length > 0 || copies.length === 0) {
      const isRepeat = copies.length > 0 && copies.every(({ name }) => blocs.some((bloc) => bloc.name === name));
      return answerSettled(pageContext, blocsPath(target), { isRepeat });
    }
    if (copies.length > blocLimits.maxPerYear)
      throw new InvalidInput(`A year has at most ${blocLimits.maxPerYear} blocs`);
    await saveBlocs(deps, seat, { ...target, blocs }, copies);
    return seeOther(blocsPath(target));
  });
}

export const handler = page({
  name: "copy-blocs",
  for: audiences.reviewers,
  run: inject(dependencies, copyBlocs),
});
