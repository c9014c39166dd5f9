import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { applyReassignment } from "#functions/nominations/stages/reassignment.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Cluster, Person, Seat } from "#schemas/registry/registry.ts";
import { clusterVoteDue } from "#schemas/rules/intake.rules.ts";
import { leaderSeat, memberSeat, overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { resultAward } from "../results/results.rules.ts";
import { blocVoteMessages } from "../session/bloc-votes.messages.ts";
import { notifyLeftOut } from "../session/early/left-out.ts";
import { findOrganiserSeat } from "../session/session-body.rules.ts";
import { buildMeetingResultMail, buildMeetingReturnedMail } from "./bloc-meeting.mails.ts";
import { describeEntry } from "./bloc-meeting.rules.ts";
import { countEntry } from "./conference.rules.ts";
import { type BlocInSeason, loadBlocInSeason } from "./meeting-context.ts";
import { hashMeeting } from "./meeting-hash.rules.ts";
import { formatMeetingReason } from "./meeting-step.rules.ts";
import { unlinkLeftOutNominees } from "./returned-record.ts";

type ApplyDeps = Pick<
  Deps,
  "clock" | "executions" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry" | "sessions"
>;
type Entry = BlocMeeting["entries"][number];

/** Finishes the sending, return or confirmation of a meeting's record. */
export async function finishMeeting(deps: ApplyDeps, id: Id): Promise<void> {
  const meeting = await deps.sessions.findMeeting(id);
  if (!meeting || meeting.state === "confirmed") return;

  await applyMeeting(deps, meeting, await loadBlocInSeason(deps, meeting.seasonId, meeting.clusterId));
}

/**
 * Brings a meeting's nominations in line with its state, and sends its emails. They wait for a second person while it
 * is sent, for the leader while it is a draft, and get its result once it is confirmed. Idempotent.
 */
export async function applyMeeting(
  deps: ApplyDeps,
  meeting: BlocMeeting,
  { season, bloc }: BlocInSeason,
): Promise<void> {
  const { state, entries, returned } = meeting;
  if (state === "confirmed") return;

  const authors = await deps.registry.findPeople(meeting.authorIds);
  const holder = state === "waiting" ? await loadConfirmerSeat(deps, meeting, bloc, authors) : leaderSeat(bloc);
  const hash = hashMeeting(meeting, await deps.sessions.listMeetingFiles(meeting.id), deps.hasher);
  await mapInBatches(entries, (entry) =>
    state === "confirming"
      ? recordResult(deps, meeting, { bloc, hash }, entry)
      : moveNomination(deps, meeting, { season, bloc, holder, authors }, entry),
  );
  await unlinkLeftOutNominees(deps, meeting);

  const facts = { meeting, bloc, publicUrl: deps.publicUrl };
  const organisers = await loadPeopleWho(deps, meeting.authorIds, (one) => findOrganiserSeat(one, bloc) !== undefined);
  if (state === "draft" && returned) {
    const others = organisers.filter(({ id }) => id !== returned.personId);
    await deps.mailer.send(...others.map((to) => buildMeetingReturnedMail(facts, returned, to)));
  }
  if (state !== "confirming") return;

  const recipients = await loadResultRecipients(deps, bloc, organisers);
  await deps.mailer.send(...recipients.map((to) => buildMeetingResultMail(facts, to)));
  await notifyLeftOut(deps, meeting);
  await deps.sessions.saveMeeting({ ...meeting, state: "confirmed" });
}

/** Loads the seat of those who may confirm a sent record. If there are none, it waits with the bloc's overseer. */
async function loadConfirmerSeat(
  deps: ApplyDeps,
  { sent }: BlocMeeting,
  bloc: Cluster,
  authors: Person[],
): Promise<Seat> {
  const overseer = overseerSeat(bloc);
  const secondPersons = await findSecondPersons(deps, overseer, authors, { at: sent?.at, barredUnitIds: bloc.members });
  return secondPersons?.seat ?? overseer;
}

/** Lists the organisers and those who hold a member's seat today, each once. */
async function loadResultRecipients(deps: ApplyDeps, bloc: Cluster, organisers: readonly Person[]): Promise<Person[]> {
  const today = toLocalDate(deps.clock.now());
  const holders = await Promise.all(
    bloc.members.map((id) => deps.registry.listSeatHolders(memberSeat(bloc, id), today)),
  );

  const people = [...organisers, ...holders.flat().map(({ person }) => person)];
  return [...new Map(people.map((person) => [person.id, person])).values()];
}

type Handover = BlocInSeason & { readonly holder: Seat; readonly authors: Person[] };

const moveNomination = (
  deps: ApplyDeps,
  { id, state, authorIds, date }: BlocMeeting,
  { season, bloc, holder, authors }: Handover,
  { nominationId, visit }: Entry,
): Promise<void> =>
  retryOnConflict(async () => {
    const [before, stage] = await Promise.all([
      deps.nominations.find(nominationId),
      deps.nominations.findStage(nominationId, visit),
    ]);
    const isSent = state === "waiting";
    if (!before || !stage || stage.answer) return;

    const isWithConfirmer = before.blocMeeting?.id === id;
    if (isWithConfirmer === isSent) return;

    const { blocMeeting: _blocMeeting, ...nomination } = before;
    const reason = formatMeetingReason(date, isSent ? "sent" : "sent-back");
    // Those who read the nomination do not get the addresses.
    const accounts = authors.map((one) => ({ id: one.id, name: one.name, ties: one.ties ?? [] }));
    // Only the vote waits for the end of intake, not its confirmation.
    const due = isSent ? dueOfWait(stage.stage, deps.clock.now()) : clusterVoteDue(season, before.since);
    const isDueMoved = isSent ? due < stage.due : due > stage.due;

    const { after: moved, event } = applyReassignment(
      {
        ...nomination,
        clusterId: bloc.id,
        ...(isSent && { blocMeeting: { id, authorIds, authors: accounts } }),
      },
      isDueMoved ? { ...stage, due } : stage,
      holder,
      { actor: { kind: "system" }, at: deps.clock.now(), reason },
    );
    const after = isSent ? moved : { ...moved, wait: { ...moved.wait, returnedMeetingId: id } };
    await saveEdit(deps, { before, after, events: [event], stage: { ...stage, holder } });
  });

/** A nomination that was withdrawn in the meantime keeps that answer. */
async function recordResult(
  deps: ApplyDeps,
  { id, date, confirmed, conference }: BlocMeeting,
  { bloc, hash }: { readonly bloc: Cluster; readonly hash: string },
  entry: Entry,
): Promise<void> {
  const { nominationId, visit, rank } = entry;
  const title = blocVoteMessages.vi.meetingTitle(formatShortDate(date));
  const reason = `${title}, do ${confirmed?.name ?? ""} xác nhận. ${describeEntry(entry, "vi")}.`;
  const facts = { stage: "cluster-vote", meeting: id, meetingHash: hash, title, reason };
  const votes = conference && countEntry(conference, entry);
  await recordAnswerAndResume(deps, {
    nominationId,
    visit,
    actor: { kind: "body", name: bloc.name },
    move:
      rank === undefined
        ? { name: "pass-over", reason, event: { kind: "not-chosen", facts } }
        : { name: "advance", event: { kind: "voted", facts } },
    updateNomination: ({ blocMeeting: _blocMeeting, ...nomination }) => ({
      ...nomination,
      ...(rank !== undefined &&
        (votes
          ? { clusterVotes: { agree: votes.agree, basis: votes.basis, meetingId: id } }
          : { blocResult: { rank, award: resultAward(entry), meetingId: id } })),
    }),
  });
}
