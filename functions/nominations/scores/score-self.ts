import type { Nomination } from "../../../schemas/nomination.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { changeDraft } from "../change-draft.ts";
import { type Changed, mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { scaleFor } from "../scale-for.ts";
import { confirmedPapers, withoutPapers } from "../report/report-papers.rules.ts";
import { ScoreSelfPage } from "./score-self.page.tsx";
import { readSelf, scoredAnew, totalOf } from "./scores.rules.ts";

const dependencies = [providers.clock, providers.nominations, providers.registry];

/** A unit scores itself by its cluster's scale; what is unfinished is kept. */
export const scoreSelf =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, params, method, form }: SignedInVisit): Promise<Reply> => {
    const { nomination, seat } = await findEditable(world)(viewer, params["id"]);
    const there = `/nominations/${nomination.id}`;
    if (!mayEdit(nomination)) return seeOther(`${there}?said=sealed`);
    const scale = await scaleFor(world)(nomination);
    if (!scale) throw new NotFound("scale");
    const shown = { frame, nomination, scale };
    if (method === "GET") return show(ScoreSelfPage(shown));
    try {
      await world.registry.useScale(scale);
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      const now = (await scaleFor(world)(nomination)) ?? scale;
      return show(ScoreSelfPage({ ...shown, scale: now, typed: form, changed: true }), 409);
    }
    const by = { actor: actorIn(seat), at: world.clock.now() };
    const scored = (now: Nomination): Changed | undefined => {
      const { lines } = readSelf(form, scale, now.scoreSheet);
      const scoreSheet = scoredAnew(now.scoreSheet, lines, by.at);
      const score = String(totalOf(lines, "self") ?? "–");
      return (
        scoreSheet && {
          after: { ...now, scoreSheet, updatedAt: by.at },
          events: [{ ...by, kind: "scored", facts: { score } }],
        }
      );
    };
    const changed = await changeDraft(world)(nomination.id, async (now) => {
      const change = scored(now);
      // They stand in the report, so it has to be confirmed again.
      return (
        change && withoutPapers(change, confirmedPapers(await world.nominations.files(now.id)), by)
      );
    });
    if (changed.outcome === "sealed") return seeOther(`${there}?said=sealed`);
    const { errors } = readSelf(form, scale, changed.nomination.scoreSheet);
    return errors.length > 0
      ? show(ScoreSelfPage({ ...shown, nomination: changed.nomination, typed: form, errors }), 422)
      : seeOther(`${there}?said=saved`);
  };

export const handler = page({
  name: "score-self",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, scoreSelf),
});
