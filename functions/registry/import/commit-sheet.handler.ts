import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Id } from "#schemas/primitives.ts";
import type { RegistryImport, StaffImport } from "#schemas/registry/registry-sheet.ts";
import { answerLoggedAct } from "../answer-logged-act.ts";
import { hasNominationsInProgress, managerActor, loadManagedProvinces } from "../organisations/managed-provinces.ts";
import { seatChangeDependencies } from "../seats/seat-change-deps.ts";
import { hasBlocVotedSince } from "./check-sheet-blocs.ts";
import { commitSheetForm } from "./preview/commit-form.rules.ts";
import { CommitSheetPage, SheetProgressPage } from "./preview/commit-sheet.page.tsx";
import { commitStaff } from "./staff/commit-staff.ts";

/** Time that one request spends writing. The user then sees the progress, and the next request continues. */
const writeBudgetSeconds = 15;

const dependencies = [...seatChangeDependencies, providers.registrySheets];

type CommitDeps = DepsFrom<typeof dependencies>;
type CommitRequest = SignedInRequest<{ sheet: string }>;

type Preview = {
  readonly sheet: RegistryImport;
  readonly lines: Awaited<ReturnType<CommitDeps["registrySheets"]["listLines"]>>;
};

/**
 * Previews a validated spreadsheet import and commits all of it at once. The rows are then written by this page, the
 * next registry change or the sweep, whichever comes first, so a partial import is never visible for long.
 */
export async function commitSheet(deps: CommitDeps, request: CommitRequest): Promise<Reply> {
  const sheet = await loadOwnImport(deps, request);
  if ("staff" in sheet) return commitStaff(deps, request, sheet);

  const lines = await deps.registrySheets.listLines(sheet, request.query.get("after") ?? undefined);
  if (sheet.state === "counted")
    return request.form.has("reason")
      ? compareWithLog(deps, request, sheet)
      : continueWriting(deps, request, { sheet, lines });
  return servePreview(deps, request, { sheet, lines });
}

/** Only its uploader may open an import, and a list of units only while she manages all its provinces. */
async function loadOwnImport(
  deps: CommitDeps,
  { viewer, params }: CommitRequest,
): Promise<RegistryImport | StaffImport> {
  const provinces = await loadManagedProvinces(deps, viewer);
  const { data: id = "" } = Id.safeParse(params.sheet);
  const sheet = id === "" ? undefined : await deps.registrySheets.find(id);

  const isOwn = sheet?.by === viewer.person.id;
  const mayOpen = isOwn && ("staff" in sheet || sheet.provinces.every((province) => provinces.includes(province)));
  if (!mayOpen) throw new NotFound("Spreadsheet import was not found or does not belong to the viewer");
  return sheet;
}

/** Writes more rows of a committed import. The progress page reloads itself until all are written. */
async function continueWriting(deps: CommitDeps, { pageContext }: CommitRequest, preview: Preview): Promise<Reply> {
  const progress = await deps.registrySheets.resumeImport(writeBudgetSeconds, preview.sheet.id);
  if (progress === 1) return htmlReply(pageContext, CommitSheetPage, preview);

  const reply = await htmlReply(pageContext, SheetProgressPage, { progress });
  return { ...reply, headers: { ...reply.headers, refresh: "1" } };
}

function servePreview(deps: CommitDeps, request: CommitRequest, { sheet, lines }: Preview): Promise<Reply> {
  const { pageContext, viewer, path } = request;
  return serveForm(request, {
    form: commitSheetForm(pageContext.language),
    render: (state) => CommitSheetPage({ sheet, lines, form: state }),
    save: async ({ reason }) => {
      const outcome = await commitUnlessStale(deps, sheet, viewer, reason);
      if (outcome === "stale") return htmlReply(pageContext, CommitSheetPage, { sheet, lines, stale: true }, 409);
      return outcome === "already" ? compareWithLog(deps, request, sheet) : path;
    },
  });
}

function compareWithLog(deps: CommitDeps, { pageContext, form, path }: CommitRequest, { id }: RegistryImport) {
  return answerLoggedAct(deps, pageContext, path, {
    form: commitSheetForm(pageContext.language).parse(form),
    isAbout: ({ kind, facts }) => kind === "listed" && facts.sheet === id,
  });
}

async function commitUnlessStale(
  deps: CommitDeps,
  sheet: RegistryImport,
  viewer: SignedInRequest["viewer"],
  reason: string,
): Promise<"already" | "committed" | "stale"> {
  const { registrySheets } = deps;
  try {
    if (await hasBlocVotedSince(deps, sheet)) throw new IllegalMove(`A bloc of import ${sheet.id} has begun to vote`);
    const busy = await mapInBatches(sheet.endingIds ?? [], (unitId) => hasNominationsInProgress(deps, unitId));
    if (busy.includes(true)) throw new IllegalMove(`A unit that import ${sheet.id} ends has submitted a dossier`);

    const facts = { ...toLogFacts(sheet), reason };
    await registrySheets.commit(sheet, { kind: "listed", actor: managerActor(viewer), facts });
    return "committed";
  } catch (error) {
    if (!(error instanceof StaleWrite || error instanceof IllegalMove)) throw error;
    // After a double click, the first request has already committed it.
    const current = await registrySheets.find(sheet.id);
    return current?.state === "counted" ? "already" : "stale";
  }
}

const toLogFacts = ({ id, provinces, counts, blocs }: RegistryImport) => ({
  ...(blocs && { blocs: String(blocs.length) }),
  sheet: id,
  provinces: provinces.join(", "),
  ...Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, String(count)])),
});

export const handler = page({
  name: "commit-sheet",
  for: audiences.provinceManagers,
  run: inject(dependencies, commitSheet),
});
