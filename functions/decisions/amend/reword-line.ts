import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Awardee } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { withOnlyAwardees } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { hasNamesake } from "../document/has-namesake.ts";
import { loadCurrentText } from "../document/load-draft.ts";
import { previewLine, quoteLine } from "../document/reworded-line.rules.ts";
import { loadDecision } from "../record/find-decision.ts";
import { loadEligibleSigners } from "../sign/ask-signer.ts";
import { findAwardee } from "./edit-merit.ts";
import { RespellAwardeesPage } from "./respell-awardees.page.tsx";
import { rewordMessages } from "./reword-line.messages.ts";
import {
  applyWording,
  type DraftLine,
  dropsOwnAlliance,
  findPostRefusal,
  getCurrentWording,
  getSubmittedPost,
  mayOmitAlliance,
  rewordForm,
  type Wording,
} from "./reword-line.rules.ts";

type RewordDeps = Pick<Deps, "clock" | "decisions" | "nominations" | "registry">;

/** Rewords one post of a waiting draft, or leaves the alliance out of its line. The signer is the second person. */
export function rewordLine(deps: RewordDeps, request: AuthorisedRequest<{ id: string }>): Promise<Reply> {
  return retryOnConflict(() => serveWordingForm(deps, request));
}

async function serveWordingForm(deps: RewordDeps, request: AuthorisedRequest<{ id: string }>): Promise<Reply> {
  const { language } = request.pageContext;
  const { line, printed } = await loadLine(deps, request);
  const { decision, awardee } = line;

  const messages = rewordMessages[language];
  const current = getCurrentWording(line);
  const nomination = request.method === "GET" ? await deps.nominations.find(awardee.nominationId) : undefined;
  const isNamesake = nomination !== undefined && (await hasNamesake(deps, nomination));
  const lead = isNamesake ? messages.refusals.namesake : describeLine(line, printed, language);
  const texts = { title: messages.title, lead };
  const action = `${routes.decisionAmendment(decision.id, "post")}?nomination=${awardee.nominationId}`;
  return serveForm(request, {
    form: rewordForm(language, line),
    stored: { position: current.position, omitsAlliance: current.omitsAlliance ? "yes" : undefined },
    render: (form) => RespellAwardeesPage({ decisionId: decision.id, form, texts, action }),
    save: async ({ position = "", omitsAlliance = false }) => {
      const isSamePost = position === current.position;
      if (isSamePost && omitsAlliance === current.omitsAlliance) return routes.decision(decision.id);

      const refusal = await saveWording(deps, line, { position, omitsAlliance }, actorFromSeat(request.seat));
      if (!refusal) return routes.decision(decision.id);
      const errors = { [isSamePost ? "omitsAlliance" : "position"]: messages.refusals[refusal] };
      return { errors, status: refusal === "closed" ? 409 : 422 };
    },
  });
}

/** `line` is the stored entry, whose rewording the draft does not print once a namesake has appeared. */
async function loadLine(deps: RewordDeps, { params, query }: AuthorisedRequest<{ id: string }>) {
  const decision = await loadDecision(deps, params.id);
  const awardee = findAwardee(decision, query.get("nomination"));
  const { decision: current, lines, units } = await loadCurrentText(deps, withOnlyAwardees(decision, [awardee]));
  const unit = units.find(({ id }) => id === awardee.nominee.organisationId);
  const printed = lines.find(({ nominationId }) => nominationId === awardee.nominationId)?.line;
  if (!unit || !printed) throw new NotFound(`The unit of nomination ${awardee.nominationId} was not found`);

  const line = { decision, awardee, unit, localities: current.localities };
  return { line, printed: quoteLine(printed) };
}

function describeLine(line: DraftLine, printed: string, language: Language): string {
  const { lead, nothingToReword } = rewordMessages[language];
  return getSubmittedPost(line) !== "" || mayOmitAlliance(line) ? lead(printed) : nothingToReword;
}

/** Saves the wording, or returns the reason why it is refused. */
async function saveWording(deps: RewordDeps, line: DraftLine, wording: Wording, by: Actor) {
  const { decision, awardee, unit, localities } = line;
  const before = await deps.nominations.find(awardee.nominationId);
  if (decision.state !== "waiting" || before?.state !== "in-stage") return "closed";

  const at = deps.clock.now();
  const edited = applyWording(line, wording, at, by);
  if (!edited.reworded && !awardee.reworded) return undefined;

  // Going back to the submitted wording is always possible.
  if (edited.reworded) {
    if (await hasNamesake(deps, before)) return "namesake";
    const refusal = findPostRefusal(line, wording.position);
    if (refusal) return refusal;
    if (dropsOwnAlliance(line, edited)) return "ownStaff";
    const { conflicting } = await loadEligibleSigners(deps, { ...decision, awardees: [edited] });
    if (conflicting.length > 0) return "signer";
  }

  const quote = (entry: Awardee) => quoteLine(previewLine({ ...decision, localities }, entry, [unit]));
  await saveEdit(deps, {
    before,
    after: { ...before, updatedAt: at },
    events: [{ kind: "line-reworded", at, actor: by, facts: { formerLine: quote(awardee), line: quote(edited) } }],
    decision: { ...decision, awardees: decision.awardees.map((listed) => (listed === awardee ? edited : listed)) },
  });
  return undefined;
}
