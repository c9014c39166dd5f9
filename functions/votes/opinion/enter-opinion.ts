import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { OpinionScan, PinnedScan } from "../../../schemas/ballots/opinion.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { after } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import type { World } from "../../ports/deps.ts";
import { ballotPaper, readAnswers, type TypedAnswers } from "../ballot/ballot.rules.ts";
import { findOpinionSession } from "../find-session.ts";
import { candidatesOf, votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { absenceRuleFor } from "../seats.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import type { OpinionReader } from "../session-body.rules.ts";
import { OpinionStandingPage, type ShownStanding } from "./opinion-standing.page.tsx";
import { OpinionPage } from "./opinion.page.tsx";
import { awaitedScan, scanAwaiting, standingOf } from "./opinion.rules.ts";
import { bytesOf, recordReading } from "./record-reading.ts";
import { requestedPage } from "./scan-pages.rules.ts";

type OpinionVisit = Pick<
  SignedInVisit,
  "method" | "params" | "query" | "form" | "frame" | "viewer" | "path"
>;
type Reading = {
  readonly visit: OpinionVisit;
  readonly session: Session;
  readonly member: Voter;
  readonly reader: OpinionReader;
  readonly opinion: WrittenOpinion | undefined;
  readonly scans: readonly OpinionScan[];
  /** The paper that is read: the newest for whoever types it in, the same one for whoever compares. */
  readonly scan: PinnedScan | undefined;
};

const dependencies = [
  providers.ballotBoxes,
  providers.ballotSealer,
  providers.clock,
  providers.files,
  providers.mailer,
  providers.opinionScans,
  providers.publicUrl,
  providers.random,
  providers.readingSealer,
  providers.registry,
  providers.seating,
  providers.sessions,
  providers.stampBallot,
];
type OpinionWorld = DepsFrom<typeof dependencies>;

/**
 * The paper of one absent member: its scan, and what two people read on it, each for themselves. Nothing
 * that it answers depends on whether the member has voted.
 */
export const enterOpinionRoute =
  (world: OpinionWorld) =>
  async (visit: OpinionVisit): Promise<Reply> => {
    const { viewer, params, frame, method } = visit;
    const { session, reader } = await findOpinionSession(world)(viewer, params["id"]);
    const member = votersOf(asHeld(session), session.round).find(
      ({ personId }) => personId === params["person"],
    );
    if (!member) throw new NotFound("member");
    const opinion = await world.ballotBoxes.opinion(session.id, session.round, member.personId);
    const own = member.personId === viewer.person.id || maybeOnePerson(member, viewer.person);
    if (reader === "compares" && (!opinion || own)) throw new NotFound("member");
    const scans =
      reader === "enters" ? await world.opinionScans.of(session.id, member.personId) : [];
    const scan = (opinion?.ready === undefined ? newestOf(scans) : undefined) ?? opinion?.scan;
    const reading = { visit, session, member, reader, opinion, scans, scan };

    const now = world.clock.now();
    const open = session.state === "open" && session.closesAt > now;
    // Two people who agree a minute before the closing would leave the member no time to vote.
    const late = session.closesAt < after(now, sessionRules.secondsToAnswerOpinion);
    if (visit.path.endsWith("/scan")) return scanOf(world, reading, open);
    if (absenceRuleFor(session).written !== "counted")
      return seeOther(`/sessions/${session.id}/opinions`);
    const known = open ? opinion && standingOf(opinion) : "closed";
    const stands = reader === "enters" && late && known !== "agreed" && open ? "late" : known;
    if (stands === "closed" || stands === "agreed" || stands === "late") {
      const seen =
        opinion && readersOf(opinion).includes(viewer.person.id)
          ? { href: `${pathOf(frame)}/scan`, scan: opinion.scan }
          : undefined;
      const standing = { frame, session, member, standing: { stands }, scan: seen } as const;
      return show(OpinionStandingPage(standing), method === "POST" ? 409 : 200);
    }
    return method === "POST" ? posted(world, reading) : opened(world, reading, {}, 200);
  };

const newestOf = (scans: readonly OpinionScan[]): PinnedScan | undefined => {
  const last = scans.findLast(({ state }) => state === "accepted");
  if (last?.state !== "accepted") return undefined;
  const { sessionId: _session, personId: _person, receivedAt: _at, state: _state, ...pin } = last;
  return pin;
};

/** The scan for whoever reads it now; after the closing, for the two who have read it. */
const scanOf = async (
  { files }: Pick<World, "files">,
  { visit, opinion, scan }: Reading,
  open: boolean,
): Promise<Reply> => {
  const seen = open || readersOf(opinion).includes(visit.viewer.person.id);
  if (!scan || !seen) throw new NotFound("scan");
  return seeOther(await files.viewUrl(requestedPage(scan, visit.query)));
};

const readersOf = (opinion: WrittenOpinion | undefined): (string | undefined)[] => [
  opinion?.entered.by,
  opinion?.compared?.by,
];

type Returned = Pick<
  Parameters<typeof OpinionPage>[0],
  "typed" | "errors" | "differences" | "notOffered" | "scanGone"
>;

const opened = async (
  world: OpinionWorld,
  reading: Reading,
  returned: Returned,
  status: number,
): Promise<Reply> => {
  const { visit, session, member, reader, scans, scan } = reading;
  const { frame, query } = visit;
  const here = `/sessions/${session.id}/opinions/${member.personId}`;
  const back = `${world.publicUrl}${here}?${scanAwaiting(scans.length)}`;
  const awaited = reader === "enters" ? awaitedScan(query, scans) : undefined;
  return show(
    OpinionPage({
      frame,
      session,
      member,
      reader,
      awaited,
      scan,
      paper: ballotPaper(session, member, session.round),
      standing: standingFor(reading),
      typed: await typedBefore(world, reading),
      ...(reader === "enters" && {
        upload: await world.files.opinionForm(session.id, member.personId, back),
        addPage: await world.files.opinionForm(session.id, member.personId, back, "add"),
      }),
      ...(awaited?.outcome === "checking" && {
        refresh: `${here}?${scanAwaiting(scans.length, awaited.look + 1)}`,
      }),
      ...returned,
    }),
    status,
  );
};

/** Whoever compares is not told that the paper was typed in: they are here because it was. */
const standingFor = ({ session, reader, opinion, scan }: Reading): ShownStanding | undefined => {
  if (!opinion || opinion.scan.id !== scan?.id) return undefined;
  const stands = standingOf(opinion);
  if (stands === "entered" && reader === "compares") return undefined;
  const names = candidatesOf(session, session.round)
    .filter(({ nominationId }) => opinion.differing?.includes(nominationId))
    .map(({ name }) => name);
  return { stands, names };
};

/** What the same person has typed from the same scan before; never what the other one has. */
const typedBefore = async (
  world: Pick<World, "files" | "readingSealer">,
  { visit, reader, opinion, scan }: Reading,
): Promise<TypedAnswers | undefined> => {
  const own = reader === "enters" ? opinion?.entered : opinion?.compared;
  if (!opinion || opinion.scan.id !== scan?.id || own?.by !== visit.viewer.person.id) return;
  const { answers } = world.readingSealer.open(own.sealed, await bytesOf(world)(opinion.scan));
  return Object.fromEntries(answers.map(({ nominationId, ...typed }) => [nominationId, typed]));
};

const posted = async (world: OpinionWorld, reading: Reading): Promise<Reply> => {
  const { visit, session, member, reader, scan } = reading;
  const { form, frame, viewer } = visit;
  const read = readAnswers(ballotPaper(session, member, session.round), [...form.entries()]);
  const { typed } = read;
  if (read.outcome === "not-offered" || form.getAll("step").join() !== "record") {
    return opened(world, reading, { typed, notOffered: true }, 400);
  }
  const scanGone = scan?.id !== form.get("scan");
  if (!scan || scanGone || read.outcome === "incomplete") {
    const errors = read.outcome === "incomplete" ? read.errors : [];
    return opened(world, reading, { typed, errors, scanGone }, 422);
  }
  const by = viewer.person.id;
  const { answers } = read;
  const recorded = await recordReading(world)(session, { member, scan, reader, by, answers });
  if (recorded.outcome === "other-paper") {
    return opened(world, reading, { typed, scanGone: true }, 422);
  }
  if (recorded.outcome !== "kept") {
    const standing = { stands: recorded.outcome };
    return show(OpinionStandingPage({ frame, session, member, standing }), 409);
  }
  const { opinion, differences } = recorded;
  return differences.length === 0
    ? seeOther(pathOf(frame))
    : opened(world, { ...reading, opinion }, { typed, differences }, 422);
};

export const handler = page({
  name: "enter-opinion",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.sessions.get().find(id),
  run: inject(dependencies, enterOpinionRoute),
});
