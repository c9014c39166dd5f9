import * as providers from "#functions/adapters/providers.ts";
import { type StateOf, type ValuesOf, withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { conflictIfOvertaken, retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { type CampaignYear, toCampaignYearId } from "#schemas/registry/pledge.ts";
import type { Campaign, PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { loadSlowAnnouncement } from "../announcements/province-officers.ts";
import { getChosenCampaign } from "../choose-campaign.rules.ts";
import { inviteToPledge } from "./invite-to-pledge.ts";
import { launchMessages } from "./launch.messages.ts";
import { LaunchCampaignPage } from "./launch.page.tsx";
import { defaultLaunchForm, toLaunchForm, launchForm } from "./launch.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.registrySheets,
];

type LaunchDeps = DepsFrom<typeof dependencies>;

/** The stored campaigns and their years, and the form that offers them. */
type LaunchContext = Awaited<ReturnType<typeof loadLaunchContext>>;

/**
 * Opens a campaign's registration for a year and emails a link to each alliance in that year's clusters, or with one
 * province to its officers. A later deadline for an already open year extends it and reminds the alliances that have
 * not signed. Its text can be corrected until a unit signs. Idempotent: resubmitting the form only sends emails that
 * have not gone out.
 */
export function launchCampaign(deps: LaunchDeps, request: AuthorisedRequest): Promise<Reply> {
  return retryOnConflict(() => serveLaunchForm(deps, request));
}

async function serveLaunchForm(deps: LaunchDeps, request: AuthorisedRequest): Promise<Reply> {
  const context = await loadLaunchContext(deps, request);
  const { seasons, years, campaigns, today, definition, slowAnnouncement } = context;
  const askedYear = request.query.get("year");
  const openYear = request.method === "GET" ? years.find(({ id }) => id === askedYear) : undefined;
  // Units sign in Vietnamese, whatever the desk's interface language.
  const pledge = years[0]?.pledge ?? launchMessages.vi.text;

  return serveForm(request, {
    form: definition,
    stored: openYear && toLaunchForm(openYear),
    defaults: openYear ? undefined : defaultLaunchForm({ campaigns, seasons }, pledge, today, askedYear),
    render: (state) => LaunchCampaignPage({ form: state, slowAnnouncement }),
    save: (values, posted) => launch(deps, request, context, values, posted),
  });
}

async function loadLaunchContext(deps: LaunchDeps, { pageContext }: AuthorisedRequest) {
  const { registry, clock } = deps;
  const { language, ownAlliance } = pageContext;
  const [seasons, years] = await Promise.all([registry.listSeasons(), registry.listCampaignYears()]);
  const campaigns = await registry.findCampaignsForSeasons([...years, ...seasons]);
  const today = toLocalDate(clock.now());
  const slowAnnouncement = ownAlliance && (await loadSlowAnnouncement(deps, ownAlliance.province));
  return { seasons, years, campaigns, today, slowAnnouncement, definition: launchForm(language, campaigns, today) };
}

async function launch(
  deps: LaunchDeps,
  { pageContext, seat, form }: AuthorisedRequest,
  { years, campaigns, definition, slowAnnouncement }: LaunchContext,
  values: ValuesOf<typeof launchForm>,
  posted: StateOf<typeof launchForm>,
) {
  const { language, ownAlliance } = pageContext;
  const { errors } = launchMessages[language];
  const campaign = getChosenCampaign(values, campaigns);
  const { year, until, pledge } = values;

  const clusters = await deps.registry.listClusters(year);
  if (clusters.length === 0 && !ownAlliance) {
    const refused = withErrors(posted, { year: errors["no-clusters"] });
    return htmlReply(pageContext, LaunchCampaignPage, { form: refused, yearWithoutClusters: year }, 422);
  }

  const id = toCampaignYearId({ campaignId: campaign.id, year }, deps.hasher);
  const existing = years.find((candidate) => candidate.id === id);
  // Only the posted values tell which year is edited, so a concurrent edit shows only now.
  const compared = existing && definition.parse(form, toLaunchForm(existing));
  if (compared?.status === 409)
    return htmlReply(pageContext, LaunchCampaignPage, { form: compared, slowAnnouncement }, 409);

  if (existing && existing.until > until) return { errors: { until: errors.earlier } };
  const isCorrected = existing !== undefined && existing.pledge !== pledge;
  if (isCorrected && (await hasSignedPledge(deps, existing))) return { errors: { pledge: errors.signed } };

  const now = deps.clock.now();
  const entered = { campaignId: campaign.id, name: campaign.name, year, until, pledge };
  const launched = { openedAt: now, ...existing, ...entered, id, ...(isCorrected && { correctedAt: now }) };
  const isNewCampaign = !campaigns.some((candidate) => candidate.id === campaign.id);
  const hasChanged = isCorrected || existing?.until !== until;
  if (hasChanged) await saveCampaignYear(deps, launched, isNewCampaign ? campaign : undefined, seat);

  const mailCount = await inviteToPledge(deps, launched, { isExtended: existing !== undefined, ownAlliance });
  return `${routes.campaigns()}?year=${id}&asked=${mailCount}`;
}

async function hasSignedPledge({ registry }: LaunchDeps, year: CampaignYear): Promise<boolean> {
  const sums = await registry.listPledgeSums(year);
  return sums.some(({ pledged }) => pledged > 0);
}

async function saveCampaignYear(
  { registry }: LaunchDeps,
  launched: CampaignYear,
  newCampaign: Campaign | undefined,
  seat: PersonRole,
): Promise<void> {
  const { name, year, until } = launched;
  const summary = `${launchMessages.vi.title}: ${name}, ${year}, đến hết ${formatShortDate(until)}`;
  const auditEntry = { actor: actorFromSeat(seat), facts: { name: summary } };

  await conflictIfOvertaken(registry.launchCampaignYear(launched, newCampaign, auditEntry));
}

export const handler = page({
  name: "launch-campaign",
  for: audiences.desk,
  run: inject(dependencies, launchCampaign),
});
