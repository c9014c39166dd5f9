import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { loadAwardsByUnit } from "#functions/nominations/eligibility/past-awards.ts";
import { findRivals } from "#functions/nominations/eligibility/rivals.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isTypoCorrection } from "#schemas/rules/decisions/typo.rules.ts";
import { isFormerUnitName } from "#schemas/rules/registry/nominee-name.rules.ts";
import { namesTeam } from "#schemas/values/person-name.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import { nameCorrectedMail } from "../record/amendment.mails.ts";
import { loadDecision } from "../record/find-decision.ts";
import { loadEligibleSigners } from "../sign/ask-signer.ts";
import { findAwardee } from "./edit-merit.ts";
import { RespellAwardeesPage } from "./respell-awardees.page.tsx";

type CorrectDeps = Pick<Deps, "clock" | "decisions" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** Corrects a typo in one name of a waiting draft. The signer, who sees both spellings, is the second person. */
export function correctName(deps: CorrectDeps, request: AuthorisedRequest<{ id: string }>): Promise<Reply> {
  return retryOnConflict(async () => {
    const { language } = request.pageContext;
    const decision = await loadDecision(deps, request.params.id);
    const awardee = findAwardee(decision, request.query.get("nomination"));
    const { typo: texts } = spellingMessages[language];
    const { nominee, respelled, nominationId } = awardee;
    const current = respelled?.line.name ?? nominee.name;
    const action = `${routes.decisionAmendment(decision.id, "name")}?nomination=${nominationId}`;
    return serveForm(request, {
      form: defineForm(language, {
        name: field.line({ label: texts.label, hint: texts.hint(nominee.name), maxChars: 200 }),
      }),
      stored: { name: current },
      render: (form) => RespellAwardeesPage({ decisionId: decision.id, form, texts, action }),
      save: async ({ name }) => {
        const refusal =
          name === current ? undefined : await saveName(deps, decision, awardee, name, actorFromSeat(request.seat));
        if (!refusal) return routes.decision(decision.id);
        return { errors: { name: texts.refusals[refusal] }, status: refusal === "closed" ? 409 : 422 };
      },
    });
  });
}

async function saveName(deps: CorrectDeps, decision: Decision, awardee: Awardee, name: string, by: Actor) {
  const { nominee, respelled, nominationId } = awardee;
  const before = await deps.nominations.find(nominationId);
  if (decision.state !== "waiting" || before?.state !== "in-stage") return "closed";
  const becomesTeam = nominee.kind === "individual" && namesTeam(name) && !namesTeam(nominee.name);
  if (!isTypoCorrection(nominee.name, name) || becomesTeam) return "notATypo";
  const unit = await deps.registry.findOrganisation(nominee.organisationId);
  if (name !== nominee.name && isFormerUnitName(nominee, unit)) return "registered";
  const at = deps.clock.now();
  const correctedName = name === nominee.name ? undefined : name;
  const { name: formerName = nominee.name, ...otherParts } = respelled?.line ?? {};
  const line = { ...otherParts, ...(correctedName !== undefined && { name }) };
  const corrected = { ...awardee, respelled: Object.keys(line).length > 0 ? { at, by, line } : undefined };
  const units = await loadAwardsByUnit(deps, [nominee.organisationId]);
  const renamed = { ...before, nominee: { ...nominee, name }, correctedName: undefined };
  const [rivals, { conflicting }] = await Promise.all([
    findRivals(deps, renamed, units.get(nominee.organisationId) ?? "submitting"),
    loadEligibleSigners(deps, { ...decision, awardees: [corrected] }),
  ]);
  // Going back to the submitted name is always possible.
  if (correctedName !== undefined && (rivals.duplicate ?? rivals.namesake)) return "rival";
  if (correctedName !== undefined && conflicting.length > 0) return "signer";

  const mails = await buildMailsForOfficers(deps, before, (facts) =>
    nameCorrectedMail(facts, decision, formerName, name),
  );
  const awardees = decision.awardees.map((listed) => (listed === awardee ? corrected : listed));
  if (before.correctedName === correctedName) {
    await deps.decisions.save({ ...decision, awardees }, mails);
  } else {
    const saved = await saveEdit(deps, {
      before,
      after: { ...before, correctedName, updatedAt: at },
      events: [{ kind: "name-corrected", at, actor: by, facts: { formerName, name } }],
      exclusive: rivals.freeClaim,
      decision: { ...decision, awardees },
      mails,
    });
    await refreshConcerns(deps, [saved]);
  }
  await deps.mailer.sendQueued(...mails);
  return undefined;
}
