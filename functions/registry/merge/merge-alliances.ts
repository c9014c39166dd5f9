import type { Organisation } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, IllegalMove } from "../../platform/pure/errors.ts";
import { actorIn, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { isToCome, mergerFacts } from "../../../schemas/rules/merger.rules.ts";
import { proposeChange } from "../propose-change.ts";
import { lastRecordOf, mergeEffects } from "./merge-effects.ts";
import { MergePage } from "./merge.page.tsx";
import { PreviewMergePage } from "./preview-merge.page.tsx";
import { type MergeError, type MergeForm, mayMerge, readMerge, typedMerge } from "./merge.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.reportSums,
  providers.seatChanges,
  providers.sessions,
];

type Merging = DepsFrom<typeof dependencies>;

/**
 * Makes one alliance of several from a day on: the form, a last look at what follows, then the act. Where one
 * of them votes in a cluster, a second person has to agree.
 */
export const mergeAlliances =
  (world: Merging) =>
  async ({ frame, viewer, method, form }: SignedInVisit): Promise<Reply> => {
    const { registry, clock } = world;
    const administrator = seatOf(viewer, ["administrator"]);
    if (!administrator) throw new Forbidden("administrator");
    const today = dayOf(clock.now());
    const alliances = await registry.alliances();
    const typed = typedMerge(form);
    const fill = (errors: readonly MergeError[], status?: number) =>
      show(
        MergePage({
          frame,
          alliances: mayMerge(alliances, today),
          form: typed,
          errors,
          planned: alliances.filter((one) => isToCome(one, today)),
        }),
        status,
      );
    const step = form.getAll("step").join();
    if (method === "GET" || step === "edit") return fill([]);

    const read = readMerge(typed, {
      alliances,
      today,
      lastRecord: await recordBefore(world, typed, today),
    });
    if (read.outcome === "incomplete") return fill(read.errors, 422);
    const { heir, reason } = read;
    const before = heir.predecessors.flatMap((id) => alliances.find((one) => one.id === id) ?? []);
    const [effects, { version }] = await Promise.all([
      mergeEffects(world)(heir, before),
      world.seatChanges.end(),
    ]);
    const shown = { frame, heir, before, effects, form: typed, shown: String(version) };
    if (step !== "merge") return show(PreviewMergePage(shown));

    const merges = { heir, before: before.map(({ name }) => name) };
    if (!effects.seats.some(({ role }) => role === "cluster-voter")) {
      await merged(world, heir, {
        actor: actorIn(administrator),
        facts: mergerFacts(merges, reason),
      });
      return seeOther("/registry/log");
    }
    const { person } = viewer;
    const proposed = await proposeChange(world)({
      by: { person, seat: administrator },
      seat: administrator,
      leaving: person,
      next: person,
      signsAs: undefined,
      reason,
      shown: form.get("shown") ?? "",
      merges,
    });
    return proposed.outcome === "proposed"
      ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
      : show(PreviewMergePage({ ...shown, alone: true }), 409);
  };

const recordBefore = async (
  world: Pick<World, "registry" | "sessions">,
  { members, from }: MergeForm,
  today: string,
) => (from < today ? lastRecordOf(world)(members, from) : undefined);

/** The same form, sent before, has merged them. */
const merged = async (
  { registry }: Pick<World, "registry">,
  heir: Organisation,
  word: Parameters<World["registry"]["merge"]>[1],
): Promise<void> => {
  try {
    await registry.merge(heir, word);
  } catch (error) {
    if (!(error instanceof IllegalMove) || !(await registry.organisation(heir.id))) throw error;
  }
};

export const handler = page({
  name: "merge-alliances",
  for: "signed-in",
  run: inject(dependencies, mergeAlliances),
});
