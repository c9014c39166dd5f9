import { describeAmendedLine } from "#functions/decisions/amend/amended-line.messages.ts";
import { loadSignedCopies } from "#functions/decisions/archive/signed-copies.ts";
import {
  decisionCaption,
  decisionLabel,
  formatBriefCitation,
} from "#functions/decisions/document/decision-names.rules.ts";
import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import type { ExportEntry } from "#schemas/documents/export.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { currentAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { findAmendedLine } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { formatDecisionNumber, toNumberKey, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { buildAwardRow, buildWorkbookRow, type ExportedAward } from "./awards.rules.ts";
import { buildPaperEntries, buildRow, type Paper, type PaperLink, toName, toPaper } from "./entries.rules.ts";
import { type ExportContext, type ExportDeps, isInScope } from "./export-context.ts";
import { exportMessages } from "./export.messages.ts";
import { buildNameLine, buildSeasonLine } from "./export.page.tsx";

const messages = exportMessages.vi;

/** Of another year's season, an export holds only the amendments that were issued in its own year. */
export async function listExportedDecisions(
  { decisions }: ExportDeps,
  { year }: ExportContext,
  season: Season,
): Promise<DecisionReference[]> {
  const all = await decisions.listSummaries(season.id);
  if (season.year === (year ?? season.year)) return all;
  return all.filter(({ amends, date }) => amends !== undefined && date !== undefined && yearOf(date) === year);
}

export async function exportDecision(
  deps: ExportDeps,
  context: ExportContext,
  season: Season,
  id: Id,
): Promise<ExportEntry[]> {
  const decision = await deps.decisions.find(id);
  if (!isIssued(decision)) return [];
  const awardeeIds = await listAwardeesInScope(deps, context, decision);
  if (awardeeIds.length === 0) return [];

  const folderYear = context.year ?? season.year;
  const papers = await listPapers(deps, decision, folderYear);
  const units = await deps.registry.findOrganisations([
    ...new Set(decision.awardees.map(({ nominee }) => nominee.organisationId)),
  ]);
  const awards = describeAwardees(decision, units, papers).filter((one) => awardeeIds.includes(one.id));
  const grantedAwards = decision.amends ? [] : awards;

  const row = describeDecision(decision, season, papers);
  const key = `${yearOf(decision.date)} ${toNumberKey(decision.number)}`;
  const text = `${row.number} · ${formatShortDate(decision.date)} · ${row.title}`;
  return [
    ...buildPaperEntries(id, papers),
    buildRow("decisions", { id, ...row }, key),
    ...awards.map(buildNameLine),
    ...grantedAwards.flatMap((award) => [buildAwardRow(award, award.id), buildWorkbookRow(award)]),
    ...(folderYear === season.year ? buildSeasonLine(season, { section: "decisions", key, text, links: papers }) : []),
  ];
}

function describeDecision(decision: IssuedDecision, season: Season, papers: readonly Paper[]) {
  const { number, date, approval, amendedBy = [] } = decision;
  return {
    number: formatDecisionNumber(number),
    date: { day: date },
    title: decisionLabel(decision, "vi"),
    season: season.name,
    signer: approval?.name,
    amendedBy: amendedBy.map((one) => `${formatDecisionNumber(one.number)} (${formatShortDate(one.date)})`).join("; "),
    path: papers[0]?.path,
  };
}

type IssuedDecision = Decision & { readonly [Field in "date" | "file" | "number"]: NonNullable<Decision[Field]> };

const isIssued = (decision: Decision | undefined): decision is IssuedDecision =>
  decision?.file !== undefined && decision.number !== undefined && decision.date !== undefined;

/** For an amendment, `state` is the amendment's own title, and `name` is the name after its correction. */
function describeAwardees(
  decision: IssuedDecision,
  units: readonly Organisation[],
  papers: readonly PaperLink[],
): (ExportedAward & { readonly id: Id })[] {
  const { amends, amendedBy = [], approval, awardees, date, year } = decision;
  const printed = currentAwardeeLines({ ...decision, amendedBy: [] }, []);
  return currentAwardeeLines(decision, []).map(({ nominationId: id, line, revokedBy }, index) => {
    const { nominee, province = "" } = awardees[index] ?? {};
    const unitId = nominee?.organisationId ?? "";
    const unit = units.find((one) => one.id === unitId);
    const revocation = amendedBy.find(({ by }) => by === revokedBy);
    const standing = revocation
      ? messages.revokedBy(formatDecisionNumber(revocation.number))
      : messages.grantStates.confirmed;
    return {
      id,
      key: `${id} ${date} ${toNumberKey(decision.number)}`,
      name: amends?.changes.find(({ nominationId, part }) => nominationId === id && part === "name")?.to ?? line.name,
      formerName: printed[index]?.line.name,
      year,
      award: pastAwardTitle(decision, "vi"),
      unit: { ...(unit && asOf(unit, approval?.at)), id: unitId, province },
      number: formatDecisionNumber(decision.number),
      date,
      state: amends ? decisionLabel(decision, "vi") : standing,
      amendments: describeAmendedLine(findAmendedLine(decision, id), "vi").join(" ") || undefined,
      papers,
    };
  });
}

/** Lists the decision that granted a dossier's award, and those that amended it. */
export async function linkDecisions(deps: ExportDeps, season: Season, nomination: Nomination): Promise<PaperLink[]> {
  const grant = nomination.decisionId === undefined ? undefined : await deps.decisions.find(nomination.decisionId);
  if (!grant?.awardees.some(({ nominationId }) => nominationId === nomination.id)) return [];
  const amendments = (grant.amendedBy ?? []).filter(({ nominationIds }) => nominationIds.includes(nomination.id));
  const decisions = [grant, ...(await Promise.all(amendments.map(({ by }) => deps.decisions.find(by))))];

  const links = decisions.filter(isIssued).map(async (decision) => {
    const title = `${formatBriefCitation(decision)}, ${formatShortDate(decision.date)}: ${decisionLabel(decision, "vi")}`;
    return (await listPapers(deps, decision, season.year)).slice(0, 1).map(({ path }) => ({ path, title }));
  });
  return (await Promise.all(links)).flat();
}

async function listAwardeesInScope(deps: ExportDeps, context: ExportContext, { awardees }: Decision): Promise<Id[]> {
  const ids = awardees.map(({ nominationId }) => nominationId);
  if (context.allianceId === undefined) return ids;
  return (await deps.nominations.findMany(ids)).filter((one) => isInScope(context, one)).map(({ id }) => id);
}

/** The paper in force comes first. */
async function listPapers(deps: ExportDeps, decision: IssuedDecision, folderYear: number): Promise<Paper[]> {
  const { id, number, date, file, signedCopy } = decision;
  const name = toName(String(number).padStart(2, "0"), yearOf(date), decisionCaption(decision, "vi"));
  const path = `${folderYear}/quyet-dinh/${name}`;
  const { papers } = messages;
  if (!signedCopy) return [toPaper(papers.decision, path, { ...file, type: "pdf" })];

  const { replacements } = await loadSignedCopies(deps, { decisionId: id, signedCopy });
  const copies = [signedCopy, ...replacements.map(({ copy }) => copy)].map(({ sha256 }, index): Paper => ({
    title: index === replacements.length ? papers.signedCopy : papers.replaced,
    path: `${path}-ban-ky-${index + 1}${index === replacements.length ? "" : "-da-thay"}.pdf`,
    sha256,
    source: { copy: sha256 },
  }));
  return [...copies.toReversed(), toPaper(papers.recordCopy, `${path}-ban-luu`, { ...file, type: "pdf" })];
}
