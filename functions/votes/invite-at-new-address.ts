import type { Person } from "../../schemas/registry.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import type { World } from "../ports/deps.ts";
import { ballotAsked } from "./ballot-asked.mails.ts";
import { ballotAddress, ballotLink } from "./ballot-link.ts";
import { votersOf } from "../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../schemas/rules/current-voters.rules.ts";
import { mailId } from "./session.mails.ts";

/**
 * Invites a member whose address has changed once more to every open session, whether or not there is a
 * ballot: nobody learns from a mail who has voted. `occasion` is the same for a repeat.
 */
export const inviteAtNewAddress =
  ({ mailer, publicUrl, sessions }: Pick<World, "mailer" | "publicUrl" | "sessions">) =>
  async ({ id: personId, email }: Person, occasion: string): Promise<void> => {
    const open = (await sessions.unfinished()).filter(({ state }) => state === "open");
    await fewAtOnce(open, async ({ id }) => {
      const listed = await sessions.find(id);
      if (listed?.state !== "open") return;
      const session = asHeld(listed);
      const member = votersOf(session, session.round).find((one) => one.personId === personId);
      if (!member) return;
      const voter = { ...member, email };
      await mailer.send({
        ...ballotAsked(session, voter, ballotAddress(publicUrl)),
        link: ballotLink(session, voter),
        id: mailId(`ballot-moved-${id}-${occasion}-${personId}`),
      });
    });
  };
