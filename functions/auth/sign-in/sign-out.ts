import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { isNonceFor } from "../../platform/visitor.ts";

const dependencies = [providers.webSessions];

/** Ends the session in the store, so that a copied cookie is worth nothing either. */
export const signOut =
  ({ webSessions }: DepsFrom<typeof dependencies>) =>
  async ({ frame, form, cookies }: Visit): Promise<Reply> => {
    // Signed out already, in another tab: that is what was asked for.
    if (frame.viewer) {
      const session = cookies["session"] ?? "";
      if (!isNonceFor(session, form.get("nonce"))) throw new Forbidden("form");
      await webSessions.end(session);
    }
    return seeOther("/", [{ name: "session", value: "", maxAge: 0 }]);
  };

export const handler = page({
  name: "sign-out",
  for: "everyone",
  run: inject(dependencies, signOut),
});
