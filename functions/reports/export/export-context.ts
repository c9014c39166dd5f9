import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { findReviewingAllianceId } from "#functions/platform/pure/permissions.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { ExportEntry, ExportScope } from "#schemas/documents/export.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { normaliseProvince } from "#schemas/values/normalise-text.ts";

export const exportProviders = [
  providers.clock,
  providers.decisions,
  providers.drawUnindexedMinutes,
  providers.earlierAwards,
  providers.hasher,
  providers.makeUnindexedWorkbook,
  providers.nominations,
  providers.publicUrl,
  providers.receipts,
  providers.registry,
  providers.sessions,
  providers.signDownload,
  providers.submissions,
];

export type ExportDeps = DepsFrom<typeof exportProviders>;

/** `alliances` are all provinces', or the asked one and those that merged into it. */
export type ExportContext = ExportScope & {
  readonly alliances: readonly Organisation[];
  readonly successor?: Organisation | undefined;
};

/** `load` returns no entries if the record turns out not to belong to the export. */
export type ExportRecord = { readonly id: Id; readonly load: () => Promise<ExportEntry[]> };

export async function loadExportContext({ clock, registry }: ExportDeps, scope: ExportScope): Promise<ExportContext> {
  const all = await registry.listAlliances();
  if (scope.allianceId === undefined) return { ...scope, alliances: all };
  const today = toLocalDate(clock.now());
  const alliance = findAlliance(all, scope.allianceId, today);
  if (!alliance) {
    const known = all.filter((one) => isInForce(one, today)).map(({ id, province }) => `${province} (${id})`);
    throw new NotFound(`There is no alliance or province ${scope.allianceId}. There are: ${known.join(", ")}`);
  }
  return {
    year: scope.year,
    allianceId: alliance.id,
    alliances: organisationLineage(alliance.id, new Map(all.map((one) => [one.id, one]))),
    successor: successorsOn(all, today).get(alliance.id),
  };
}

/** A merged province may keep a predecessor's name, which then means the alliance of today. */
function findAlliance(all: readonly Organisation[], idOrName: string, today: LocalDate): Organisation | undefined {
  const named = all.filter(({ name, province }) =>
    [name, province].map(normaliseProvince).includes(normaliseProvince(idOrName)),
  );
  return all.find(({ id }) => id === idOrName) ?? named.find((one) => isInForce(one, today)) ?? named[0];
}

export const isInScope = ({ allianceId, alliances }: ExportContext, nomination: Nomination): boolean =>
  allianceId === undefined ||
  findReviewingAllianceId(nomination) === allianceId ||
  alliances.some(({ id }) => id === nomination.allianceId);

/** The national Alliance proposes State awards, for units of every province. */
export const listIssuerIds = ({ allianceId, alliances }: ExportContext): string[] => [
  ...(allianceId === undefined ? [nationalAllianceId] : []),
  ...alliances.map(({ id }) => id),
];

export const buildGeneratedFile = (path: string, content: string | Uint8Array): ExportEntry => ({
  kind: "generated",
  path,
  base64: Buffer.from(content).toString("base64"),
});
