import type { Mandate } from "../../../schemas/ballots/ballot-box.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { deskContact, showDeadLink } from "../../auth/dead-link.ts";
import type { World } from "../../ports/deps.ts";
import { followBallotLink } from "../ballot-link.ts";
import { BallotStatePage, type BallotStanding } from "../ballot-state.page.tsx";
import { absenceRuleFor } from "../seats.rules.ts";
import { deputiesIn } from "../seats.ts";
import { DeputyPage, DeputyReviewPage, NamedDeputyPage } from "./deputy.page.tsx";
import { readDeputyForm, type DeputyForm } from "./deputy.rules.ts";
import { endMandate, judgeDeputy, nameDeputy } from "./give-mandate.ts";

type LinkVisit = Pick<Visit, "method" | "form" | "frame"> & { readonly token: string };
type Naming = {
  readonly session: Session;
  readonly voter: Voter;
  readonly visit: LinkVisit;
  readonly mandate: Mandate | undefined;
};

/** A member's deputy for one session: named, shown, taken back. Only the member's own link does it. */
export const nameDeputyRoute =
  (world: Parameters<typeof nameDeputy>[0]) =>
  async (visit: LinkVisit): Promise<Reply> => {
    const followed = await followBallotLink(world)(visit.token);
    const { frame } = visit;
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { session, voter, mandate, byDeputy, outcome } = followed;
    const naming = { session, voter, visit, mandate };
    const status = visit.method === "POST" ? 409 : 200;
    if (outcome !== "open" && outcome !== "deputed" && outcome !== "not-yet") {
      return state(world, naming, outcome, status);
    }
    if (byDeputy || absenceRuleFor(session).deputies === "none") return seeOther(ballotOf(naming));
    return visit.method === "POST" ? posted(world, naming) : shown(naming);
  };

const ballotOf = ({ visit }: Naming): string => `/ballot/${visit.token}`;

const state = async (
  world: Pick<World, "clock" | "registry">,
  { visit: { frame }, session, mandate }: Naming,
  standing: BallotStanding,
  status: number,
): Promise<Reply> => {
  const contact = await deskContact(world);
  const ballot = { ...frame, path: pathOf(frame).replace(/\/deputy$/, "") };
  return show(BallotStatePage({ frame: ballot, session, standing, mandate, contact }), status);
};

const shown = ({ session, mandate, visit: { frame } }: Naming): Promise<Reply> =>
  mandate
    ? show(NamedDeputyPage({ frame, session, mandate }))
    : show(DeputyPage({ frame, session, rule: absenceRuleFor(session) }));

const posted = async (world: Parameters<typeof nameDeputy>[0], naming: Naming): Promise<Reply> => {
  const { session, voter, mandate, visit } = naming;
  const { frame, form } = visit;
  const rule = absenceRuleFor(session);
  const step = form.getAll("step").join();
  if (step === "" && mandate) {
    return show(NamedDeputyPage({ frame, session, mandate, unticked: true }), 422);
  }
  if (step === "take-back") {
    if (!mandate) return seeOther(ballotOf(naming));
    // Another naming may have replaced the one that the form spoke of.
    if (form.get("mandate") !== mandate.id)
      return show(NamedDeputyPage({ frame, session, mandate }), 409);
    const outcome = await endMandate(world)(session, voter, mandate);
    if (outcome === "already-cast") return state(world, naming, "by-deputy", 409);
    if (outcome === "closed") return state(world, naming, "closed", 409);
    return seeOther(ballotOf(naming));
  }
  const typed = typedIn(form);
  // The same naming sent again only mails what was not mailed; another one needs a taking back.
  if (mandate && (step !== "name" || typed.email.trim().toLowerCase() !== mandate.email)) {
    return show(NamedDeputyPage({ frame, session, mandate }), 409);
  }
  if (step === "edit") return show(DeputyPage({ frame, session, rule, typed }));
  if (step !== "review" && step !== "name") {
    return show(DeputyPage({ frame, session, rule, typed, notOffered: true }), 400);
  }
  const read = readDeputyForm(typed);
  if (read.outcome === "incomplete") {
    return show(DeputyPage({ frame, session, rule, typed, errors: read.errors }), 422);
  }
  if (step === "review") {
    const mandates = await deputiesIn(world)(session, session.round);
    const judged = await judgeDeputy(world)({ session, mandates }, voter, read.form);
    if (judged.error) {
      return show(DeputyPage({ frame, session, rule, typed, errors: [judged.error] }), 422);
    }
    return show(
      DeputyReviewPage({ frame, session, member: voter, mandate: judged.mandate, form: read.form }),
    );
  }
  const named = await nameDeputy(world)(session, voter, read.form);
  switch (named.outcome) {
    case "refused":
      return show(DeputyPage({ frame, session, rule, typed, errors: [named.error] }), 422);
    case "named":
      return named.mandate.email === read.form.email
        ? seeOther(pathOf(frame))
        : show(NamedDeputyPage({ frame, session, mandate: named.mandate }), 409);
    case "seat-passed":
      return showDeadLink(world)(frame, "role-passed");
    case "already-cast":
    case "closed":
      return state(world, naming, named.outcome, 409);
  }
};

const typedIn = (form: URLSearchParams): DeputyForm => ({
  name: form.get("name") ?? "",
  position: form.get("position") ?? "",
  email: form.get("email") ?? "",
});

export const handler = page({
  name: "name-deputy",
  for: "link",
  run: inject(
    [
      providers.ballotBoxes,
      providers.clock,
      providers.digester,
      providers.links,
      providers.mailer,
      providers.publicUrl,
      providers.random,
      providers.registry,
      providers.seating,
      providers.sessions,
    ],
    nameDeputyRoute,
  ),
});
