import * as providers from "#functions/adapters/providers.ts";
import type { ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import { hasVisibleText, type Language, Line } from "#schemas/primitives.ts";
import type { Cluster, Organisation, PersonRole } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import { isRegistrationNumber, matchUnits } from "../organisations/duplicate-unit.rules.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";
import { findReviewedAlliance, parseBlocYear, saveBlocs } from "./bloc-alliance.ts";
import { blocForm, checkBloc } from "./bloc-form.rules.ts";
import { newBlocId } from "./bloc-names.rules.ts";
import { BlocPage } from "./bloc.page.tsx";
import { type BlocYear, blocLimits, hasSameMembers } from "./bloc.rules.ts";
import { blocMessages } from "./blocs.messages.ts";
import { loadBlocYear } from "./load-bloc-year.ts";

const dependencies = [providers.clock, providers.hasher, providers.registry, providers.sessions];
type EditDeps = DepsFrom<typeof dependencies>;
type BlocRequest = SignedInRequest<{ year: string; bloc: string }>;
type BlocValues = ValuesOf<typeof blocForm>;

/** The units that the reviewer typed, one a line. `unknown` is the first line that names none, or several. */
type TypedUnits = { readonly units: Organisation[]; readonly unknown: string | undefined };

type BlocEdit = {
  readonly seat: PersonRole;
  readonly blocYear: BlocYear;
  /** Undefined for a new bloc. */
  readonly before: Cluster | undefined;
  readonly added: TypedUnits;
};

const maxUnitNameChars = 200;

/** Lets a province's reviewer add, correct or dissolve one of its blocs. */
export function editBloc(deps: EditDeps, request: BlocRequest): Promise<Reply> {
  return retryOnConflict(() => serveBloc(deps, request));
}

async function serveBloc(deps: EditDeps, request: BlocRequest): Promise<Reply> {
  const { pageContext, params, query, viewer, form, method } = request;
  const { language } = pageContext;
  const reviewed = await findReviewedAlliance(deps, viewer, query);
  if (!reviewed) throw new NotFound("The viewer does not review for the requested alliance");
  const { alliance, seat } = reviewed;

  const blocYear = await loadBlocYear(deps, alliance.id, parseBlocYear(params.year));
  const before = blocYear.blocs.find(({ id }) => id === params.bloc);
  if (!before && params.bloc !== "new") return answerForDissolved(deps, request, alliance, blocYear);

  const members = await loadMembers(deps, before);
  const added = await findTypedUnits(deps, alliance, method === "POST" ? form.get("added") : "");
  const edit = { seat, blocYear, before, added };
  if (isAlreadySaved(deps, edit, form)) return seeOther(blocsPath(blocYear));

  return serveForm(request, {
    form: blocForm(language, alliance, members),
    stored: before && { name: before.name, leader: before.leader, deputy: before.deputy, members: before.members },
    defaults: before ? undefined : { leader: blocYear.allianceId },
    render: (state) => BlocPage({ year: blocYear, form: state, isNew: !before }),
    save: (values) => saveBloc(deps, edit, values, language),
  });
}

/** The form that dissolved a bloc may arrive twice. Any other unknown bloc is not found. */
async function answerForDissolved(
  { registry }: EditDeps,
  { pageContext, method, form, params }: BlocRequest,
  alliance: Organisation,
  blocYear: BlocYear,
): Promise<Reply> {
  const { allianceId, year } = blocYear;
  const bloc = await registry.findCluster(params.bloc, year);
  if (!bloc?.dissolved || bloc.allianceId !== allianceId)
    throw new NotFound(`Alliance ${allianceId} has no such bloc in ${year}`);

  const isEdit = method === "POST" && !form.has("dissolve");
  if (!isEdit) return seeOther(blocsPath(blocYear));
  return notRecorded(pageContext, blocsPath(blocYear), {
    form: blocForm(pageContext.language, alliance, []).parse(form),
  });
}

async function loadMembers({ registry }: EditDeps, bloc: Cluster | undefined): Promise<Organisation[]> {
  const members = await registry.findOrganisations(bloc?.members ?? []);
  return members.toSorted((a, b) => compareUnitNames(a.name, b.name));
}

/** Detects a resubmitted form: a stored bloc is already as the form describes it. */
function isAlreadySaved(deps: EditDeps, edit: BlocEdit, form: URLSearchParams): boolean {
  const { blocYear, before, added } = edit;
  if (added.unknown !== undefined || form.has("dissolve")) return false;

  const posted = buildBloc(deps, edit, {
    name: Line.parse(form.get("name") ?? ""),
    leader: form.get("leader") ?? "",
    deputy: form.getAll("deputy").find((id) => id !== ""),
    members: form.getAll("members"),
  });
  const candidates = before ? [before] : blocYear.blocs;
  return candidates.some((bloc) => bloc.name === posted.name && hasSameMembers(bloc, posted));
}

async function saveBloc(deps: EditDeps, edit: BlocEdit, values: BlocValues, language: Language) {
  const { seat, blocYear, before, added } = edit;
  if (added.unknown !== undefined) return { errors: { added: blocMessages[language].form.unknown(added.unknown) } };

  const bloc = before && values.dissolve ? { ...before, dissolved: true as const } : buildBloc(deps, edit, values);
  const addedNames = new Map(added.units.map(({ id, name }) => [id, name]));
  const errors = checkBloc(bloc, blocYear, addedNames, language);
  if (errors) return { errors };

  await saveBlocs(deps, seat, blocYear, [bloc]);
  return blocsPath(blocYear);
}

function buildBloc(
  { hasher }: EditDeps,
  { blocYear, before, added }: BlocEdit,
  { name, leader, deputy, members: keptIds = [] }: Pick<BlocValues, "deputy" | "leader" | "members" | "name">,
): Cluster {
  return {
    id: before?.id ?? newBlocId(blocYear, name, hasher),
    allianceId: blocYear.allianceId,
    year: blocYear.year,
    name,
    leader,
    members: [...new Set([...keptIds, ...added.units.map(({ id }) => id)])],
    ...(deputy !== undefined && { deputy }),
  };
}

async function findTypedUnits(deps: EditDeps, { province }: Organisation, text: string | null): Promise<TypedUnits> {
  const lines = (text ?? "")
    .split("\n")
    .filter(hasVisibleText)
    .slice(0, blocLimits.maxMembers + 1)
    .map((line) => Line.parse(line).slice(0, maxUnitNameChars));
  const found = await mapInBatches(lines, (line) => findOnlyUnit(deps, province, line));

  return {
    units: found.filter((unit) => unit !== undefined),
    unknown: lines.find((_, index) => !found[index]),
  };
}

/** Finds the one unit that a name or a registration number means. The exact spelling takes precedence. */
async function findOnlyUnit(
  { clock, registry }: EditDeps,
  province: string,
  text: string,
): Promise<Organisation | undefined> {
  const typed = { name: text, province, ...(isRegistrationNumber(text) && { registrationNumber: text }) };
  const similar = await registry.listSimilarUnits(typed, toLocalDate(clock.now()));
  const units = await registry.findOrganisations(similar.map(({ id }) => id));

  const matches = units.filter((unit) => isEditableOrganisation(unit) && matchUnits(unit, typed) !== "letters");
  const exactMatches = matches.filter((unit) => unit.name === text);
  const best = exactMatches.length > 0 ? exactMatches : matches;
  return best.length === 1 ? best[0] : undefined;
}

export const handler = page({
  name: "edit-bloc",
  for: audiences.reviewers,
  run: inject(dependencies, editBloc),
});
