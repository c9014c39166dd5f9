import * as providers from "#functions/adapters/providers.ts";
import { resolveCampaign } from "#functions/campaigns/choose-campaign.rules.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { assertUnchanged } from "#functions/registry/assert-unchanged.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Campaign, PersonRole, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { questionFarDay } from "../far-day.rules.ts";
import { findPledgeWarning, isWarningUnseen } from "../pledge-warning.rules.ts";
import { provinceSeasonsPath } from "../province-season.page.tsx";
import { seasonMessages } from "../season.messages.ts";
import { listCampaignsToSave, pledgeSetting, seasonLogFacts } from "../season.rules.ts";
import { checkDroppedAwards, checkSeasonEdit, type SeasonEdit } from "./check-season-edit.ts";
import { EditSeasonPage } from "./edit-season.page.tsx";
import { editSeasonForm, removalForm, toEditedSeason, toEditInput, withStoredFields } from "./edit-season.rules.ts";
import { announceLastDay } from "./season-drafts.ts";
import { seasonChangeFacts } from "./season-log.rules.ts";

export const editDependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.submissions,
];

type EditDeps = DepsFrom<typeof editDependencies>;
type EditRequest = AuthorisedRequest<{ season: string }>;

/** A form that is sent again within this time completes the emails about a new last day. */
const resendSeconds = 600;

/**
 * Corrects or removes a season: a national one for the desk, a province's for its reviewer. The desk may also change a
 * province's dates.
 */
export const serveSeasonEdit = (deps: EditDeps, request: EditRequest): Promise<Reply> =>
  retryOnConflict(() => serveEditForms(deps, request));

async function serveEditForms(deps: EditDeps, request: EditRequest): Promise<Reply> {
  const { registry, clock } = deps;
  const { pageContext, params, viewer, form } = request;
  const { language } = pageContext;

  const before = await registry.findSeason(params.season);
  const isNational = before?.allianceId === undefined;
  const reviewerSeat = isNational ? undefined : findViewerSeat(viewer, ["reviewer"], before.allianceId);
  const seat = reviewerSeat ?? findDeskSeat(viewer);
  const isDatesOnly = !isNational && !reviewerSeat;
  const isRemoval = request.method === "POST" && form.get("action") === "remove";
  if (!before || !seat || (isRemoval ? isDatesOnly : before.removed))
    throw new NotFound("The season was not found among those that the viewer runs");

  const [seasons, years] = isNational
    ? await Promise.all([registry.listSeasons(), registry.listCampaignYears()])
    : [[], []];
  const campaigns = await registry.findCampaignsForSeasons([before, ...seasons, ...years]);
  const { ownAlliance } = pageContext;
  const alliance = ownAlliance && !isNational ? await registry.findOrganisation(seat.organisationId) : undefined;
  const isServedAlone = alliance !== undefined && alliance.province === ownAlliance?.province;

  const definition = editSeasonForm(language, before, campaigns, toLocalDate(clock.now()), {
    isDatesOnly,
    isServedAlone,
  });
  const stored = toEditInput(before);
  const render = (state: FormState, removal: FormState = removalForm(language).blank()) => {
    const warning = isNational ? findPledgeWarning(state.input, years, before) : undefined;
    return EditSeasonPage({ season: before, form: state, removal, warning, isDatesOnly });
  };

  if (isRemoval)
    return serveForm(request, {
      form: removalForm(language),
      render: (removal) => render(definition.edit(stored), removal),
      save: async () => {
        const after = { ...before, removed: true } as const;
        const errors = await saveSeasonEdit(deps, { before, after, language }, { seat });
        return errors ? { errors: { consent: errors.awards }, status: 409 } : savedPath(before, after, seat);
      },
    });

  return serveForm(
    { ...request, form: withStoredFields(form, stored) },
    {
      form: definition,
      stored,
      render,
      save: async (values, { input }) => {
        const farDay = questionFarDay(language, { year: before.year, closes: values.closes }, input);
        if (farDay !== undefined && values.closes !== before.closes) return { errors: { closes: farDay } };
        if (isNational && isWarningUnseen(findPledgeWarning(input, years, before), input))
          return { errors: { pledge: seasonMessages[language].errors.warning } };

        const campaign = resolveCampaign(values, campaigns);
        const after = toEditedSeason(before, values, campaign, clock.now());
        const context = {
          seat,
          reason: values.reason,
          campaigns: campaign && listCampaignsToSave(after, campaign, campaigns),
          known: campaigns,
        };
        const errors = await saveSeasonEdit(deps, { before, after, language }, context);
        return errors ? { errors } : savedPath(before, after, seat);
      },
    },
  );
}

type EditContext = {
  readonly seat: PersonRole;
  readonly reason?: string | undefined;
  readonly campaigns?: Campaign[] | undefined;
  /** The stored campaigns, whose names the log quotes. */
  readonly known?: readonly Campaign[];
};

/** Returns the errors of an edit that is refused. A repeat writes nothing, but completes the follow-up. */
async function saveSeasonEdit(
  deps: EditDeps,
  edit: SeasonEdit,
  { seat, reason, campaigns = [], known = [] }: EditContext,
) {
  const { before, after } = edit;
  const actor = actorFromSeat(seat);
  const save = (from: Season, to: Season) =>
    deps.registry.saveEdit(
      { seasons: [to], campaigns },
      {
        kind: to.removed ? "season-removed" : "corrected",
        actor,
        facts: {
          ...seasonLogFacts(to),
          ...(reason !== undefined && { reason }),
          ...seasonChangeFacts(from, to, [...known, ...campaigns]),
        },
        followUp: to.rescheduledAt === before.rescheduledAt ? undefined : "rescheduled-season",
        precondition: assertUnchanged(from, () => deps.registry.findSeason(from.id)),
      },
    );
  if (canonicalJson(after) !== canonicalJson(before)) {
    const errors = await checkSeasonEdit(deps, edit);
    if (errors) return errors;
    await save(before, after);
  }
  // Only now can no draft be submitted any more. One that was submitted meanwhile keeps its season.
  const overtaken = await checkDroppedAwards(deps, edit);
  if (overtaken) await save(after, before);
  else if (!after.removed && (after.rescheduledAt ?? "") > addSeconds(deps.clock.now(), -resendSeconds))
    await announceLastDay(deps, after, seat.personId);
  return overtaken;
}

const pledgeNotices = { optional: "pledgeOptional", required: "pledgeRequired" } as const;

function savedPath(before: Season, after: Season, { role }: PersonRole): string {
  const { allianceId, removed } = after;
  if (allianceId !== undefined && role === "reviewer")
    return `${provinceSeasonsPath(allianceId)}&said=${removed ? "removed" : "saved"}`;
  const said = pledgeSetting(after) === pledgeSetting(before) ? "days" : pledgeNotices[pledgeSetting(after)];
  // The desk cannot open the page of a province's season.
  if (allianceId !== undefined) return `${routes.registry()}?said=days`;
  return removed ? `${routes.deskSeason()}?said=seasonRemoved` : `${seasonPath(after)}&said=${said}`;
}
