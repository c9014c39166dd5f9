import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { docxReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { buildCandidates } from "../../session/open/check-session-eligibility.ts";
import { mayReadDossiers } from "../dossiers/waiting-dossiers.ts";
import type { BlocInSeason, MeetingContext } from "../meeting-context.ts";
import { meetingMinutesText } from "./meeting-minutes.messages.ts";
import { buildMeetingMinutes } from "./meeting-minutes.rules.ts";

type MinutesDeps = Pick<Deps, "clock" | "makeDocument" | "nominations" | "registry">;

type Meeting = BlocInSeason & { readonly choices: MeetingContext; readonly draft: BlocMeeting | undefined };

/** Answers with the minutes that a meeting signs, as a Word file. Nothing is stored. */
export async function writeMeetingMinutes(deps: MinutesDeps, viewer: Viewer, meeting: Meeting): Promise<Reply> {
  const { bloc, choices, draft } = meeting;
  const [units, legalChanges, scores] = await Promise.all([
    deps.registry.findOrganisations([...new Set([bloc.leader, bloc.allianceId ?? bloc.leader])]),
    deps.registry.listLegalChanges(),
    loadReadableScores(deps, viewer, meeting),
  ]);

  const minutes = buildMeetingMinutes({
    bloc,
    alliance: units.find(({ id }) => id === bloc.allianceId),
    leader: units.find(({ id }) => id === bloc.leader),
    members: choices.memberUnits,
    choices,
    draft,
    scores,
    legalChanges,
    now: deps.clock.now(),
  });
  return docxReply(await deps.makeDocument(minutes), meetingMinutesText.fileName);
}

async function loadReadableScores(deps: MinutesDeps, viewer: Viewer, meeting: Meeting) {
  if (!(await mayReadDossiers(deps, viewer, meeting))) return undefined;

  // A listed nomination lacks its score sheet.
  const nominations = await deps.nominations.findMany(meeting.choices.listed.map(({ id }) => id));
  return await buildCandidates(deps, { kind: "cluster", cluster: meeting.bloc }, nominations, []);
}
