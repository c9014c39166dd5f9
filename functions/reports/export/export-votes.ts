import { drawSessionMinutes } from "#functions/votes/minutes/draw-session-minutes.ts";
import { arrangeSignedMinutes } from "#functions/votes/minutes/signed-minutes.rules.ts";
import { classifyResult, describeResult, finalResults, resultAward } from "#functions/votes/results/results.rules.ts";
import { loadSessionCluster } from "#functions/votes/session/find-session.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { ExportEntry } from "#schemas/documents/export.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { CandidateResult, Session } from "#schemas/votes/session.ts";
import { buildPaperEntries, buildRow, toName, toPaper } from "./entries.rules.ts";
import { buildGeneratedFile, type ExportDeps } from "./export-context.ts";
import { exportMessages } from "./export.messages.ts";
import { buildSeasonLine } from "./export.page.tsx";

const messages = exportMessages.vi;

const noCounts = { agree: null, disagree: null, returned: null, abstain: null };

export async function exportSession(deps: ExportDeps, season: Season, id: Id): Promise<ExportEntry[]> {
  const session = await deps.sessions.find(id);
  if (session?.state !== "announced") return [];
  const day = toLocalDate(session.results.at(-1)?.countedAt ?? session.closesAt);
  const rows = finalResults(session).map((result) => {
    const { nominationId, name, rank, agree, disagree, returned, abstain, basis, needed } = result;
    return buildRow("results", {
      id: nominationId,
      vote: session.title,
      date: { day },
      name,
      award: getAward(resultAward(result)).name.vi,
      rank,
      ...(result.withheld ? noCounts : { agree, disagree, returned, abstain }),
      basis,
      needed,
      outcome: messages.outcomes[classifyRow(result)],
      sentence: describeResult(result, session.results.length, "vi"),
    });
  });
  return [...rows, ...(await exportMinutes(deps, season, { id, day, title: session.title, session }))];
}

/** The row's sentence says why a nominee waits. */
function classifyRow(result: CandidateResult): keyof typeof messages.outcomes {
  const outcome = classifyResult(result);
  return outcome === "second-round" || outcome === "frozen" ? "waiting" : outcome;
}

export async function exportMeeting(deps: ExportDeps, season: Season, meeting: BlocMeeting): Promise<ExportEntry[]> {
  const { id, clusterId, date: day } = meeting;
  const title = messages.meeting((await deps.registry.findCluster(clusterId, season.year))?.name ?? clusterId);
  const rows = meeting.entries.map((entry) =>
    buildRow("results", {
      id: entry.nominationId,
      vote: title,
      date: { day },
      name: entry.name,
      award: getAward(resultAward(entry)).name.vi,
      rank: entry.rank,
      ...noCounts,
      basis: null,
      needed: null,
      outcome: messages.outcomes[classifyEntry(entry)],
      sentence: null,
    }),
  );
  return [...rows, ...(await exportMinutes(deps, season, { id, day, title }))];
}

function classifyEntry({ rank, withdrawn }: BlocMeeting["entries"][number]): keyof typeof messages.outcomes {
  if (withdrawn) return "withdrawn";
  return rank === undefined ? "not-chosen" : "chosen";
}

type Vote = { readonly id: Id; readonly day: LocalDate; readonly title: string; readonly session?: Session };

async function exportMinutes(deps: ExportDeps, season: Season, { id, day, title, session }: Vote) {
  const path = `${season.year}/bien-ban/${toName(day, title)}-${id}`;
  const { pages, note } = arrangeSignedMinutes(await deps.sessions.listMeetingFiles(id));
  const papers = pages.map(({ number, file }) =>
    toPaper(`${messages.papers.minutes} ${number}`, `${path}-${number}`, file),
  );
  const text = `${formatShortDate(day)} · ${title}`;
  const line = { section: "votes", key: `${day} ${id}`, text, links: papers } as const;
  if (papers.length > 0 && note) {
    const noted = { title: note.text, path: `${path}-${note.ending}` };
    return [
      ...buildPaperEntries(id, papers),
      buildGeneratedFile(noted.path, note.text),
      buildRow("files", { id, ...noted, sha256: null }),
      ...buildSeasonLine(season, { ...line, links: [...papers, noted] }),
    ];
  }
  if (papers.length > 0) return [...buildPaperEntries(id, papers), ...buildSeasonLine(season, line)];

  // If a result does not list who took part, only the ballot table knows.
  if (!session?.results[0]?.tookPart)
    return buildSeasonLine(season, { ...line, text: `${text} (${messages.noMinutes})` });
  const bytes = await drawSessionMinutes(deps, session, async () => ({
    leaderId: session.leader?.organisationId ?? (await loadSessionCluster(deps, session))?.leader,
    voted: new Set(),
  }));
  const drawn = { title: messages.papers.unsignedMinutes, path: `${path}-chua-ky.pdf` };
  return [
    buildGeneratedFile(drawn.path, bytes),
    buildRow("files", { id, ...drawn, sha256: null }),
    ...buildSeasonLine(season, { ...line, links: [drawn] }),
  ];
}
