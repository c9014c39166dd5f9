import * as providers from "../../adapters/providers.ts";
import { nominationFormId } from "../../nominations/stages/desk-actions.rules.ts";
import { inject } from "../../platform/inject.ts";
import { page, type AuthorisedRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { deskReturnUrl } from "../board/desk.rules.ts";
import { sendReminders } from "./remind.ts";

/** Handles the desk's remind button: emails a nomination's holder, once a day and within the limit. */
export async function remindHolder(
  deps: Parameters<typeof sendReminders>[0],
  { seat, params, form }: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  const nomination = await deps.nominations.find(params.id);
  if (!nomination) throw new NotFound("The nomination named in the URL was not found");
  const { count, earlier, unheld, hasReachedLimit } = await sendReminders(
    deps,
    [nomination],
    seat,
    form.get("form") === nominationFormId(nomination),
  );
  if (unheld > 0) return seeOther(deskReturnUrl(form.get("to"), "unheld"));
  if (count === 0 && hasReachedLimit) return seeOther(deskReturnUrl(form.get("to"), "enough"));
  const outcome = count > 0 ? "reminded" : earlier.length > 0 ? "before" : "changed";
  const ids = earlier.map(({ id }) => id);
  return seeOther(deskReturnUrl(form.get("to"), outcome, ids));
}

export const handler = page({
  name: "remind-holder",
  for: audiences.desk,
  run: inject(
    [
      providers.clock,
      providers.decisions,
      providers.links,
      providers.mailer,
      providers.mailRecords,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
      providers.sessions,
    ],
    remindHolder,
  ),
});
