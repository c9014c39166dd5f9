import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { formIdOf } from "../../nominations/follow/desk-acts.rules.ts";
import { backToDesk } from "../desk.rules.ts";
import { remind } from "../remind.ts";

/** The page's button: asks a nomination's holder again, who is told so once a day. */
export const remindHolder =
  (world: Parameters<typeof remind>[0]) =>
  async ({ viewer, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const nomination = await world.nominations.find(params["id"] ?? "");
    if (!nomination) throw new NotFound("nomination");
    const { count, earlier } = await remind(world)(
      [nomination],
      seat,
      form.get("form") === formIdOf(nomination),
    );
    const said = count > 0 ? "reminded" : earlier.length > 0 ? "before" : "changed";
    const ids = earlier.map(({ id }) => id);
    return seeOther(backToDesk(form.get("to"), said, ids));
  };

export const handler = page({
  name: "remind-holder",
  for: "signed-in",
  run: inject(
    [
      providers.clock,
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
