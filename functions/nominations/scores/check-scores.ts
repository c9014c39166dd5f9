import type { Link } from "../../../schemas/link.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { currentFiles } from "../file-order.rules.ts";
import { CheckScoresPage, ScoresCheckedPage } from "./check-scores.page.tsx";
import { readGiven, totalOf, withGiven } from "./scores.rules.ts";

type LinkVisit = Pick<Visit, "form" | "frame" | "method"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Another alliance of the cluster checks a unit's own points by mailed link: read on GET, recorded on POST, once. */
export const checkScores =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, method, token, form }: LinkVisit): Promise<Reply> => {
    const followed = await followLink(world)(token, "scores");
    const { link } = followed;
    return retryOnConflict(async () => {
      const nomination = await world.nominations.find(link.subjectId);
      const sheet = nomination?.scoreSheet;
      if (sheet && isOf(link, nomination) && totalOf(sheet.lines, "checked") !== undefined)
        return show(ScoresCheckedPage({ frame, nomination, sheet }));
      if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
      if (!sheet || !isOf(link, nomination)) return showDeadLink(world)(frame, "new-version");
      if (nomination.state !== "in-stage") return showDeadLink(world)(frame, "superseded");
      const files = currentFiles(await world.nominations.files(nomination.id));
      const shown = { frame, nomination, sheet, files, due: link.expires };
      if (method === "GET") return show(CheckScoresPage(shown));
      const read = readGiven((field) => form.get(field) ?? undefined, sheet.lines, "checked");
      if (read.errors.length > 0)
        return show(CheckScoresPage({ ...shown, typed: form, errors: read.errors }), 422);
      const scoreSheet = withGiven(sheet, "checked", read.given);
      const at = world.clock.now();
      const score = String(totalOf(scoreSheet.lines, "checked"));
      await world.nominations.save({
        before: nomination,
        after: { ...nomination, scoreSheet, updatedAt: at },
        events: [{ kind: "scores-checked", at, actor: actorIn(link), facts: { score } }],
      });
      return seeOther(frame.path);
    });
  };

/** Whether a link is about the dossier that stands. */
const isOf = (
  { dossierHash }: Link,
  nomination: Nomination | undefined,
): nomination is Nomination => nomination?.dossierHash === dossierHash;

export const handler = page({
  name: "check-scores",
  for: "link",
  run: inject(dependencies, checkScores),
});
