import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger, mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { proposeChange } from "../second-approval/propose-change.ts";
import { findLastActivityDay, previewMergeEffects } from "./merge-effects.ts";
import { mergeMessages } from "./merge.messages.ts";
import { MergePage } from "./merge.page.tsx";
import { isResultOf, listUnmergeable, mergeForm, toSuccessor } from "./merge.rules.ts";
import { PreviewMergePage } from "./preview-merge.page.tsx";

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

/**
 * Merges several alliances into one from a given day, in three steps: form, preview and confirmation. If any of them
 * has a cluster voter, a second approval is needed.
 */
export async function mergeAlliances(deps: MergeDeps, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, viewer, seat: administrator, method, form } = request;
  const { registry, clock } = deps;
  const today = toLocalDate(clock.now());
  const alliances = await registry.listAlliances();
  const definition = mergeForm(pageContext.language, alliances, today);
  const step = method === "POST" ? form.getAll("step").join() : "";
  if (step === "merge" && alliances.some((alliance) => isResultOf(alliance, definition.parse(form))))
    return seeOther(routes.registryLog());
  const pageProps = {
    unmergeable: listUnmergeable(alliances, today),
    planned: alliances.filter((alliance) => isPendingMerger(alliance, today)),
  };
  return serveForm(request, {
    form: definition,
    isGoingBack: step === "edit",
    render: (state) => MergePage({ ...pageProps, form: state }),
    save: async (values, posted) => {
      const { members, from, reason } = values;
      const lastActivityDay = from < today ? await findLastActivityDay(deps, members, from) : undefined;
      if (lastActivityDay !== undefined && from <= lastActivityDay) {
        const { contradicted } = mergeMessages[pageContext.language].errors;
        return { errors: { from: contradicted(formatShortDate(lastActivityDay)) } };
      }
      const successor = toSuccessor(values, alliances);
      const predecessors = successor.predecessors.flatMap(
        (id) => alliances.find((alliance) => alliance.id === id) ?? [],
      );
      const [effects, { version }] = await Promise.all([
        previewMergeEffects(deps, successor, predecessors),
        deps.seatChanges.getLogHead(),
      ]);
      const previewProps = {
        successor,
        predecessors,
        effects,
        form: posted,
        formVersion: String(version),
      };
      if (step !== "merge") return htmlReply(pageContext, PreviewMergePage, previewProps);

      const merges = { heir: successor, before: predecessors.map(({ name }) => name) };
      if (!effects.seats.some(({ role }) => role === "cluster-voter")) {
        await saveMerger(deps, successor, {
          actor: actorFromSeat(administrator),
          facts: mergerLogFacts(merges, reason),
        });
        return routes.registryLog();
      }
      const { person } = viewer;
      const proposed = await proposeChange(deps, {
        by: { person, seat: administrator },
        seat: administrator,
        leaving: person,
        next: person,
        signsAs: undefined,
        reason,
        formVersion: form.get("shown") ?? "",
        merges,
      });
      return proposed.outcome === "proposed"
        ? `${routes.registry()}?proposed=${proposed.proposal.id}#proposals`
        : htmlReply(pageContext, PreviewMergePage, { ...previewProps, noApprover: true }, 409);
    },
  });
}

/** Stores a merger, treating a resubmitted form as success. */
async function saveMerger(
  { registry }: Pick<Deps, "registry">,
  successor: Organisation,
  audit: Parameters<Deps["registry"]["mergeAlliances"]>[1],
): Promise<void> {
  try {
    await registry.mergeAlliances(successor, audit);
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    // The id holds only the province and the day, so another merger may have it.
    const stored = await registry.findOrganisation(successor.id);
    const isResubmission =
      stored?.name === successor.name && stored.predecessors.join() === successor.predecessors.join();
    if (!isResubmission) throw error;
  }
}

export const handler = page({
  name: "merge-alliances",
  for: audiences.administrators,
  run: inject(dependencies, mergeAlliances),
});
