import * as providers from "#functions/adapters/providers.ts";
import type { ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { type FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger, mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { answerLoggedAct } from "../answer-logged-act.ts";
import { proposedPath } from "../second-approval/proposed-path.rules.ts";
import { findLastActivityDay, previewMergeEffects } from "./merge-effects.ts";
import { mergeMessages } from "./merge.messages.ts";
import { MergePage } from "./merge.page.tsx";
import { isResultOf, listUnmergeable, mergeForm, toSuccessor } from "./merge.rules.ts";
import { PreviewMergePage } from "./preview-merge.page.tsx";
import { proposeMerger } from "./propose-merger.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

type MergeDeps = DepsFrom<typeof dependencies>;
type MergeValues = ValuesOf<typeof mergeForm>;
type Preview = Parameters<typeof PreviewMergePage>[0];

/**
 * Merges several alliances into one from a given day, in three steps: form, preview and confirmation. If any of them
 * has a cluster voter, a second approval is needed.
 */
export async function mergeAlliances(deps: MergeDeps, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, method, form } = request;
  const today = toLocalDate(deps.clock.now());
  const alliances = await deps.registry.listAlliances();
  const definition = mergeForm(pageContext.language, alliances, today);

  const step = method === "POST" ? form.getAll("step").join() : "";
  const parsed = definition.parse(form);
  const merged = step === "merge" ? alliances.find((alliance) => isResultOf(alliance, parsed)) : undefined;
  if (merged) return compareWithLog(deps, request, parsed, merged);

  const pageProps = {
    unmergeable: listUnmergeable(alliances, today),
    planned: alliances.filter((alliance) => isPendingMerger(alliance, today)),
  };
  return serveForm(request, {
    form: definition,
    isGoingBack: step === "edit",
    render: (state) => MergePage({ ...pageProps, form: state }),
    save: async (values, posted) => {
      const activityDay = await findContradictingActivity(deps, values, today);
      if (activityDay !== undefined) {
        const { contradicted } = mergeMessages[pageContext.language].errors;
        return { errors: { from: contradicted(formatShortDate(activityDay)) } };
      }

      const preview = { ...(await loadPreview(deps, values, alliances)), form: posted };
      if (step !== "merge") return htmlReply(pageContext, PreviewMergePage, preview);
      return confirmMerger(deps, request, preview, values.reason);
    },
  });
}

/** Returns the last day on which one of the alliances acted, if a backdated merger would have ended it by then. */
async function findContradictingActivity(
  deps: MergeDeps,
  { members, from }: MergeValues,
  today: LocalDate,
): Promise<LocalDate | undefined> {
  const lastDay = from < today ? await findLastActivityDay(deps, members, from) : undefined;
  return lastDay !== undefined && from <= lastDay ? lastDay : undefined;
}

async function loadPreview(deps: MergeDeps, values: MergeValues, alliances: readonly Organisation[]) {
  const successor = toSuccessor(values, alliances);
  const predecessors = successor.predecessors.flatMap((id) => alliances.find((alliance) => alliance.id === id) ?? []);

  const [effects, { version }] = await Promise.all([
    previewMergeEffects(deps, successor, predecessors),
    deps.seatChanges.getLogHead(),
  ]);
  return { successor, predecessors, effects, formVersion: String(version) };
}

async function confirmMerger(
  deps: MergeDeps,
  request: AuthorisedRequest,
  preview: Preview,
  reason: string,
): Promise<Reply> {
  const { pageContext, viewer, seat, form } = request;
  const { successor, predecessors, effects } = preview;
  const merges = { heir: successor, before: predecessors.map(({ name }) => name) };

  const needsApproval = effects.seats.some(({ role }) => role === "cluster-voter");
  if (!needsApproval) {
    const isSaved = await saveMerger(deps, successor, {
      actor: actorFromSeat(seat),
      facts: mergerLogFacts(merges, reason),
    });
    return isSaved ? seeOther(routes.registryLog()) : compareWithLog(deps, request, preview.form, successor);
  }

  const proposed = await proposeMerger(deps, request, { merges, reason, formVersion: form.get("shown") ?? "" });
  if (proposed.outcome === "proposed") return seeOther(proposedPath(viewer, proposed.proposal));
  return htmlReply(pageContext, PreviewMergePage, { ...preview, noApprover: true }, 409);
}

/** Returns false if one of the alliances has merged or ended meanwhile. */
async function saveMerger(
  { registry }: Pick<Deps, "registry">,
  successor: Organisation,
  audit: Parameters<Deps["registry"]["mergeAlliances"]>[1],
): Promise<boolean> {
  try {
    await registry.mergeAlliances(successor, audit);
    return true;
  } catch (error) {
    if (error instanceof IllegalMove) return false;
    throw error;
  }
}

async function compareWithLog(
  deps: MergeDeps,
  { pageContext }: AuthorisedRequest,
  form: FormState,
  { id, name, predecessors }: Organisation,
): Promise<Reply> {
  // The id holds only the province and the day, so another merger may have it.
  const stored = await deps.registry.findOrganisation(id);
  return answerLoggedAct(deps, pageContext, routes.registryLog(), {
    form,
    isAbout: ({ kind, facts }) => kind === "merged" && facts.organisation === id,
    isSame: () => stored?.name === name && stored.predecessors.join() === predecessors.join(),
  });
}

export const handler = page({
  name: "merge-alliances",
  for: audiences.administrators,
  run: inject(dependencies, mergeAlliances),
});
