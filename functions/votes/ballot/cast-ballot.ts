import type { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import { linkPlace } from "../../../schemas/mail.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { deskContact, showDeadLink } from "../../auth/dead-link.ts";
import { awardsOnList } from "../../nominations/past-awards.ts";
import type { World } from "../../ports/deps.ts";
import { followBallotLink } from "../ballot-link.ts";
import { BallotStatePage, receiptSaid } from "../ballot-state.page.tsx";
import { dropBallot, endWhenFull } from "../drop-ballot.ts";
import { absenceRuleFor } from "../seats.rules.ts";
import { mailId } from "../session.mails.ts";
import { BallotReviewPage } from "./ballot-review.page.tsx";
import { ballotReceived } from "./ballot.mails.ts";
import { BallotPage } from "./ballot.page.tsx";
import { ballotPaper, readAnswers } from "./ballot.rules.ts";

type LinkVisit = Pick<Visit, "method" | "form" | "frame" | "query"> & { readonly token: string };
type Voting = {
  readonly receipt: string;
  readonly session: Session;
  readonly voter: Voter;
  readonly frame: Frame;
  /** Set when a deputy votes. */
  readonly mandate: Mandate | undefined;
};

const dependencies = [
  providers.ballotBoxes,
  providers.ballotSealer,
  providers.castSeals,
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.seating,
  providers.sessions,
  providers.stampBallot,
];

/** The ballot of one voter: shown on GET; checked, shown for review and cast on POST. */
export const castBallot =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, method, token, form, query }: LinkVisit): Promise<Reply> => {
    const followed = await followBallotLink(world)(token);
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { outcome, session, voter, mandate } = followed;
    const { id, round } = session;
    const receipt = world.ballotSealer.receipt(id, round, token);
    if (outcome === "open") {
      const voting = { session, voter, frame, mandate, receipt };
      return method === "POST" ? posted(world, voting, form) : ballot(world, voting, {}, 200);
    }
    const [contact, own] = await Promise.all([
      deskContact(world),
      world.ballotBoxes.holds(id, round, world.ballotSealer.id(id, round, receipt)),
    ]);
    const to = receiverOf(voter, followed.byDeputy ? mandate : undefined);
    const said = receiptSaid.find((one) => one === query.get("receipt")) ?? "offered";
    const mail = own ? { said, to: to.email } : undefined;
    const state = { frame, session, standing: outcome, mandate, contact, receipt: mail };
    if (method === "GET") return show(BallotStatePage(state));
    if (own && form.get("step") === "receipt") {
      const gone = await mailReceiptAgain(world)(session, to, receipt);
      return seeOther(`${pathOf(frame)}?receipt=${gone ? "sent" : "failed"}`);
    }
    await endWhenFull(world)(session.id, session.round);
    return show(BallotStatePage(state), 409);
  };

/** Who gets a receipt: whoever votes, on the record of the member whose vote it is. */
const receiverOf = (voter: Voter, mandate: Mandate | undefined): Voter =>
  mandate ? { ...voter, name: mandate.name, email: mandate.email } : voter;

/** Once an hour, for the link may have been passed on. The page never tells: a receipt opens the choices. */
const mailReceiptAgain =
  ({ clock, mailer, publicUrl }: Pick<World, "clock" | "mailer" | "publicUrl">) =>
  async (session: Session, to: Voter, receipt: string): Promise<boolean> => {
    const hour = clock.now().slice(0, 13).replace("T", "-");
    const mail = ballotReceived(session, to, linkPlace, publicUrl);
    const again = { ...mail, id: mailId(`again-${hour}-${mail.id}`) };
    return (await mailer.has(again.id)) || mailer.sendSecret(again, receipt);
  };

type Returned = Pick<Parameters<typeof BallotPage>[0], "typed" | "errors" | "notOffered">;

const ballot = async (
  world: Pick<World, "ballotBoxes" | "registry">,
  { session, voter, frame, mandate }: Voting,
  returned: Returned,
  status: number,
): Promise<Reply> => {
  const paper = ballotPaper(session, voter, session.round);
  const histories = await awardsOnList(world)(paper.candidates);
  const mayName = !mandate && absenceRuleFor(session).deputies !== "none";
  const standsInFor = mandate && voter.name;
  const opinion =
    !mandate && (await world.ballotBoxes.opinion(session.id, session.round, voter.personId));
  return show(
    BallotPage({
      frame,
      session,
      paper,
      histories,
      mayName,
      standsInFor,
      ...returned,
      hasOpinion: opinion !== false && opinion !== undefined,
    }),
    status,
  );
};

const posted = async (
  world: Parameters<typeof castBallot>[0],
  voting: Voting,
  form: URLSearchParams,
): Promise<Reply> => {
  const { session, voter, frame, mandate, receipt } = voting;
  const paper = ballotPaper(session, voter, session.round);
  const read = readAnswers(paper, [...form.entries()]);
  const { typed } = read;
  const step = form.getAll("step").join();
  // Showing the ballot here would preselect the answers of the written opinion.
  if (step === "" && form.get("from") === "opinion") {
    return seeOther(`${pathOf(frame)}/opinion?unticked=yes`);
  }
  if (read.outcome === "not-offered" || !["review", "edit", "cast"].includes(step)) {
    return ballot(world, voting, { typed, notOffered: true }, 400);
  }
  if (step === "edit") return ballot(world, voting, { typed }, 200);
  if (read.outcome === "incomplete") {
    return ballot(world, voting, { typed, errors: read.errors }, 422);
  }
  if (step === "review") {
    return show(BallotReviewPage({ frame, session, paper, answers: read.answers }));
  }
  const to = receiverOf(voter, mandate);
  const dropped = await dropBallot(world)(session, voter, {
    answers: read.answers,
    receipt,
    how: mandate && { by: "deputy", deputyId: mandate.deputyId },
    mail: (shown) => ballotReceived(session, to, shown, world.publicUrl),
  });
  if (dropped.outcome === "mandate-ended") return showDeadLink(world)(frame, dropped.outcome);
  if (dropped.outcome === "seat-passed") return showDeadLink(world)(frame, "role-passed");
  if (dropped.outcome !== "cast") {
    const contact = await deskContact(world);
    return show(BallotStatePage({ frame, session, standing: dropped.outcome, contact }), 409);
  }
  return seeOther(`${pathOf(frame)}?receipt=${dropped.mailed ? "new" : "failed"}`);
};

export const handler = page({
  name: "cast-ballot",
  for: "link",
  run: inject(dependencies, castBallot),
});
