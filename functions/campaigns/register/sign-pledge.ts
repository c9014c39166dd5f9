import { type FormState, withErrors } from "#functions/platform/forms/form.rules.ts";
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
import { toLocalDate } from "#schemas/values/dates.ts";
import { findResponsibleAlliance } from "../home-alliance.ts";
import { registrationState, listPledgeTitles } from "../pledge.rules.ts";
import { registerMessages } from "./register.messages.ts";
import { PledgeFormPage } from "./register.page.tsx";
import {
  editPledgeForm,
  parsePledgeForm,
  type PledgeFields,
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

/**
 * Shows the pledge form on GET and stores the signed pledge on POST. Until the deadline a unit may sign again. A
 * version that was signed after the form was opened is shown before it is replaced. Resubmitting the same form changes
 * nothing.
 */
export function signPledge(
  deps: Pick<Deps, "clock" | "registry">,
  { pageContext, method, form, query }: Pick<PageRequest, "form" | "pageContext" | "method" | "query">,
  { year, unit, person, isOnPaper = false }: PledgeContext,
): Promise<Reply> {
  return retryOnConflict(async () => {
    const { registry, clock } = deps;
    const { language } = pageContext;
    const responsibleAlliance = await findResponsibleAlliance(deps, unit);
    if (!responsibleAlliance) throw new NotFound(`No alliance is responsible for organisation ${unit.id}`);
    const [[pledge], predefined] = await Promise.all([
      registry.findPledges(year, [unit.id]),
      loadPredefinedTargets(deps, year, unit, responsibleAlliance),
    ]);
    // An officer may replace a paper pledge, but a reviewer never an officer's.
    const isOfficers = isOnPaper && pledge?.signed !== undefined && pledge.enteredBy === undefined;
    const open = !isOfficers && registrationState(year, pledge, toLocalDate(clock.now())) !== "over";
    if (!open || (method === "GET" && pledge?.signed && !query.has("edit")))
      return htmlReply(
        pageContext,
        PledgeStatusPage,
        { year, unit, pledge, open, isOfficers, isOnPaper },
        method === "POST" && (isOfficers || !pledge?.signed) ? 409 : 200,
      );
    const pageProps = {
      year,
      unit,
      person,
      pledge,
      predefinedCount: predefined.length,
      isOnPaper,
    };
    const offer = { titles: listPledgeTitles(unit), predefined, isOnPaper };
    const showForm = (state: FormState<PledgeFields>, asksConsent: boolean, status = 200) =>
      htmlReply(pageContext, PledgeFormPage, { ...pageProps, form: state, asksConsent }, status);
    if (method === "GET") return showForm(editPledgeForm(language, offer, pledge), pledge?.signed !== undefined);

    const { own, compared } = parsePledgeForm(language, offer, pledge, form);
    const refuse = () => showForm(compared, compared.status === 409 || form.has("consentAsked"), compared.status);
    if (!own.values) return refuse();
    const registration = toRegistration(own.values);
    const signer = { personId: person.id, name: own.values.signer ?? person.name, position: own.values.position };
    const redirect = seeOther(pagePathname(pageContext));
    if (pledge && isSamePledge(pledge, { ...registration, signed: signer })) return redirect;
    if (!compared.values) return refuse();
    if (form.has("correctedAt") && form.get("correctedAt") !== (year.correctedAt ?? ""))
      return showForm(withErrors(compared, { position: registerMessages[language].corrected }), false, 409);
    const next: Pledge = {
      campaignId: year.campaignId,
      year: year.year,
      organisationId: unit.id,
      name: unit.name,
      version: 0,
      allianceId: pledge?.allianceId ?? responsibleAlliance.allianceId,
      ...(pledge?.late && { late: pledge.late }),
      ...registration,
      signed: { ...signer, at: clock.now() },
      ...(isOnPaper && { enteredBy: person.name }),
    };
    await registry.savePledge(next, pledge);
    return redirect;
  });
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
