import { describeAmendedLine } from "#functions/decisions/amend/amended-line.messages.ts";
import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { nominationMessages, formatCurrentEnding } from "#functions/nominations/dossier/nomination.messages.ts";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { extractRequests } from "#functions/nominations/questions/council-requests.rules.ts";
import type { TimelineNames } from "#functions/tracking/timeline/timeline.rules.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { EveryText } from "#schemas/nominations/dossier-texts.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { withLaterPoints } from "../bundle/score-workbook.rules.ts";
import { type Paper, type PaperLink, toName, toPaper } from "./entries.rules.ts";
import { exportMessages } from "./export.messages.ts";
import { buildExportedHistory } from "./history.rules.ts";

type StoredDossier = {
  readonly nomination: Nomination;
  readonly season: Season;
  readonly versions: readonly DossierVersion[];
  readonly files: readonly DossierFile[];
  readonly events: readonly NominationEvent[];
  readonly names: TimelineNames;
  /** The papers that granted, refused or amended its award. */
  readonly links: readonly PaperLink[];
};

export type ExportedDossier = ReturnType<typeof describeDossier>["record"];

const describeFile = ({ title, path, sha256 }: Paper) => ({ title, file: path.replace(/.*\//u, ""), sha256 });

/**
 * Lists every exported field by name, so that a new field is never exported by accident. Texts come from the submitted
 * versions, because the nomination may hold a newer draft.
 */
export function describeDossier({ nomination, season, versions, files, events, names, links }: StoredDossier) {
  const { id, reference = id, award, ending, ownerId, scoreSheet } = nomination;
  const latest = versions.at(-1);
  const submittedName = latest?.nomineeName ?? "";
  const standing = awardStanding(nomination);
  const name = standing.name === nomination.nominee.name ? submittedName : standing.name;
  const unit = names.organisations.find((one) => one.id === ownerId);

  const folder = `${season.year}/ho-so/${toName(reference, submittedName)}`;
  const papers = mapSubmittedPapers(versions, files, folder);
  const answerPapers = listAnswerPapers(events, folder);

  const record = {
    id,
    reference,
    name,
    season: { id: season.id, name: season.name, year: season.year },
    award: { code: award, name: pastAwardTitle({ award, year: season.year }, "vi") },
    unit: { id: ownerId, name: unit && asOf(unit, latest?.submittedAt).name, currentName: unit?.name },
    province: nomination.province,
    ending,
    state: describeState(nomination),
    amendments: nomination.amendedLine && describeAmendedLine(nomination.amendedLine, "vi"),
    decision: nomination.decisionNumber ?? standing.paper?.number,
    papers: links.map(({ title, path }) => ({ title, file: `../../../${path}` })),
    versions: versions.map((version) => ({
      number: version.number,
      submittedAt: version.submittedAt,
      name: version.nomineeName,
      position: version.position,
      ...describeTexts(version),
      scores: version.scores && withLaterPoints(version.scores, version === latest ? scoreSheet : undefined),
      files: version.fileIds.flatMap((fileId) => papers.get(fileId) ?? []).map(describeFile),
    })),
    answerFiles: answerPapers.map(describeFile),
    history: buildExportedHistory(events, { ...names, award }).map(({ at, kind, title, by, lines }) => ({
      day: toLocalDate(at),
      kind,
      title,
      by,
      lines,
    })),
  };
  return { record, folder, papers: [...papers.values(), ...answerPapers] };
}

function describeTexts({ merit, achievements, earlierAwards }: DossierVersion): EveryText {
  return { merit, achievements, earlierAwards };
}

/** Returns the papers by file id, so that a file that several versions share is stored once. */
function mapSubmittedPapers(
  versions: readonly DossierVersion[],
  files: readonly DossierFile[],
  folder: string,
): Map<string, Paper> {
  const fileIds = [...new Set(versions.flatMap((version) => version.fileIds))];
  return new Map(
    filesOfVersion({ fileIds }, files).map((file, index) => {
      const title = slots[file.slot].vi;
      return [file.id, toPaper(title, `${folder}/${toName(String(index + 1).padStart(2, "0"), title)}`, file)];
    }),
  );
}

/** Returns the files that were sent in answer to the council's requests. */
function listAnswerPapers(events: readonly NominationEvent[], folder: string): Paper[] {
  return extractRequests(events).flatMap(({ number, files }) =>
    files.map((file, index) => toPaper(file.name, `${folder}/tra-loi-${number}-${index + 1}`, file)),
  );
}

function describeState(nomination: Nomination): string {
  if (nomination.ending) return formatCurrentEnding(nomination, "vi");
  return lacksPlace(nomination) ? nominationMessages.vi.noPlace.state : exportMessages.vi.open;
}
