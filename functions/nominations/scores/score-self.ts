import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { changeDraft, refuseEdit } from "../dossier/change-draft.ts";
import { type NominationUpdate, isEditable } from "../dossier/editing.rules.ts";
import { loadNominationForAuthor } from "../dossier/find-nomination.ts";
import { confirmedDocuments, findConfirmingHead, removeConfirmedDocuments } from "../letters/report-documents.rules.ts";
import { ScoreSelfPage } from "./score-self.page.tsx";
import { formatScoreError } from "./scores.messages.ts";
import { hasOtherScale, parseSelfScores, updateSelfScores, sumScoreColumn } from "./scores.rules.ts";
import { loadScoringScale } from "./scoring-scale.ts";
import { selfScoreForm, toSelfScoreTexts } from "./self-score-form.rules.ts";

const dependencies = [providers.clock, providers.hasher, providers.nominations, providers.registry];

/** Shows (GET) and saves (POST) a unit's self-scores on its cluster's scale. Incomplete input is saved too. */
export async function scoreSelf(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { pageContext, viewer, params, method, form } = request;
  const { nomination, seat } = await loadNominationForAuthor(deps, viewer, params.id);
  const nominationUrl = routes.nomination(nomination.id);
  const [groupScale, files] = await Promise.all([
    loadScoringScale(deps, nomination),
    deps.nominations.listFiles(nomination.id),
  ]);
  // A unit that has moved to a group without a scale finishes on the one that it began with.
  const begun = nomination.scoreSheet?.lines.map(({ criterion }) => criterion);
  const scale = groupScale ?? (begun && { criteria: begun });
  const { language } = pageContext;
  const definition = selfScoreForm(language, scale ?? { criteria: [] });
  const storedTexts = toSelfScoreTexts(nomination.scoreSheet);
  const refuse = () => refuseEdit(request, nomination.id, definition.edit(storedTexts));
  if (!isEditable(nomination)) return refuse();
  if (!scale) throw new NotFound(`Nomination ${nomination.id} has no scoring scale`);
  const withHash = (shown: typeof scale) => ({
    scale: shown,
    scaleHash: deps.hasher(canonicalJson(shown.criteria)),
  });
  const pageProps = { nomination, ...withHash(scale), confirmedBy: findConfirmingHead(files) };
  if (method === "GET")
    return htmlReply(pageContext, ScoreSelfPage, {
      ...pageProps,
      form: definition.edit(storedTexts),
      changed: nomination.scoreSheet !== undefined && hasOtherScale(nomination.scoreSheet, scale),
    });
  const showChanged = (current: typeof scale) => {
    const kept = { ...selfScoreForm(language, current).edit(storedTexts), input: form };
    const props = { ...pageProps, ...withHash(current), form: kept, changed: true };
    return htmlReply(pageContext, ScoreSelfPage, props, 409);
  };
  // The forms of earlier releases name no scale.
  if (form.has("scale") && form.get("scale") !== pageProps.scaleHash) return showChanged(scale);
  if (groupScale && !(await tryWrite(deps.registry.markScaleUsed(groupScale))))
    return showChanged((await loadScoringScale(deps, nomination)) ?? scale);
  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  const parseAgainst = ({ scoreSheet }: Nomination) => definition.parse(form, toSelfScoreTexts(scoreSheet));
  const applyScores = (current: Nomination): NominationUpdate | undefined => {
    if (parseAgainst(current).changes) return undefined;
    const { lines } = parseSelfScores(form, scale, current.scoreSheet);
    const scoreSheet = updateSelfScores(current.scoreSheet, lines, by.at);
    const score = String(sumScoreColumn(lines, "self") ?? "–");
    return (
      scoreSheet && {
        after: { ...current, scoreSheet, updatedAt: by.at },
        events: [{ ...by, kind: "scored", facts: { score } }],
      }
    );
  };
  const changed = await changeDraft(deps, nomination.id, async (current) => {
    const change = applyScores(current);
    // The scores are part of the report, so it must be confirmed again.
    return (
      change && removeConfirmedDocuments(change, confirmedDocuments(await deps.nominations.listFiles(current.id)), by)
    );
  });
  if (changed.outcome === "not-editable") return refuse();
  const posted = parseAgainst(changed.nomination);
  if (changed.outcome === "unchanged" && posted.changes)
    return htmlReply(pageContext, ScoreSelfPage, { ...pageProps, form: posted }, posted.status);
  // These messages name the criterion, which the fields' own do not.
  const errors = parseSelfScores(form, scale, changed.nomination.scoreSheet).errors.map((error) => ({
    field: error.field,
    message: formatScoreError(error, language),
  }));
  return errors.length > 0
    ? htmlReply(
        pageContext,
        ScoreSelfPage,
        {
          ...pageProps,
          ...(changed.outcome === "changed" && { confirmedBy: undefined }),
          form: { ...posted, input: form, errors, changes: [] },
        },
        422,
      )
    : seeOther(`${nominationUrl}?said=saved`);
}

export const handler = page({
  name: "score-self",
  for: audiences.dossierReaders,
  run: inject(dependencies, scoreSelf),
});
