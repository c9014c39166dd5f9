import * as providers from "#functions/adapters/providers.ts";
import { takesPaperPledge } from "#functions/campaigns/pledge.rules.ts";
import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { locateUnitDossiers } from "#functions/work/located/load-located.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { assertUnchanged } from "../assert-unchanged.ts";
import { listDuplicateUnits } from "./duplicate-units.ts";
import {
  hasNominationsInProgress,
  managerActor,
  requireManagedOrganisation,
  loadManagedProvinces,
} from "./managed-provinces.ts";
import { OrganisationPage } from "./organisation.page.tsx";
import { isEditableOrganisation, withNewName, organisationForm, toOrganisationDetails } from "./organisation.rules.ts";
import { organisationMessages } from "./organisations.messages.ts";
import { renameAlliance } from "./rename-alliance.ts";
import { findSuccessor, withSuccessorLinks } from "./successor.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.sessions,
];

type EditOrganisationDeps = DepsFrom<typeof dependencies>;

/**
 * Handles the page that adds a unit, or corrects or ends an existing one. Resubmitting the form makes no further
 * change.
 */
export function editOrganisation(
  deps: EditOrganisationDeps,
  request: SignedInRequest<{ organisation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, method, params, query } = request;
  return retryOnConflict(async () => {
    const { registry } = deps;
    const id = params.organisation;
    const [provinces, found, holders] = await Promise.all([
      loadManagedProvinces(deps, viewer),
      id === "new" ? undefined : registry.findOrganisation(id),
      id === "new" ? [] : registry.listHoldersByOrganisation(id, toLocalDate(deps.clock.now())),
    ]);
    const existing = id === "new" ? undefined : requireManagedOrganisation(provinces, viewer, found);
    const people = holders.toSorted((a, b) => (a.role.role < b.role.role ? -1 : 1));
    const previousSuccessor =
      existing?.mergedInto === undefined ? undefined : await registry.findOrganisation(existing.mergedInto);
    const dossiers =
      existing && method === "GET"
        ? await locateUnitDossiers(deps, viewer, existing.id, query.get("dossiers") ?? undefined)
        : undefined;
    const entersPledges =
      existing && takesPaperPledge(existing, pageContext.ownAlliance) && findViewerSeat(viewer, ["reviewer"]);
    const thisYear = Number(toLocalDate(deps.clock.now()).slice(0, 4));
    const pageProps = {
      pledgeYears: entersPledges ? (await registry.listCampaignYears()).filter(({ year }) => year >= thisYear) : [],
      existing,
      people,
      dossiers: dossiers && { ...dossiers, now: deps.clock.now() },
    };
    const stored = existing && {
      kind: existing.kind,
      name: existing.name,
      registrationNumber: existing.registrationNumber,
      place: existing.place,
      representative: existing.representative,
      phone: existing.phone,
      until: existing.until,
      heir: previousSuccessor?.name,
    };
    const notice = (["added", "appointed", "ended", "held", "kept"] as const).find(
      (value) => method === "GET" && value === query.get("said"),
    );
    if (
      existing?.kind === "provincial-alliance" &&
      findDeskSeat(viewer) &&
      isInForce(existing, toLocalDate(deps.clock.now()))
    )
      return renameAlliance(deps, request, existing, (form) =>
        OrganisationPage({ ...pageProps, notice, form, canRename: true }),
      );
    if (method === "POST" && existing && !isEditableOrganisation(existing))
      throw new Forbidden(`Organisation ${existing.id} is of a kind that cannot be edited on this page`);
    const province = provinces.length === 1 ? provinces[0] : pageContext.ownAlliance?.province;
    return serveForm(request, {
      form: organisationForm(pageContext.language, provinces, existing),
      stored,
      defaults: stored ? undefined : { kind: "cooperative", province },
      render: (form) => OrganisationPage({ ...pageProps, notice, form }),
      save: async (values, posted) => {
        const { errors } = organisationMessages[pageContext.language];
        const today = toLocalDate(deps.clock.now());
        const { reason = "", heir: successorQuery = "" } = values;
        // Clients of earlier releases send neither field.
        const unsentContact = !request.form.has("phone") && {
          representative: existing?.representative,
          phone: existing?.phone,
        };
        const details = toOrganisationDetails({ ...values, ...unsentContact }, existing);
        const { organisation, isAlreadyAdded } = existing
          ? { organisation: applyCorrection(existing, details), isAlreadyAdded: false }
          : await buildOrganisation(deps, details, today);
        if (isAlreadyAdded) return `${routes.registryOrganisation(organisation.id)}?said=added`;
        const formerKind = existing?.kind === organisation.kind ? undefined : existing?.kind;
        // A revocation is subtracted from the totals of the unit's present kind.
        if (formerKind && (await registry.listPastAwards(id)).some(({ decidedHere }) => decidedHere))
          return { errors: { kind: errors.kindDecided } };
        const keepsIdentity =
          existing?.name === organisation.name &&
          existing.registrationNumber === organisation.registrationNumber &&
          existing.until === undefined;
        const [duplicate] = keepsIdentity ? [] : await listDuplicateUnits(deps, organisation, today);
        if (duplicate && (duplicate.by === "number" || (!values.distinct && organisation.until === undefined))) {
          const form = withErrors(
            posted,
            duplicate.by === "number" ? { registrationNumber: errors.numberTaken } : { name: errors.taken },
          );
          return htmlReply(pageContext, OrganisationPage, { ...pageProps, form, duplicate }, 422);
        }
        const successor = await findSuccessor(deps, {
          organisation,
          successorQuery,
          today,
          previousSuccessor,
        });
        if (successorQuery !== "" && !successor) return { errors: { heir: errors.heir } };
        // Read first, so that it covers every submission that the check misses.
        const seenSubmitCount =
          organisation.until === undefined ? undefined : await deps.nominations.getSubmitCount(organisation.id);
        if (seenSubmitCount && (await hasNominationsInProgress(deps, organisation.id)))
          return { errors: { until: errors.busy } };
        const organisations = withSuccessorLinks(organisation, successor, previousSuccessor);
        // A resubmitted correction changes nothing, so nothing is written.
        if (!existing || canonicalJson(organisations[0] ?? {}) !== canonicalJson(existing))
          await registry.saveEdit(
            { organisations },
            {
              kind: existing ? "corrected" : "added",
              precondition: assertUnchanged(existing, () => registry.findOrganisation(organisation.id)),
              seenSubmitCount,
              actor: managerActor(viewer),
              facts: {
                name: organisation.name,
                organisation: organisation.id,
                reason,
                ...(formerKind && { formerKind }),
              },
            },
          );
        return `${routes.registryOrganisation(organisation.id)}?said=${existing ? "kept" : "added"}`;
      },
    });
  });
}

function applyCorrection(
  existing: Organisation,
  details: Omit<Organisation, "from" | "id" | "joining" | "predecessors" | "sample">,
): Organisation {
  const { id, from, predecessors, sample, joining, formerly, replaced } = existing;
  const unchanged = {
    id,
    from,
    predecessors,
    sample,
    ...(joining && { joining }),
    ...(formerly && { formerly }),
    ...(replaced && { replaced }),
  };
  return { ...unchanged, ...details, ...withNewName(existing, details.name) };
}

/**
 * Derives the id from the name and the day, so that a form sent twice finds its own unit. If a unit with other details
 * has that id, the next one is tried.
 */
async function buildOrganisation(
  { hasher, registry }: Pick<Deps, "hasher" | "registry">,
  details: Pick<
    Organisation,
    "kind" | "name" | "phone" | "place" | "province" | "registrationNumber" | "representative"
  >,
  today: LocalDate,
): Promise<{ readonly organisation: Organisation; readonly isAlreadyAdded: boolean }> {
  const idParts = [details.kind, normaliseForSearch(details.name), details.province, today];
  for (let seed = JSON.stringify(idParts); ; seed += " again") {
    const id = `o-${hasher(seed).slice(0, 16)}`;
    const found = await registry.findOrganisation(id);
    const isAlreadyAdded = (["name", "phone", "place", "registrationNumber", "representative"] as const).every(
      (fact) => found?.[fact] === details[fact],
    );
    if (!found || isAlreadyAdded) {
      const organisation = { ...details, id, from: today, predecessors: [], sample: false };
      return { organisation, isAlreadyAdded };
    }
  }
}

export const handler = page({
  name: "edit-organisation",
  for: audiences.provinceManagers,
  run: inject(dependencies, editOrganisation),
});
