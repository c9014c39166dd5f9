import * as providers from "#functions/adapters/providers.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { buildOutcomeUrl, type RemindDeps, sendReminders } from "./remind.ts";

/** Handles the desk's remind button: emails a nomination's holder, once a day and within the limit. */
export async function remindHolder(
  deps: RemindDeps,
  { seat, params, form }: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  const nomination = await deps.nominations.find(params.id);
  if (!nomination) throw new NotFound("The nomination named in the URL was not found");
  const isStale = form.get("form") !== nominationFormId(nomination);
  return seeOther(buildOutcomeUrl(await sendReminders(deps, [nomination], seat, { isStale }), form.get("to")));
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
      providers.stalls,
    ],
    remindHolder,
  ),
});
