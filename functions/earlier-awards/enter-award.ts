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
import { routes } from "#schemas/routes/routes.ts";
import { selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { addToDossier, listAwardInNomineeDrafts } from "./add-to-dossier.ts";
import { enterCorrection } from "./correction/enter-correction.ts";
import { resolveAwardName } from "./earlier-award.rules.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";
import { entryForm, parseDeclaredAward, toEntryInput } from "./entry-form.rules.ts";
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

/**
 * Lists a unit's entered awards and saves a new one as a draft. The form's `id` makes it idempotent. With `submission`,
 * it corrects a line of that paper instead.
 */
export function enterAward(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ unit: string }>,
): Promise<Reply> {
  const { pageContext, viewer, method, params, query, form } = request;
  if (query.has("submission")) return enterCorrection(deps, request);
  return retryOnConflict(async () => {
    const { unit } = await loadUnitAccess(deps, viewer, params.unit);
    const entries = await listUnitEntries(deps, unit.id);
    const { language } = pageContext;

    const at = deps.clock.now();
    const { data: nominationId } = Id.safeParse(form.get("nomination") ?? query.get("nomination"));
    const id = method === "GET" ? deps.random.id("e") : Id.safeParse(form.get("id")).data;
    if (id === undefined || parseIdKind(id) !== "earlier-award")
      throw new InvalidInput('Form field "id" is not the id of an earlier award');

    const model = entries.find((entry) => entry.id === query.get("from"));
    const loadDefaults = async () =>
      model ? toEntryInput(model) : loadDeclaredAward(deps, unit.id, nominationId, entries);
    return serveForm(request, {
      form: entryForm(language, unit.name, toLocalDate(at)),
      defaults: method === "GET" ? await loadDefaults() : undefined,
      render: (state) => UnitEntriesPage({ unit, entries, nominationId, form: state, id }),
      save: async (values) => {
        const entry: EarlierAward = {
          id,
          organisationId: unit.id,
          nomineeKind: values.who,
          nominee: values.name ?? unit.name,
          ...(values.namesake !== undefined && { namesake: values.namesake }),
          award: values.otherAward === undefined ? values.award : resolveAwardName(values.otherAward),
          year: Number(values.year),
          number: values.number,
          date: values.date,
          issuer: values.issuer,
          files: [],
          state: "draft",
          entered: { by: viewer.person, at },
          version: 0,
        };

        const existing = entries.find((other) => other.id === id);
        if (existing && hasSameFacts(existing, entry)) return listInDossiers(deps, viewer, existing, nominationId);

        // The user went back to a form that was already used, and entered another award.
        const fresh = existing ? { ...entry, id: deps.random.id("e") } : entry;
        const duplicate = await findRecordedDuplicate(deps, fresh, entries);
        if (duplicate) {
          const award = earlierAwardMessages[language].errors.duplicate(
            pastAwardTitle(duplicate, language),
            duplicate.year,
          );
          return { errors: { award } };
        }

        await deps.earlierAwards.save(fresh);
        return listInDossiers(deps, viewer, fresh, nominationId);
      },
    });
  });
}

/** Lists the award in the dossier that the user came from, or else in the nominee's drafts. Returns the next page. */
async function listInDossiers(
  deps: DepsFrom<typeof dependencies>,
  viewer: Viewer,
  saved: EarlierAward,
  nominationId: Id | undefined,
): Promise<string> {
  if (nominationId === undefined) {
    await listAwardInNomineeDrafts(deps, viewer, saved);
    return routes.earlierAward(saved.id);
  }
  const isAdded = await addToDossier(deps, viewer, nominationId, saved);
  return isAdded ? `${routes.nominationDetails(nominationId)}?part=awards` : routes.earlierAward(saved.id);
}

/** Returns the form's input for the first award of a dossier that is not entered yet. */
async function loadDeclaredAward(
  deps: DepsFrom<typeof dependencies>,
  unitId: string,
  id: Id | undefined,
  entries: readonly EarlierAward[],
): Promise<FieldInput | undefined> {
  const nomination = id === undefined ? undefined : await deps.nominations.find(id);
  if (nomination?.nominee.organisationId !== unitId) return undefined;
  const { nominee, earlierAwards } = nomination;
  const entered = selectNomineeAwards(nominee, entries.map(toPastAward), []);
  const [line = ""] = listDeclaredAwards(earlierAwards, [...(await loadPastAwards(deps, nominee)), ...entered]);
  return parseDeclaredAward(nominee, line);
}

const hasSameFacts = (a: EarlierAward, b: EarlierAward): boolean =>
  (["nominee", "namesake", "award", "year", "number", "date", "issuer"] as const).every((name) => a[name] === b[name]);

export const handler = page({
  name: "enter-award",
  for: audiences.dossierReaders,
  run: inject(dependencies, enterAward),
});
