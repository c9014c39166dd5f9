import * as providers from "#functions/adapters/providers.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { Line } from "#schemas/primitives.ts";
import type { CampaignYear, Pledge } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { UnitNamePart } from "#schemas/registry/unit-search.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { type OwnAlliance } from "#schemas/runtime/env.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import { matchesSearch } from "#schemas/values/normalise-text.ts";
import { findResponsibleAlliance } from "../home-alliance.ts";
import { lateAdmissionMail } from "../pledge.mails.ts";
import { lateAdmissionMessages } from "./late.messages.ts";
import { LateAdmissionPage, lateAdmissionForm } from "./late.page.tsx";

const dependencies = [providers.clock, providers.mailer, providers.publicUrl, providers.registry];

type AdmitLateDeps = DepsFrom<typeof dependencies>;

/** A unit that may register for a campaign year after its deadline, and the alliance that is responsible for it. */
type Admission = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly allianceId: Pledge["allianceId"];
  readonly reason: string;
};

const maxSearchChars = 80;

/**
 * Handles the page on which the desk lets a unit register after the deadline. A reason is required; if the unit was
 * already admitted, the first reason is kept.
 */
export async function admitLate(deps: AdmitLateDeps, request: SignedInRequest<{ campaign: string }>): Promise<Reply> {
  const { pageContext, viewer, params, query, form } = request;
  const fields = request.method === "POST" ? form : query;
  const search = readSearchTerm(fields);
  const where = fields.has("anywhere") ? "anywhere" : "end";

  const [years, searchResult] = await Promise.all([
    deps.registry.listCampaignYears(),
    searchUnits(deps, search, where, pageContext.ownAlliance),
  ]);
  const { found } = searchResult;
  const year = years.find(({ id }) => id === params.campaign);
  if (!year) throw new NotFound("Campaign year was not found");

  const judge = await loadJudge(deps, viewer);
  const isOwnUnit = (unit: Organisation) => isOwnDeskCase(toCollectiveCase(unit), judge);
  const others = found.filter((unit) => !isOwnUnit(unit));

  return serveForm(request, {
    // The viewer's own unit is not offered. If it is posted anyway, the form accepts it, so that `save` can say why not.
    form: lateAdmissionForm(pageContext.language, request.method === "GET" ? others : found),
    defaults: { unit: others.length === 1 ? others[0]?.id : undefined },
    render: (state) =>
      LateAdmissionPage({ year, search, where, ...searchResult, own: found.filter(isOwnUnit), form: state }),
    save: async (values, posted) => {
      const { errors } = lateAdmissionMessages[pageContext.language];
      const unit = found.find(({ id }) => id === values.unit);
      const responsibleAlliance = unit && (await findResponsibleAlliance(deps, unit));
      if (!unit || !responsibleAlliance) return { errors: { unit: errors.noAlliance } };
      if (isOwnUnit(unit)) return { errors: { unit: errors.ownUnit }, status: 403 };

      const { allianceId } = responsibleAlliance;
      const { reason } = values;
      const late = await retryOnConflict(() => admitUnit(deps, request, { year, unit, allianceId, reason }));
      if (late === "already-signed") return { errors: { unit: errors.signed } };

      const path = `${routes.campaigns()}?year=${year.id}&alliance=${allianceId}`;
      if (late.reason === reason) return path;
      return notRecorded(pageContext, path, { form: posted, answered: { name: late.by, at: late.at } });
    },
  });
}

/** The rules on conflicts of interest judge a nomination, so the unit is described as its own nominee. */
function toCollectiveCase({ id, name }: Organisation) {
  return { nominee: { kind: "collective", name, organisationId: id }, ownerId: id, allianceId: undefined } as const;
}

/** Stores an unsigned pledge that carries the admission, and emails those who can sign it. Returns the admission that stands. */
async function admitUnit(
  deps: AdmitLateDeps,
  { viewer, pageContext }: Pick<SignedInRequest, "pageContext" | "viewer">,
  { year, unit, allianceId, reason }: Admission,
): Promise<"already-signed" | NonNullable<Pledge["late"]>> {
  const [existing] = await deps.registry.findPledges(year, [unit.id]);
  if (existing?.signed) return "already-signed";

  const late = existing?.late ?? { reason, by: viewer.person.name, at: deps.clock.now() };
  const pledge: Pledge = {
    campaignId: year.campaignId,
    year: year.year,
    organisationId: unit.id,
    name: unit.name,
    late,
    version: 0,
    allianceId,
    titles: [],
    targets: [],
  };
  const office = pageContext.ownAlliance?.name;
  const mails = await buildAdmissionMails(deps, year, unit, { reason: late.reason, office });

  if (!existing) await deps.registry.savePledge(pledge, undefined, mails);
  await deps.mailer.send(...mails);
  return late;
}

const readSearchTerm = (fields: URLSearchParams): string => Line.parse(fields.get("q") ?? "").slice(0, maxSearchChars);

/** Searches for units that can sign a pledge, by part of the unit's name or by an officer's name. */
async function searchUnits(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  search: string,
  where: UnitNamePart,
  own: OwnAlliance | undefined,
): Promise<{ readonly found: readonly Organisation[]; readonly more: boolean }> {
  if (search === "") return { found: [], more: false };

  const today = toLocalDate(clock.now());
  const [officers, alliances, named] = await Promise.all([
    registry.searchHolders(search, today, { where, role: "officer" }),
    registry.listAlliances(),
    // A unit without an officer can pledge only on paper.
    own && registry.searchUnits(own.province, today, search),
  ]);

  const { names = [], total = 0 } = named ?? {};
  const ids = [...new Set([...officers.holders.map(({ role }) => role.organisationId), ...names.map(({ id }) => id)])];
  const units = await registry.findOrganisations(ids);

  const matchingAlliances = alliances.filter(
    (alliance) => isInForce(alliance, today) && !ids.includes(alliance.id) && matchesSearch(alliance.name, search),
  );
  const found = [...units, ...matchingAlliances].toSorted((a, b) => compareUnitNames(a.name, b.name));
  return { found, more: officers.hasMore || total > names.length };
}

async function buildAdmissionMails(
  { registry, clock, publicUrl }: AdmitLateDeps,
  year: CampaignYear,
  unit: Organisation,
  { reason, office }: { readonly reason: string; readonly office: string | undefined },
): Promise<Mail[]> {
  const holders = await registry.listHoldersByOrganisation(unit.id, toLocalDate(clock.now()));
  const signers = holders.filter(({ role }) => ["officer", "cluster-voter"].includes(role.role));
  const url = `${publicUrl}${routes.campaignUnit(year.id, unit.id)}`;
  return signers.map(({ person }) => lateAdmissionMail(year, { unit, to: person, url, reason }, office));
}

export const handler = page({
  name: "admit-late",
  for: audiences.desk,
  run: inject(dependencies, admitLate),
});
