import type { Session, Voter } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { ballotAsked } from "../ballot-asked.mails.ts";
import { askingDeputy, ballotAddress, ballotLink } from "../ballot-link.ts";
import { findRunSession } from "../find-session.ts";
import { pendingOf } from "../pending-ballots.ts";
import { shownState } from "../../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import { deputiesIn } from "../seats.ts";
import { ballotReaders, mailId } from "../session.mails.ts";
import { unreachedVoters } from "../unreached.rules.ts";
import { ballotReminded } from "./remind-voters.mails.ts";
import { RemindVotersPage, SessionActRefused } from "./session-acts.page.tsx";
import { sessionActWords } from "./session-acts.messages.ts";

type ActVisit = Pick<SignedInVisit, "method" | "params" | "form" | "frame" | "viewer">;

/** Reminds whoever has not voted: what it does on GET, the mails on POST, once for each showing. */
export const remindVotersRoute =
  (world: Parameters<typeof remindVoters>[0]) =>
  async ({ method, params, form, frame, viewer }: ActVisit): Promise<Reply> => {
    const session = await findRunSession(world)(viewer, params["id"]);
    const refused = () =>
      show(SessionActRefused({ frame, session, ...sessionActWords[frame.language].closed }), 409);
    if (session.state !== "open") return refused();
    if (method === "GET") return show(RemindVotersPage({ frame, session, changed: false }));
    const number = Number(form.get("number"));
    switch (await remindVoters(world)(session, viewer.person.id, number)) {
      case "reminded":
        return seeOther(`/sessions/${session.id}?said=remind`);
      case "changed":
        return show(RemindVotersPage({ frame, session, changed: true }), 409);
      case "closed":
        return refused();
    }
  };

/** Reminded now or by the same form before; closed; or reminded by somebody else meanwhile. */
type Reminded = "reminded" | "closed" | "changed";

/**
 * Mails a new link to everybody whose ballot is missing, and to the deputy who casts it; the link
 * mailed before then does nothing. `number` comes from the form and names this reminder, so that a
 * repeat sends what is left to send.
 */
export const remindVoters =
  (
    world: Pick<
      World,
      | "ballotBoxes"
      | "clock"
      | "mailer"
      | "mailRecords"
      | "nominations"
      | "publicUrl"
      | "registry"
      | "seating"
      | "sessions"
    >,
  ) =>
  async (session: Session, by: string, number: number): Promise<Reminded> => {
    const { clock, sessions } = world;
    if (session.state !== "open" || session.closesAt <= clock.now()) return "closed";
    const reminders = session.reminders ?? [];
    if (number !== reminders.length && number !== reminders.length + 1) return "changed";
    if (number === reminders.length + 1) {
      const reminder = { by, at: clock.now(), round: session.round };
      try {
        await sessions.save({ ...session, reminders: [...reminders, reminder] });
      } catch (error) {
        if (error instanceof StaleWrite) return "changed";
        throw error;
      }
    }
    const unreached = await inviteAgain(world, session, number);
    // Nobody can be late before the opening.
    if (shownState(session, clock.now()) === "called") return "reminded";
    const { voters } = await pendingOf(world)(session);
    const late = voters.filter(({ personId }) => !unreached.has(personId));
    await fewAtOnce(late, (voter) => remind(world, session, voter, number), 5);
    return "reminded";
  };

/**
 * Sends the invitation once more to everybody whom it has not reached, at the address of today. Whoever has
 * voted gets it too, so that nobody learns from a mail that arrives who has not.
 */
const inviteAgain = async (
  world: Pick<World, "mailer" | "mailRecords" | "publicUrl" | "registry" | "seating">,
  listed: Session,
  number: number,
): Promise<ReadonlySet<string>> => {
  const { id, round } = listed;
  const mandates = await deputiesIn(world)(listed, round);
  const records = await world.mailRecords.about(id);
  const earlier = records.filter((one) => !one.id.startsWith(againId(id, number)));
  const unreached = unreachedVoters(listed, earlier, mandates);
  const session = asHeld(listed);
  for (const { personId } of unreached) {
    const mandate = mandates.find(({ deputyId }) => deputyId === personId);
    const voter = session.electorate.find(
      (one) => one.personId === (mandate?.memberId ?? personId),
    );
    if (!voter) continue;
    const email = (await world.registry.person(personId))?.email ?? voter.email;
    const now = { ...voter, email };
    const mail = mandate
      ? askingDeputy(world, session, voter, mandate)
      : {
          ...ballotAsked(session, now, ballotAddress(world.publicUrl)),
          link: ballotLink(session, now),
        };
    await world.mailer.send({ ...mail, id: mailId(`${againId(id, number)}${personId}`) });
  }
  return new Set(unreached.map(({ personId }) => personId));
};

const againId = (id: string, number: number) => `ballot-again-${id}-${number}-`;

const remind = async (
  world: Pick<World, "mailer" | "publicUrl" | "seating">,
  session: Session,
  voter: Voter,
  number: number,
): Promise<void> => {
  const standing = await world.seating.deputy(session.id, session.round, voter.personId);
  for (const { to, of, mandate } of ballotReaders(voter, standing)) {
    await world.mailer.send({
      ...ballotReminded(session, to, number, ballotAddress(world.publicUrl), of),
      link: ballotLink(session, voter, mandate),
    });
  }
};

export const handler = page({
  name: "remind-voters",
  for: "signed-in",
  ahead: ({ params }) => providers.sessions.get().find(params["id"] ?? ""),
  run: inject(
    [
      providers.ballotBoxes,
      providers.clock,
      providers.mailer,
      providers.mailRecords,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
      providers.seating,
      providers.sessions,
    ],
    remindVotersRoute,
  ),
});
