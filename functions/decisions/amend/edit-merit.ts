import { normaliseMerit, withMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AuthorisedRequest } from "#functions/serving/page.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadDecision } from "../record/find-decision.ts";
import { EditMeritPage, meritForm } from "./edit-merit.page.tsx";

/**
 * Shows (GET) and saves (POST) one awardee's merit line in an unsigned decision. The nomination retains the nominator's
 * text. A signer who read the earlier draft is shown the new one first.
 */
export function editMerit(
  deps: Pick<Deps, "clock" | "decisions">,
  request: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  return retryOnConflict(async () => {
    const { pageContext, params, method, query } = request;
    const decision = await loadDecision(deps, params.id);
    const awardee = findAwardee(decision, query.get("nomination"));
    if (method !== "GET") return saveMerit(deps, request, decision, awardee);

    const form = meritForm(pageContext.language, awardee.nominee.kind).blank({ merit: awardee.merit ?? "" });
    const status = decision.state === "waiting" ? 200 : 409;
    return htmlReply(pageContext, EditMeritPage, { decision, awardee, form }, status);
  });
}

async function saveMerit(
  deps: Pick<Deps, "clock" | "decisions">,
  { pageContext, seat, form }: AuthorisedRequest<{ id: string }>,
  decision: Decision,
  awardee: Awardee,
): Promise<Reply> {
  const input = form.get("merit");
  if (input === null) throw new InvalidInput('Form field "merit" is missing');

  const merit = normaliseMerit(input);
  const stored = awardee.merit ?? "";
  const savedUrl = `${routes.decision(decision.id)}?said=merit`;
  if (merit === stored) return seeOther(savedUrl);

  const parsed = meritForm(pageContext.language, awardee.nominee.kind).parse(form);
  const showAgain = (state: StateOf<typeof meritForm>, status: number) =>
    htmlReply(pageContext, EditMeritPage, { decision, awardee, form: state }, status);
  if (decision.state !== "waiting") return showAgain({ ...parsed, errors: [] }, 409);

  // The form posts the line that it showed as `seen`, which serves as its version field.
  const hasChangedSince = (form.get("seen") ?? stored) !== stored;
  if (hasChangedSince)
    return showAgain({ ...parsed, changes: [{ field: "merit", saved: [stored], yours: [merit] }] }, 409);
  if (!parsed.values) return showAgain(parsed, 422);

  const meritEdit = { at: deps.clock.now(), by: actorFromSeat(seat) };
  const awardees = decision.awardees.map((listed) =>
    listed === awardee ? { ...withMerit(listed, merit), meritEdit } : listed,
  );
  await deps.decisions.save({ ...decision, awardees });
  return seeOther(savedUrl);
}

export function findAwardee({ id, amends, awardees }: Decision, nomination: string | null): Awardee {
  const awardee = awardees.find(({ nominationId }) => nominationId === nomination);
  if (!awardee || amends) throw new NotFound(`Decision ${id} grants no award to that nomination`);
  return awardee;
}
