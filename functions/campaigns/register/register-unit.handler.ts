import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findResponsibleAlliance } from "../home-alliance.ts";
import { takesPaperPledge } from "../pledge.rules.ts";
import { signPledge } from "./sign-pledge.ts";

const dependencies = [providers.clock, providers.registry];

/**
 * Handles a unit's campaign registration by a signed-in officer or, for an alliance, its cluster voter. A reviewer
 * enters a paper pledge here.
 */
export async function registerUnit(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ unit: string; campaign: string }>,
): Promise<Reply> {
  const { viewer, params, pageContext } = request;
  const { registry } = deps;
  const id = params.unit;
  const [years, unit] = await Promise.all([registry.listCampaignYears(), registry.findOrganisation(id)]);
  const year = years.find((candidate) => candidate.id === params.campaign);
  const seat = findViewerSeat(viewer, ["officer", "cluster-voter"], id);
  const home =
    !seat && unit && takesPaperPledge(unit, pageContext.ownAlliance) && (await findResponsibleAlliance(deps, unit));
  const isOnPaper = home ? findViewerSeat(viewer, ["reviewer"], home.allianceId) !== undefined : false;
  if (!year || !unit || !(seat ?? isOnPaper))
    throw new NotFound("Campaign year or unit was not found, or the viewer may not sign for the unit");
  return signPledge(deps, request, { year, unit, person: viewer.person, isOnPaper });
}

export const handler = page({
  name: "register-unit",
  for: audiences.pledgeSigners,
  run: inject(dependencies, registerUnit),
});
