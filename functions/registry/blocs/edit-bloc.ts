import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import { hasVisibleText, Line } from "#schemas/primitives.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { compareUnitNames } from "#schemas/values/name-order.ts";
import { isRegistrationNumber, matchUnits } from "../organisations/duplicate-unit.rules.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";
import { findReviewedAlliance, parseBlocYear, saveBlocs } from "./bloc-alliance.ts";
import { blocForm, checkBloc } from "./bloc-form.rules.ts";
import { newBlocId } from "./bloc-names.rules.ts";
import { BlocPage } from "./bloc.page.tsx";
import { blocLimits, hasSameMembers } from "./bloc.rules.ts";
import { blocMessages } from "./blocs.messages.ts";
import { loadBlocYear } from "./load-bloc-year.ts";

const dependencies = [providers.clock, providers.hasher, providers.registry, providers.sessions];
type EditDeps = DepsFrom<typeof dependencies>;
type BlocRequest = SignedInRequest<{ year: string; bloc: string }>;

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

  const stored = await loadBlocYear(deps, alliance.id, parseBlocYear(params.year));
  const { allianceId, year, blocs } = stored;
  const before = blocs.find(({ id }) => id === params.bloc);
  if (!before && params.bloc !== "new") {
    const gone = await deps.registry.findCluster(params.bloc, year);
    if (gone?.dissolved && gone.allianceId === allianceId) return seeOther(blocsPath(stored));
    throw new NotFound(`Alliance ${allianceId} has no such bloc in ${year}`);
  }

  const members = (await deps.registry.findOrganisations(before?.members ?? [])).toSorted((a, b) =>
    compareUnitNames(a.name, b.name),
  );
  const added = await findTypedUnits(deps, alliance, method === "POST" ? form.get("added") : "");
  const toBloc = (name: string, leader: string, deputy: string | undefined, kept: readonly string[]): Cluster => ({
    id: before?.id ?? newBlocId(stored, name, deps.hasher),
    allianceId,
    year,
    name,
    leader,
    members: [...new Set([...kept, ...added.units.map(({ id }) => id)])],
    ...(deputy !== undefined && { deputy }),
  });

  const posted = toBloc(
    Line.parse(form.get("name") ?? ""),
    form.get("leader") ?? "",
    form.getAll("deputy").find((id) => id !== ""),
    form.getAll("members"),
  );
  // A form that arrives twice has already been saved.
  const isSaved = (before ? [before] : blocs).some((one) => one.name === posted.name && hasSameMembers(one, posted));
  if (isSaved && added.unknown === undefined && !form.has("dissolve")) return seeOther(blocsPath(stored));

  return serveForm(request, {
    form: blocForm(language, alliance, members),
    stored: before && {
      name: before.name,
      leader: before.leader,
      deputy: before.deputy,
      members: before.members,
    },
    defaults: before ? undefined : { leader: allianceId },
    render: (state) => BlocPage({ year: stored, form: state, isNew: !before }),
    save: async ({ name, leader, deputy, members: kept = [], dissolve }) => {
      if (added.unknown !== undefined) return { errors: { added: blocMessages[language].form.unknown(added.unknown) } };

      const bloc = before && dissolve ? { ...before, dissolved: true as const } : toBloc(name, leader, deputy, kept);
      const errors = checkBloc(bloc, stored, new Map(added.units.map((unit) => [unit.id, unit.name])), language);
      if (errors) return { errors };

      await saveBlocs(deps, seat, stored, [bloc]);
      return blocsPath(stored);
    },
  });
}

/** Finds the province's unit for each line. `unknown` is the first line that names none, or several. */
async function findTypedUnits(
  { clock, registry }: EditDeps,
  { province }: Organisation,
  text: string | null,
): Promise<{ readonly units: Organisation[]; readonly unknown: string | undefined }> {
  const lines = (text ?? "")
    .split("\n")
    .filter(hasVisibleText)
    .slice(0, blocLimits.maxMembers + 1)
    .map((line) => Line.parse(line).slice(0, 200));
  const found = await mapInBatches(lines, async (name) => {
    const typed = {
      name,
      province,
      ...(isRegistrationNumber(name) && { registrationNumber: name }),
    };
    const similar = await registry.listSimilarUnits(typed, toLocalDate(clock.now()));
    const units = (await registry.findOrganisations(similar.map(({ id }) => id))).filter(
      (unit) => isEditableOrganisation(unit) && matchUnits(unit, typed) !== "letters",
    );
    const exact = units.filter((unit) => unit.name === name);
    const [unit, second] = exact.length > 0 ? exact : units;
    return second ? undefined : unit;
  });
  return {
    units: found.filter((unit) => unit !== undefined),
    unknown: lines.find((_, index) => !found[index]),
  };
}

export const handler = page({
  name: "edit-bloc",
  for: audiences.reviewers,
  run: inject(dependencies, editBloc),
});
