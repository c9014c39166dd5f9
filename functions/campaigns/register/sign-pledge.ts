import { defaultPledgeTargets } from "../../../schemas/catalogue/default-targets.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import type { PageRequest } from "../../platform/page.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { type Consent, readConsent } from "../../platform/pure/consent.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { clusterSeat } from "../../../schemas/rules/cluster.rules.ts";
import { findResponsibleAlliance } from "../home-alliance.ts";
import { registrationState } from "../pledge.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import { PledgeFormPage } from "./register.page.tsx";
import {
  type PredefinedTarget,
  toPledgeForm,
  parsePledgeForm,
  type PledgeFormError,
  type PledgeForm,
  readPledgeForm,
} from "./register.rules.ts";
import { PledgeStatusPage } from "./registration.page.tsx";

/** The campaign year, the unit being registered and its signer. */
type PledgeContext = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
};

/**
 * Shows the pledge form on GET and stores the signed pledge on POST. Until the deadline a unit may
 * sign again, and the latest version counts. Resubmitting the same form changes nothing.
 */
export const signPledge =
  (deps: Pick<Deps, "clock" | "registry">) =>
  async (
    {
      pageContext,
      method,
      form,
      query,
    }: Pick<PageRequest, "form" | "pageContext" | "method" | "query">,
    { year, unit, person }: PledgeContext,
  ): Promise<Reply> => {
    const { registry, clock } = deps;
    const loadPledge = async () => (await registry.findPledges(year, [unit.id])).at(0);
    const responsibleAlliance = await findResponsibleAlliance(deps)(unit);
    if (!responsibleAlliance)
      throw new NotFound(`No alliance is responsible for organisation ${unit.id}`);
    const [pledge, predefined] = await Promise.all([
      loadPledge(),
      loadPredefinedTargets(deps, year, unit, responsibleAlliance),
    ]);
    const open = registrationState(year, pledge, toLocalDate(clock.now())) !== "over";
    const showForm = (
      formInput: PledgeForm,
      consent: Consent,
      errors: readonly PledgeFormError[] = [],
    ) =>
      htmlReply(
        PledgeFormPage({
          pageContext,
          year,
          unit,
          person,
          pledge,
          errors,
          consent,
          form: formInput,
          predefined,
        }),
        errors.length > 0 || consent === "missing" ? 422 : 200,
      );
    if (!open || (method === "GET" && pledge?.signed && !query.has("edit")))
      return htmlReply(
        PledgeStatusPage({ pageContext, year, unit, pledge, open }),
        method === "POST" && !pledge?.signed ? 409 : 200,
      );
    if (method === "GET") {
      const prefilled = toPledgeForm(pledge, predefined);
      return showForm(prefilled, prefilled.titles.length > 0 ? "asked" : "not-asked");
    }

    const formInput = readPledgeForm(form);
    const parsed = parsePledgeForm(formInput);
    const consent = readConsent(form);
    if (parsed.outcome === "incomplete") return showForm(formInput, consent, parsed.errors);
    if (consent === "missing") return showForm(formInput, consent);
    const signer = { personId: person.id, name: person.name, position: parsed.position };
    await retryOnConflict(async (attempt) => {
      const existing = attempt === 1 ? pledge : await loadPledge();
      if (existing && isSamePledge(existing, { ...parsed.registered, signed: signer })) return;
      const next: Pledge = {
        campaignId: year.campaignId,
        year: year.year,
        organisationId: unit.id,
        name: unit.name,
        version: 0,
        allianceId: existing?.allianceId ?? responsibleAlliance.allianceId,
        ...(existing?.late && { late: existing.late }),
        ...parsed.registered,
        signed: { ...signer, at: clock.now() },
      };
      await registry.savePledge(next, existing);
    });
    return seeOther(pagePathname(pageContext));
  };

/**
 * Loads the targets to offer a unit: the criteria of its cluster's scoring scale if there is one,
 * otherwise the defaults.
 */
const loadPredefinedTargets = async (
  { registry }: Pick<Deps, "registry">,
  { year }: CampaignYear,
  { kind }: Organisation,
  responsibleAlliance: Pick<Pledge, "allianceId">,
): Promise<readonly PredefinedTarget[]> => {
  const [clusters, scales] = await Promise.all([
    registry.listClusters(year),
    registry.listScales(year),
  ]);
  const { clusterId } = clusterSeat(clusters, responsibleAlliance);
  const scale = scales.find((candidate) => candidate.clusterId === clusterId);
  return (
    scale?.criteria.map(({ name, unit, target }) => ({ name, unit, target })) ??
    defaultPledgeTargets(kind)
  );
};

const isSamePledge = (
  { titles, targets, signed }: Pledge,
  other: Pick<Pledge, "targets" | "titles"> & {
    readonly signed: Omit<NonNullable<Pledge["signed"]>, "at">;
  },
): boolean =>
  signed !== undefined &&
  canonicalJson({ titles, targets, signed }) ===
    canonicalJson({ ...other, signed: { ...other.signed, at: signed.at } });
