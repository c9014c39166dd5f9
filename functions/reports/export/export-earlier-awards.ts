import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Page } from "#functions/ports/paging.ts";
import { isAwardCode } from "#schemas/catalogue/awards.ts";
import type { ExportEntry, ExportPage, ExportPart } from "#schemas/documents/export.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { firstImportedYear, type Organisation, type PastAward } from "#schemas/registry/registry.ts";
import { awardRowStanding } from "#schemas/rules/award-standing.rules.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { buildWorkbookRow, type ExportedAward } from "./awards.rules.ts";
import { buildRow, buildUnitRow } from "./entries.rules.ts";
import type { ExportContext, ExportDeps } from "./export-context.ts";
import { exportMessages } from "./export.messages.ts";
import { buildNameLine } from "./export.page.tsx";

const messages = exportMessages.vi;
const importedPageSize = 1000;

export const earlierAwardParts: readonly ExportPart[] = [
  { section: "earlierAwards", id: "declared" },
  { section: "earlierAwards", id: "imported" },
];

/** Reads a page of the awards that no paper of this system granted. Another system needs them to refuse a repeat. */
export async function readEarlierAwards(
  deps: ExportDeps,
  { allianceId }: ExportContext,
  source: string,
  after: string | undefined,
): Promise<ExportPage> {
  const { items, next } = await (source === "declared" ? listDeclared : listImported)(deps, after);
  const units = await deps.registry.findOrganisations([...new Set(items.map(({ organisationId }) => organisationId))]);
  const owners = await mapInBatches(allianceId === undefined ? [] : units, (one) => findResponsibleAlliance(deps, one));
  const unitsInScope = units.filter((_, index) => owners[index]?.allianceId === allianceId);

  const awards = items.flatMap((row) => {
    const unit = unitsInScope.find(({ id }) => id === row.organisationId);
    return unit || allianceId === undefined ? [buildEntries(row, unit)] : [];
  });
  return { records: awards.length, entries: [...awards.flat(), ...unitsInScope.map(buildUnitRow)], next };
}

/** An entry with a source is exported with its paper. */
async function listDeclared(deps: ExportDeps, after: string | undefined): Promise<Page<EarlierAward | PastAward>> {
  const page = await deps.earlierAwards.listPageByState("confirmed", after);
  return { ...page, items: page.items.filter(({ source }) => !source) };
}

/** The rows are indexed by year. A cursor is a year and how many of its rows were read. */
async function listImported(deps: ExportDeps, after = ""): Promise<Page<EarlierAward | PastAward>> {
  const [fromYear = firstImportedYear, skipped = 0] = after.split(" ").filter(Boolean).map(Number);
  for (let year = fromYear; year <= yearOf(toLocalDate(deps.clock.now())) + 1; year += 1) {
    const start = year === fromYear ? skipped : 0;
    const rows = (await deps.decisions.listAwardRows(year)).filter(({ decidedHere }) => decidedHere !== true);
    const items = rows.slice(start, start + importedPageSize);
    if (items.length > 0) return { items, next: `${year} ${start + items.length}` };
  }
  return { items: [] };
}

function buildEntries(row: EarlierAward | PastAward, unit: Organisation | undefined): ExportEntry[] {
  const { year, namesake, organisationId } = row;
  const { name, award: code, paper } = awardRowStanding(row);
  const isDeclared = "issuer" in row;
  const source = messages.sources[nameSource(row)];
  const state =
    isDeclared || row.revokedBy === undefined ? messages.grantStates.confirmed : messages.revokedBy(row.revokedBy);

  const exported: ExportedAward = {
    key: [code, namesake, paper?.number, paper?.date].join(" "),
    year,
    award: pastAwardTitle({ award: code, year }, "vi"),
    name,
    unit: unit ?? { id: organisationId },
    number: paper?.number,
    date: paper?.date,
    state: `${state} (${source})`,
    papers: [],
  };

  const cells = {
    year,
    award: exported.award,
    code: isAwardCode(code) ? code : null,
    name,
    kind: isDeclared ? messages.nomineeKinds[row.nomineeKind] : null,
    namesake,
    unit: organisationId,
    number: paper?.number,
    date: paper?.date === undefined ? null : { day: paper.date },
    issuer: paper?.issuer,
    state,
    source,
  };
  return [buildRow("earlierAwards", cells), buildWorkbookRow(exported), buildNameLine(exported)];
}

function nameSource(row: EarlierAward | PastAward): keyof typeof messages.sources {
  if (!("issuer" in row)) return "imported";
  return row.listed ? "listed" : "declared";
}
