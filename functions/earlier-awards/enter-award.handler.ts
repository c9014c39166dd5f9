import * as providers from "#functions/adapters/providers.ts";
import { listDeclaredAwards } from "#functions/nominations/eligibility/declared-awards.rules.ts";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import type { FieldInput } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { Id } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { lineageNames, selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { addToDossier, listAwardInNomineeDrafts } from "./add-to-dossier.ts";
import { enterCorrection } from "./correction/enter-correction.ts";
import { answerFormerName } from "./correction/former-names.ts";
import { hasSameFacts } from "./earlier-award.rules.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";
import { entryForm, parseDeclaredAward, toEnteredAward, toEntryInput } from "./entry-form.rules.ts";
import { UnitEntriesPage } from "./entry-lists.page.tsx";
import { findRecordedDuplicate, listUnitEntries, loadUnitAccess } from "./load-entries.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.hasher,
  providers.nominations,
  providers.random,
  providers.registry,
  providers.submissions,
];

type EnterAwardDeps = DepsFrom<typeof dependencies>;
type EnterAwardRequest = SignedInRequest<{ unit: string }>;

/** The unit whose form was posted, and the dossier that the user came from, if any. */
type EntryOrigin = { readonly unit: Organisation; readonly nominationId: Id | undefined };

/**
 * Lists a unit's entered awards and saves a new one as a draft. The form's `id` makes it idempotent. With `submission`,
 * it corrects a line of that paper instead. With `former`, it asks whose that name of a corrected line is.
 */
export function enterAward(deps: EnterAwardDeps, request: EnterAwardRequest): Promise<Reply> {
  if (request.query.has("submission")) return enterCorrection(deps, request);
  if (request.query.has("former")) return answerFormerName(deps, request);
  return retryOnConflict(() => serveEntryForm(deps, request));
}

async function serveEntryForm(deps: EnterAwardDeps, request: EnterAwardRequest): Promise<Reply> {
  const { pageContext, viewer, method, params, query, form } = request;
  const { unit } = await loadUnitAccess(deps, viewer, params.unit);
  const entries = await listUnitEntries(deps, unit.id);

  const at = deps.clock.now();
  const { data: nominationId } = Id.safeParse(form.get("nomination") ?? query.get("nomination"));
  const id = method === "GET" ? deps.random.id("e") : parseEntryId(form);

  const model = entries.find((entry) => entry.id === query.get("from"));
  const loadDefaults = async () =>
    model ? toEntryInput(model, lineageNames([unit])) : loadDeclaredAward(deps, unit, nominationId, entries);

  return serveForm(request, {
    form: entryForm(pageContext.language, unit.name, toLocalDate(at)),
    defaults: method === "GET" ? await loadDefaults() : undefined,
    loadKnown: () => loadKnownNames(deps, unit, nominationId, entries),
    render: (state) => UnitEntriesPage({ unit, entries, nominationId, form: state, id }),
    save: (values) => {
      const entered = { by: viewer.person, at };
      const entry: EarlierAward = {
        id,
        ...toEnteredAward(values, unit),
        files: [],
        state: "draft",
        entered,
        version: 0,
      };
      return saveEntry(deps, request, entry, entries, { unit, nominationId });
    },
  });
}

function parseEntryId(form: URLSearchParams): Id {
  const { data: id } = Id.safeParse(form.get("id"));
  if (id === undefined || parseIdKind(id) !== "earlier-award")
    throw new InvalidInput('Form field "id" is not the id of an earlier award');
  return id;
}

/** Returns the next page, or the form's error if the award is already on record. A repeat saves nothing new. */
async function saveEntry(
  deps: EnterAwardDeps,
  { pageContext: { language }, viewer }: EnterAwardRequest,
  entry: EarlierAward,
  unitEntries: readonly EarlierAward[],
  origin: EntryOrigin,
) {
  const existing = unitEntries.find(({ id }) => id === entry.id);
  if (existing && hasSameFacts(existing, entry)) return listInDossiers(deps, viewer, existing, origin);

  // The user went back to a form that was already used, and entered another award.
  const fresh = existing ? { ...entry, id: deps.random.id("e") } : entry;
  const duplicate = await findRecordedDuplicate(deps, fresh, unitEntries);
  if (duplicate) {
    const { errors } = earlierAwardMessages[language];
    return { errors: { award: errors.duplicate(pastAwardTitle(duplicate, language), duplicate.year) } };
  }

  await deps.earlierAwards.save(fresh);
  return listInDossiers(deps, viewer, fresh, origin);
}

/** Lists the award in the dossier that the user came from, or else in the nominee's drafts. Returns the next page. */
async function listInDossiers(
  deps: EnterAwardDeps,
  viewer: Viewer,
  saved: EarlierAward,
  { unit, nominationId }: EntryOrigin,
): Promise<string> {
  const unitNames = lineageNames([unit]);
  if (nominationId === undefined) {
    await listAwardInNomineeDrafts(deps, viewer, saved, unitNames);
    return routes.earlierAward(saved.id);
  }
  const isAdded = await addToDossier(deps, viewer, nominationId, saved, unitNames);
  return isAdded ? `${routes.nominationDetails(nominationId)}?part=awards` : routes.earlierAward(saved.id);
}

/** Returns the form's input for the first award of a dossier that is not entered yet. */
async function loadDeclaredAward(
  deps: EnterAwardDeps,
  unit: Organisation,
  id: Id | undefined,
  entries: readonly EarlierAward[],
): Promise<FieldInput | undefined> {
  const nomination = id === undefined ? undefined : await deps.nominations.find(id);
  if (nomination?.nominee.organisationId !== unit.id) return undefined;
  const { nominee, earlierAwards } = nomination;
  const unitNames = lineageNames([unit]);
  const entered = selectNomineeHistory(nominee, entries.map(toPastAward), unitNames);
  const [line = ""] = listDeclaredAwards(earlierAwards, [...(await loadPastAwards(deps, nominee)), ...entered]);
  return parseDeclaredAward(nominee, line, unitNames);
}

/** An award counts for a nominee only under her stored name, so the form must take that name as it is. */
async function loadKnownNames(
  deps: EnterAwardDeps,
  unit: Organisation,
  nominationId: Id | undefined,
  entries: readonly EarlierAward[],
): Promise<FieldInput> {
  const declared = await loadDeclaredAward(deps, unit, nominationId, entries);
  const inputs: FieldInput[] = [declared ?? {}, ...entries.map((entry) => toEntryInput(entry, lineageNames([unit])))];
  const listTexts = (field: string) => inputs.flatMap((input) => input[field] ?? []);
  return { name: listTexts("name"), teamName: listTexts("teamName"), namesake: listTexts("namesake") };
}

export const handler = page({
  name: "enter-award",
  for: audiences.dossierReaders,
  run: inject(dependencies, enterAward),
});
