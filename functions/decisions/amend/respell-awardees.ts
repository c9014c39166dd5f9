import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadCurrentText } from "../document/load-draft.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import { listLateParts, listUnprintableParts, respellAwardee, spellingForm } from "../document/spelling.rules.ts";
import { loadDecision } from "../record/find-decision.ts";
import { RespellAwardeesPage } from "./respell-awardees.page.tsx";

/**
 * Lets the desk replace the characters that an unsigned decision cannot print. A name is locked once its dossier is
 * submitted, and earlier releases accepted any character.
 */
export function respellAwardees(
  deps: Pick<Deps, "clock" | "decisions" | "nominations" | "registry">,
  request: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  return retryOnConflict(async () => {
    const { pageContext, seat, params } = request;
    const decision = await loadDecision(deps, params.id);
    const decisionPath = routes.decision(decision.id);
    const { lines } = await loadCurrentText(deps, decision);
    const parts = decision.state !== "waiting" || decision.amends ? {} : listUnprintableParts(lines);
    const { language } = pageContext;
    const fields = listLateParts(language, lines, parts, request.form);
    if (Object.keys(fields).length > 0) {
      const back = { href: decisionPath, label: spellingMessages[language].back };
      const form = { fields, input: request.form };
      return htmlReply(pageContext, UnsavedInputPage, { form, back }, 409);
    }
    if (Object.keys(parts).length === 0) return seeOther(decisionPath);

    return serveForm(request, {
      form: spellingForm(language, parts),
      defaults: parts,
      render: (form) =>
        RespellAwardeesPage({
          decisionId: decision.id,
          form,
          texts: spellingMessages[language],
          action: routes.decisionAmendment(decision.id, "spelling"),
        }),
      save: async (values) => {
        const change = { at: deps.clock.now(), by: actorFromSeat(seat) };
        const awardees = decision.awardees.map((awardee) => respellAwardee(awardee, values, change));
        await deps.decisions.save({ ...decision, awardees });
        return decisionPath;
      },
    });
  });
}
