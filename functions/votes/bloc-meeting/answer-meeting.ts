import * as providers from "#functions/adapters/providers.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import { uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import {
  discardUpload,
  loadUnrecordedUploads,
  loadUploadStatus,
} from "#functions/nominations/documents/pending/pending-uploads.ts";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, InvalidInput, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { findViewerSeat, findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, htmlReply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { loadMeetingWithdrawals } from "../results/record-withdrawals.ts";
import { belongsToCluster, findOrganiserSeat } from "../session/session-body.rules.ts";
import { applyMeeting } from "./apply-meeting.ts";
import type { MeetingObstacle } from "./bloc-meeting.messages.ts";
import { BlocMeetingPage, type MeetingPageProps } from "./bloc-meeting.page.tsx";
import { isMeetingCurrent, meetingAnswerForms } from "./bloc-meeting.rules.ts";
import { mayConfirmMeeting } from "./confirmer.rules.ts";
import {
  areVotesOpen,
  noConfirmerIn,
  type BlocInSeason,
  hasConfirmer,
  loadBlocInSeason,
  loadMeetingChoices,
  loadNomineeConcerns,
} from "./meeting-context.ts";
import { listRepeatedRanks } from "./repeated-ranks.rules.ts";

const dependencies = [
  providers.clock,
  providers.executions,
  providers.files,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.uploadInbox,
];
type MeetingDeps = DepsFrom<typeof dependencies>;

type Context = BlocInSeason & {
  readonly request: SignedInRequest;
  readonly meeting: BlocMeeting;
  readonly files: readonly DossierFile[];
  readonly mayConfirm: boolean;
};

/**
 * Shows a meeting's record, opens a page of its minutes (`?file=`), and lets it be sent, sent back or confirmed. A
 * repeated POST finishes an interrupted one.
 */
export function answerMeeting(deps: MeetingDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  const { method, query, viewer, form } = request;
  return retryOnConflict(async () => {
    const stored = await loadContext(deps, request);
    const marked = await loadMeetingWithdrawals(deps, stored.meeting);
    // Saving raises the version, so a form that was shown before the withdrawal confirms nothing.
    const mayChange = stored.mayConfirm || findOrganiserSeat(viewer, stored.bloc) !== undefined;
    const current = marked && method === "POST" && mayChange ? await deps.sessions.saveMeeting(marked) : marked;
    const context = { ...stored, meeting: current ?? stored.meeting };
    const { meeting, files, bloc } = context;
    if (method === "GET" && query.has("file")) {
      const file = currentFiles(files).find(({ id }) => id === query.get("file"));
      if (!file) throw new NotFound(`Meeting ${meeting.id} has no such file`);
      return seeOther(await deps.files.createViewUrl(file));
    }
    if (method === "GET") return show(deps, context);
    if (!findOrganiserSeat(viewer, bloc) && !isSecondPersonsTurn(context))
      throw new Forbidden(`The viewer may not change meeting ${meeting.id}`);
    const result =
      form.has("remove") && findOrganiserSeat(viewer, bloc)
        ? await removeFile(deps, context)
        : await act(deps, context);
    if (!("entries" in result)) return result;
    await applyMeeting(deps, result, context);
    return seeOther(routes.meeting(meeting.id));
  });
}

/** The desk may confirm or return a record that was sent, but cannot edit a draft. Its late answer shows the draft. */
const isSecondPersonsTurn = ({ mayConfirm, meeting, request }: Context): boolean =>
  mayConfirm && (meeting.state !== "draft" || ["return", "confirm"].includes(request.form.get("act") ?? ""));

/** The desk sees the record once it was sent, and members once it is confirmed. The council sees a cluster's. */
async function loadContext(deps: MeetingDeps, request: SignedInRequest<{ id: string }>): Promise<Context> {
  const { viewer, params } = request;
  const id = Id.safeParse(params.id).data;
  // An upload raises the version. Read in this order, a page never shows a file newer than `seen`.
  const files = id === undefined ? [] : await deps.sessions.listMeetingFiles(id);
  const meeting = id === undefined ? undefined : await deps.sessions.findMeeting(id);
  if (!meeting) throw new NotFound("The requested meeting was not found");
  const { season, bloc } = await loadBlocInSeason(deps, meeting.seasonId, meeting.clusterId);
  const isOnCouncil = meeting.conference && findViewerSeat(viewer, ["council-member", "council-chair"]);
  const isReader = findDeskSeat(viewer)
    ? meeting.sent
    : (belongsToCluster(viewer, bloc) || isOnCouncil) && meeting.confirmed;
  if (!findOrganiserSeat(viewer, bloc) && !isReader)
    throw new NotFound(`Meeting ${meeting.id} is not visible to the viewer`);
  const authors = await deps.registry.findPeople(meeting.authorIds);
  const mayConfirm = mayConfirmMeeting(viewer, bloc, authors, meeting.sent?.at ?? deps.clock.now());
  return { request, meeting, season, bloc, files, mayConfirm };
}

async function removeFile(deps: MeetingDeps, { request, meeting, files }: Context): Promise<BlocMeeting> {
  await discardUpload(deps, meeting.id, request.form);
  const file = files.find(({ id, removed }) => id === request.form.get("remove") && !removed);
  return file && meeting.state === "draft"
    ? deps.sessions.saveMeeting(meeting, { files: [{ ...file, removed: true }] })
    : meeting;
}

/** Returns the record as saved, or the page that says why it was not. */
async function act(deps: MeetingDeps, context: Context): Promise<BlocMeeting | Reply> {
  const {
    meeting,
    mayConfirm,
    request: { form, viewer, pageContext },
  } = context;
  const action = (["send", "return", "confirm"] as const).find((name) => name === form.get("act"));
  if (!action) throw new InvalidInput("The form field act must be send, return or confirm");
  if (action === "confirm" && !mayConfirm) throw new Forbidden(`The viewer may not confirm meeting ${meeting.id}`);
  const forms = meetingAnswerForms(pageContext.language);
  const returnForm = forms.return.parse(form);
  const isDone = {
    send: meeting.state !== "draft",
    return:
      meeting.state === "draft" &&
      meeting.returned?.personId === viewer.person.id &&
      meeting.returned.reason === returnForm.values?.reason,
    confirm: meeting.confirmed !== undefined,
  };
  if (isDone[action]) return meeting;
  // Nobody sends or confirms a result that they have not seen.
  if (
    form.get("seen") !== String(meeting.version) ||
    meeting.confirmed ||
    (action !== "send" && meeting.state === "draft")
  )
    return show(deps, context, { obstacle: "changed" }, 409);
  const by = { personId: viewer.person.id, name: viewer.person.name, at: deps.clock.now() };
  if (action === "send") return send(deps, context, by);
  if (action === "return") {
    if (!returnForm.values) return show(deps, context, { returnForm }, 422);
    const returned = { ...by, ...returnForm.values };
    return deps.sessions.saveMeeting({ ...meeting, state: "draft", returned }, { actedAt: by.at });
  }
  const confirmForm = forms.confirm.parse(form);
  if (!confirmForm.values) return show(deps, context, { confirmForm }, 422);
  const waiting = await loadWaitingNominees(deps, meeting);
  if (waiting.some(isFrozen)) return show(deps, context, { obstacle: "frozen" }, 409);
  if (listRepeatedRanks(meeting, { waiting }).length > 0) return show(deps, context, { obstacle: "repeated" }, 409);
  return deps.sessions.saveMeeting({ ...meeting, state: "confirming", confirmed: by }, { actedAt: by.at });
}

async function loadWaitingNominees({ nominations }: MeetingDeps, { entries }: BlocMeeting) {
  const found = await nominations.findMany(entries.map(({ nominationId }) => nominationId));
  return found.filter(({ state }) => state === "in-stage");
}

async function send(
  deps: MeetingDeps,
  context: Context,
  sent: NonNullable<BlocMeeting["sent"]>,
): Promise<BlocMeeting | Reply> {
  const { meeting, bloc, files } = context;
  const refuse = (obstacle: MeetingObstacle) => show(deps, context, { obstacle }, 422);
  const authorIds = [...new Set([...meeting.authorIds, sent.personId])];
  const uploads = await loadUnrecordedUploads(deps, { ownerId: meeting.id, files, isOpen: true });
  if (uploads.pending.length > 0) return show(deps, context, {}, 409);
  if (currentFiles(files).length === 0) return refuse("minutes");
  if (!(await hasConfirmer(deps, bloc, authorIds))) return refuse(noConfirmerIn(bloc));
  const choices = await loadMeetingChoices(deps, context);
  if (choices.needsBallot) return refuse("cancelled");
  if (!isMeetingCurrent(meeting, choices)) {
    // A second click has found its own nominees taken.
    if (choices.meetings.some(({ id }) => id === meeting.id))
      throw new StaleWrite(`Meeting ${meeting.id} was sent meanwhile`);
    return refuse("outdated");
  }
  // As when a ballot opens, because the list above comes from an index.
  const waiting = await refreshConcerns(deps, await loadWaitingNominees(deps, meeting));
  if (waiting.some(isBlocked) || !(await areVotesOpen(deps, meeting, waiting))) return refuse("outdated");
  return deps.sessions.saveMeeting(
    { ...meeting, state: "waiting", early: choices.early, authorIds, sent },
    { opened: choices, actedAt: sent.at },
  );
}

async function show(
  deps: MeetingDeps,
  { request, ...context }: Context,
  problems: Pick<MeetingPageProps, "confirmForm" | "obstacle" | "returnForm"> = {},
  status = 200,
): Promise<Reply> {
  const { pageContext, viewer } = request;
  const { meeting, bloc, files } = context;
  const returnTo = `${deps.publicUrl}${routes.meeting(meeting.id)}?${uploadReturnQuery("minutes", files)}`;
  const isOrganiser = findOrganiserSeat(viewer, bloc) !== undefined;
  const uploadOwner = { ownerId: meeting.id, files, isOpen: meeting.state === "draft" };
  const props = {
    ...context,
    ...problems,
    isOrganiser,
    nominees: meeting.confirmed ? [] : await loadNomineeConcerns(deps, await loadWaitingNominees(deps, meeting)),
    uploadStatus: isOrganiser ? await loadUploadStatus(deps, request, uploadOwner) : undefined,
    uploadForm:
      isOrganiser && meeting.state === "draft"
        ? await deps.files.createUploadForm(meeting.id, "minutes", returnTo)
        : undefined,
  };
  return htmlReply(pageContext, BlocMeetingPage, props, status);
}

export const handler = page({
  name: "answer-meeting",
  for: audiences.meetingReaders,
  run: inject(dependencies, answerMeeting),
});
