import { type FormState, type Values, withErrors } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { defaultPledgeTargets } from "#schemas/catalogue/default-targets.ts";
import type { CampaignYear, Pledge } from "#schemas/registry/pledge.ts";
import type { Organisation, Person } from "#schemas/registry/registry.ts";
import { clusterSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { findResponsibleAlliance } from "../home-alliance.ts";
import { registrationState, listPledgeTitles } from "../pledge.rules.ts";
import { registerMessages } from "./register.messages.ts";
import { PledgeFormPage } from "./register.page.tsx";
import {
  editPledgeForm,
  parsePledgeForm,
  type PledgeFields,
  type PledgeOffer,
  type PredefinedTarget,
  toRegistration,
} from "./register.rules.ts";
import { PledgeStatusPage } from "./registration.page.tsx";

/** The campaign year, the unit being registered and its signer. */
type PledgeContext = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
  /** `person` is a reviewer who enters the unit's signed paper. */
  readonly isOnPaper?: boolean;
};

type PledgeDeps = Pick<Deps, "clock" | "registry">;
type PledgeRequest = Pick<PageRequest, "form" | "pageContext" | "method" | "query">;

/** A unit's registration, with the pledge that stands. */
type Registration = Omit<PledgeContext, "isOnPaper"> & {
  readonly pledge: Pledge | undefined;
  readonly offer: PledgeOffer;
  readonly allianceId: Pledge["allianceId"];
};

/**
 * Shows the pledge form on GET and stores the signed pledge on POST. Until the deadline a unit may sign again. A
 * version that was signed after the form was opened is shown before it is replaced. Resubmitting the same form changes
 * nothing.
 */
export function signPledge(
  deps: PledgeDeps,
  request: PledgeRequest,
  { year, unit, person, isOnPaper = false }: PledgeContext,
): Promise<Reply> {
  const { pageContext, method, query } = request;
  return retryOnConflict(async () => {
    const responsibleAlliance = await findResponsibleAlliance(deps, unit);
    if (!responsibleAlliance) throw new NotFound(`No alliance is responsible for organisation ${unit.id}`);
    const [[pledge], predefined] = await Promise.all([
      deps.registry.findPledges(year, [unit.id]),
      loadPredefinedTargets(deps, year, unit, responsibleAlliance),
    ]);

    const isSigned = pledge?.signed !== undefined;
    // An officer may replace a paper pledge, but a reviewer never an officer's.
    const isOfficers = isOnPaper && isSigned && pledge.enteredBy === undefined;
    const open = !isOfficers && registrationState(year, pledge, toLocalDate(deps.clock.now())) !== "over";
    const isViewingSigned = isSigned && !query.has("edit");
    if (method === "GET" && (!open || isViewingSigned))
      return htmlReply(pageContext, PledgeStatusPage, { year, unit, pledge, open, isOfficers, isOnPaper });

    const offer = { titles: listPledgeTitles(unit), predefined, isOnPaper };
    const registration = { year, unit, person, pledge, offer, allianceId: responsibleAlliance.allianceId };
    if (!open) return compareWithSigned(request, registration, isOfficers);
    if (method !== "GET") return savePostedPledge(deps, request, registration);
    const form = editPledgeForm(pageContext.language, offer, pledge);
    return showForm(request, registration, { form, asksConsent: isSigned });
  });
}

/** Answers a form that comes after the last day, or a paper pledge that comes after an officer's. */
function compareWithSigned(
  { pageContext, form }: PledgeRequest,
  { year, person, pledge, offer }: Registration,
  isOfficers: boolean,
): Promise<Reply> {
  const { own } = parsePledgeForm(pageContext.language, offer, pledge, form);
  const isRepeat =
    pledge !== undefined && own.values !== undefined && isSamePledge(pledge, toSignedPledge(own.values, person));
  const messages = registerMessages[pageContext.language];
  const why = isOfficers ? messages.paper.officers : `${messages.closedTitle(formatShortDate(year.until))}.`;
  return answerSettled(pageContext, pagePathname(pageContext), { isRepeat, form: own, why });
}

const toSignedPledge = (values: Values<PledgeFields>, person: Person) => ({
  ...toRegistration(values),
  signed: { personId: person.id, name: values.signer ?? person.name, position: values.position },
});

async function savePostedPledge(deps: PledgeDeps, request: PledgeRequest, registration: Registration): Promise<Reply> {
  const { pageContext, form } = request;
  const { year, unit, person, pledge, offer } = registration;
  const { own, compared } = parsePledgeForm(pageContext.language, offer, pledge, form);
  const asksConsent = compared.status === 409 || form.has("consentAsked");
  const refuse = () => showForm(request, registration, { form: compared, asksConsent }, compared.status);
  if (!own.values) return refuse();

  const pledged = toSignedPledge(own.values, person);
  const redirect = seeOther(pagePathname(pageContext));
  if (pledge && isSamePledge(pledge, pledged)) return redirect;
  if (!compared.values) return refuse();

  const wasYearCorrectedSince = (form.get("correctedAt") ?? "") !== (year.correctedAt ?? "");
  if (wasYearCorrectedSince) {
    const refused = withErrors(compared, { position: registerMessages[pageContext.language].corrected });
    return showForm(request, registration, { form: refused, asksConsent: false }, 409);
  }

  const next: Pledge = {
    campaignId: year.campaignId,
    year: year.year,
    organisationId: unit.id,
    name: unit.name,
    version: 0,
    allianceId: pledge?.allianceId ?? registration.allianceId,
    ...(pledge?.late && { late: pledge.late }),
    ...pledged,
    signed: { ...pledged.signed, at: deps.clock.now() },
    ...(offer.isOnPaper && { enteredBy: person.name }),
  };
  await deps.registry.savePledge(next, pledge);
  return redirect;
}

function showForm(
  { pageContext }: PledgeRequest,
  { year, unit, person, pledge, offer }: Registration,
  state: { readonly form: FormState<PledgeFields>; readonly asksConsent: boolean },
  status = 200,
): Promise<Reply> {
  const props = { year, unit, person, pledge, predefinedCount: offer.predefined.length, isOnPaper: offer.isOnPaper };
  return htmlReply(pageContext, PledgeFormPage, { ...props, ...state }, status);
}

/**
 * Loads the targets to offer a unit: the criteria of its cluster's scoring scale if there is one, otherwise the
 * defaults.
 */
async function loadPredefinedTargets(
  { registry }: Pick<Deps, "registry">,
  { year }: CampaignYear,
  { kind }: Organisation,
  responsibleAlliance: Pick<Pledge, "allianceId">,
): Promise<readonly PredefinedTarget[]> {
  const [clusters, scales] = await Promise.all([registry.listClusters(year), registry.listScales(year)]);
  const { clusterId } = clusterSeat(clusters, responsibleAlliance);
  const scale = scales.find((candidate) => candidate.clusterId === clusterId);
  return scale?.criteria.map(({ name, unit, target }) => ({ name, unit, target })) ?? defaultPledgeTargets(kind);
}

const isSamePledge = (
  { titles, targets, signed }: Pledge,
  other: Pick<Pledge, "targets" | "titles"> & {
    readonly signed: Omit<NonNullable<Pledge["signed"]>, "at">;
  },
): boolean =>
  signed !== undefined &&
  canonicalJson({ titles, targets, signed }) ===
    canonicalJson({ ...other, signed: { ...other.signed, at: signed.at } });
