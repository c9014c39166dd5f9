import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ScoringScale } from "#schemas/nominations/scale.ts";
import type { Instant } from "#schemas/primitives.ts";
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

type ScoreDeps = DepsFrom<typeof dependencies>;

type Scale = Pick<ScoringScale, "criteria">;

/** A nomination and the scale on which it is being scored. */
type Scoring = {
  readonly nomination: Nomination;
  readonly scale: Scale;
  readonly scaleHash: string;
  readonly confirmedBy: ReturnType<typeof findConfirmingHead>;
};

type Authorship = { readonly actor: Actor; readonly at: Instant };

/** Shows (GET) and saves (POST) a unit's self-scores on its cluster's scale. Incomplete input is saved too. */
export async function scoreSelf(deps: ScoreDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  const { viewer, params, method, form } = request;
  const { nomination, seat } = await loadNominationForAuthor(deps, viewer, params.id);
  const [groupScale, files] = await Promise.all([
    loadScoringScale(deps, nomination),
    deps.nominations.listFiles(nomination.id),
  ]);

  // A unit that has moved to a group without a scale finishes on the one that it began with.
  const begun = nomination.scoreSheet?.lines.map(({ criterion }) => criterion);
  const scale = groupScale ?? (begun && { criteria: begun });
  if (!isEditable(nomination)) return refuseScores(request, nomination, scale ?? { criteria: [] });
  if (!scale) throw new NotFound(`Nomination ${nomination.id} has no scoring scale`);

  const scoring = { nomination, scale, scaleHash: hashScale(deps, scale), confirmedBy: findConfirmingHead(files) };
  if (method === "GET") return showScores(request, scoring);

  if (form.get("scale") !== scoring.scaleHash) return showChangedScale(deps, request, scoring, scale);
  if (groupScale && !(await tryWrite(deps.registry.markScaleUsed(groupScale))))
    return showChangedScale(deps, request, scoring, (await loadScoringScale(deps, nomination)) ?? scale);

  return saveScores(deps, request, scoring, { actor: actorFromSeat(seat), at: deps.clock.now() });
}

const hashScale = ({ hasher }: ScoreDeps, { criteria }: Scale): string => hasher(canonicalJson(criteria));

const editStoredScores = ({ pageContext }: SignedInRequest, { scoreSheet }: Nomination, scale: Scale) =>
  selfScoreForm(pageContext.language, scale).edit(toSelfScoreTexts(scoreSheet));

const refuseScores = (request: SignedInRequest<{ id: string }>, nomination: Nomination, scale: Scale) =>
  refuseEdit(request, nomination.id, editStoredScores(request, nomination, scale));

function showScores(request: SignedInRequest, scoring: Scoring): Promise<Reply> {
  const { nomination, scale } = scoring;
  return htmlReply(request.pageContext, ScoreSelfPage, {
    ...scoring,
    form: editStoredScores(request, nomination, scale),
    changed: nomination.scoreSheet !== undefined && hasOtherScale(nomination.scoreSheet, scale),
  });
}

/** Shows what was typed under the scale that now applies. */
function showChangedScale(deps: ScoreDeps, request: SignedInRequest, scoring: Scoring, scale: Scale): Promise<Reply> {
  const form = { ...editStoredScores(request, scoring.nomination, scale), input: request.form };
  const props = { ...scoring, scale, scaleHash: hashScale(deps, scale), form, changed: true };
  return htmlReply(request.pageContext, ScoreSelfPage, props, 409);
}

async function saveScores(
  deps: ScoreDeps,
  request: SignedInRequest<{ id: string }>,
  scoring: Scoring,
  by: Authorship,
): Promise<Reply> {
  const { pageContext, form } = request;
  const { nomination, scale } = scoring;
  const definition = selfScoreForm(pageContext.language, scale);
  const parseAgainst = ({ scoreSheet }: Nomination) => definition.parse(form, toSelfScoreTexts(scoreSheet));

  const changed = await changeDraft(deps, nomination.id, async (current) => {
    const wasEditedElsewhere = parseAgainst(current).changes !== undefined;
    const change = wasEditedElsewhere ? undefined : applyScores(current, form, scale, by);
    if (!change) return undefined;

    // The scores are part of the report, so it must be confirmed again.
    return removeConfirmedDocuments(change, confirmedDocuments(await deps.nominations.listFiles(current.id)), by);
  });
  if (changed.outcome === "not-editable") return refuseScores(request, nomination, scale);

  const posted = parseAgainst(changed.nomination);
  if (changed.outcome === "unchanged" && posted.changes)
    return htmlReply(
      pageContext,
      ScoreSelfPage,
      { ...scoring, nomination: changed.nomination, form: posted },
      posted.status,
    );

  // These messages name the criterion, which the fields' own do not.
  const errors = parseSelfScores(form, scale, changed.nomination.scoreSheet).errors.map((error) => ({
    field: error.field,
    message: formatScoreError(error, pageContext.language),
  }));
  if (errors.length === 0) return seeOther(`${routes.nomination(nomination.id)}?said=saved`);

  return htmlReply(
    pageContext,
    ScoreSelfPage,
    {
      ...scoring,
      nomination: changed.nomination,
      ...(changed.outcome === "changed" && { confirmedBy: undefined }),
      form: { ...posted, input: form, errors, changes: [] },
      isPartlySaved: true,
    },
    422,
  );
}

function applyScores(
  current: Nomination,
  form: URLSearchParams,
  scale: Scale,
  by: Authorship,
): NominationUpdate | undefined {
  const { lines } = parseSelfScores(form, scale, current.scoreSheet);
  const scoreSheet = updateSelfScores(current.scoreSheet, lines, by.at);
  if (!scoreSheet) return undefined;

  const score = String(sumScoreColumn(lines, "self") ?? "–");
  return {
    after: { ...current, scoreSheet, updatedAt: by.at },
    events: [{ ...by, kind: "scored", facts: { score } }],
  };
}

export const handler = page({
  name: "score-self",
  for: audiences.dossierReaders,
  run: inject(dependencies, scoreSelf),
});
