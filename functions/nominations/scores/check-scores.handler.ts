import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { mayCheckScores } from "#functions/who-may-act/recusals.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import { currentFiles } from "../documents/file-order.rules.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";
import { CheckScoresPage, ScoresCheckedPage } from "./check-scores.page.tsx";
import { crossCheckForm, toGivenPoints } from "./points-form.rules.ts";
import { sumScoreColumn, withGivenPoints } from "./scores.rules.ts";

type LinkRequest = Pick<PageRequest, "form" | "pageContext" | "method"> & {
  readonly token: string;
};

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/**
 * Lets another alliance of the cluster cross-check a unit's self-scores through an emailed link: shown on GET, recorded
 * once on POST.
 */
export async function checkScores(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, token, form } = request;
  const resolved = await resolveLink(deps, token, "scores");
  const { link } = resolved;

  return retryOnConflict(async () => {
    const nomination = await deps.nominations.find(link.subjectId);
    const sheet = nomination?.scoreSheet;

    if (sheet && isForCurrentVersion(link, nomination) && sumScoreColumn(sheet.lines, "checked") !== undefined) {
      const tooLate = method === "POST" && !repeatsCheck(form, sheet);
      const late = tooLate ? crossCheckForm(pageContext.language, sheet.lines).parse(form) : undefined;
      return htmlReply(pageContext, ScoresCheckedPage, { nomination, sheet, late }, tooLate ? 409 : 200);
    }
    if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
    if (!sheet || !isForCurrentVersion(link, nomination)) return showDeadLink(deps, pageContext, "new-version");
    if (nomination.state !== "in-stage") return showDeadLink(deps, pageContext, "superseded");
    if (!(await mayCheckScores(deps, nomination, link.personId))) return showDeadLink(deps, pageContext, "recused");

    const files = currentFiles(await deps.nominations.listFiles(nomination.id));
    const pageProps = { nomination, sheet, files, due: link.expires };
    return serveForm(request, {
      form: crossCheckForm(pageContext.language, sheet.lines),
      show: (state, status) => htmlReplyWithFrames(pageContext, CheckScoresPage, { ...pageProps, form: state }, status),
      save: async (values) => {
        const checked = withGivenPoints(sheet, "checked", toGivenPoints(values, sheet.lines));
        await saveCheck(deps, nomination, checked, link);
        return pageContext.path;
      },
    });
  });
}

async function saveCheck(
  deps: DepsFrom<typeof dependencies>,
  nomination: Nomination,
  scoreSheet: ScoreSheet,
  link: Link,
): Promise<void> {
  const at = deps.clock.now();
  const score = String(sumScoreColumn(scoreSheet.lines, "checked"));
  await saveEdit(deps, {
    before: nomination,
    after: { ...nomination, scoreSheet, updatedAt: at },
    events: [{ kind: "scores-checked", at, actor: actorFromSeat(link), facts: { score } }],
  });
}

function repeatsCheck(form: URLSearchParams, { lines }: ScoreSheet): boolean {
  const given = toGivenPoints(crossCheckForm("vi", lines).parse(form).values ?? {}, lines);
  return lines.every(({ criterion, checked }) => {
    const posted = given.get(criterion.id);
    return posted?.points === checked?.points && posted?.reason === checked?.reason;
  });
}

const isForCurrentVersion = ({ dossierHash }: Link, nomination: Nomination | undefined): nomination is Nomination =>
  nomination?.dossierHash === dossierHash;

export const handler = page({
  name: "check-scores",
  for: "link",
  run: inject(dependencies, checkScores),
});
