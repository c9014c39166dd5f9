import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { writeDocument } from "#functions/adapters/office/write-document.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { showResults } from "#functions/reports/results/show-results.handler.ts";
import { loadGroupsOf2021 } from "#infra/scenarios/season/clusters.ts";
import { type PlannedNomination, planSeason } from "#infra/scenarios/season/plan-season.ts";
import { buildSeasonRegistry } from "#infra/scenarios/season/season-registry.ts";
import { publishedAwardCounts } from "#schemas/catalogue/reports/published-award-counts.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Language } from "#schemas/primitives.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aViewer, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

const division = loadGroupsOf2021("2021-04-05");
const plan = planSeason(publishedAwardCounts[0]!.granted, division);

/**
 * Builds stored deps with the 2021 registry, the awardees of its first half and an ad hoc season.
 */
export const fixtureFor2021 = async (): Promise<StoredFixture> => {
  const known = RegistryFile.parse(
    JSON.parse(readFileSync(new URL("../../../../schemas/data/registry.json", import.meta.url), "utf8")),
  );
  const own = RegistryFile.parse(buildSeasonRegistry(plan, division));
  const [round] = own.seasons;
  const adHoc = { ...round!, id: "dot-xuat", name: "Phòng, chống dịch", kind: "ad-hoc" as const };
  const deps = await storedFixture({
    ...own,
    campaigns: known.campaigns,
    organisations: [...known.organisations, ...own.organisations],
    seasons: [...own.seasons, { ...adHoc, awards: ["MERIT_CHAIR"] }],
  });
  deps.setNow("2021-06-18T02:00:00.000Z");
  return deps;
};

/** All awardees of the first half of 2021. */
export const { nominations } = plan;

/** Saves a decision for the awardees and numbers it on `date`, as the issuing step does. */
export const grant = async (
  deps: StoredFixture,
  honoured: readonly PlannedNomination[],
  { date, ...overrides }: Pick<Decision, "id"> & { readonly date: string } & Partial<Decision>,
): Promise<Decision> => {
  const [first] = honoured;
  const decision: Decision = {
    seasonId: first!.roundId,
    award: first!.award,
    year: 2021,
    state: "approved",
    resumed: true,
    openedAt: deps.clock.now(),
    version: 0,
    awardees: honoured.map(({ nominator, name, person }, at) => ({
      nominationId: anId("n", at + 1),
      nominee: { kind: person ? "individual" : "collective", name, organisationId: nominator.id },
      organisationName: nominator.name,
      province: nominator.province,
    })),
    ...overrides,
  };
  return deps.decisions.assignNumber(await deps.decisions.save(decision), date);
};

/** Issues one decision per season and award, whatever the number of awardees. */
export const grantAll = async (deps: StoredFixture, date: string): Promise<void> => {
  const lists = Map.groupBy(nominations, ({ roundId, award }) => `${roundId} ${award}`);
  for (const [at, honoured] of [...lists.values()].entries())
    await grant(deps, honoured, { id: anId("d", at + 1), date });
};

/** Requests the results report, or one of its files, in a given role. */
export const requestResults = (
  deps: StoredFixture,
  query: string,
  options: { readonly file?: string; readonly role?: RoleName; readonly language?: Language } = {},
) => {
  const { file, role = "desk", language = "vi" } = options;
  return showResults(
    { ...deps, makeDocument: writeDocument, makeWorkbook: writeWorkbook },
    aSignedInRequest(aViewer(role), {
      query: new URLSearchParams(query),
      language,
      params: file === undefined ? {} : { file },
    }),
  );
};

/** Returns the paragraphs of the Word export, including those in tables. */
export const readDocxParagraphs = async (deps: StoredFixture, query: string): Promise<string[]> =>
  listParagraphs(await requestResults(deps, query, { file: "report.docx" }));

export const listParagraphs = ({ body }: Reply): string[] => {
  if (typeof body === "string") throw new Error("no file");
  const text = strFromU8(unzipSync(body)["word/document.xml"]!);
  return [...text.matchAll(/<w:p>.*?<\/w:p>/gsu)].map(([paragraph]) =>
    [...paragraph.matchAll(/<w:t [^>]*>([^<]*)</gu)].map(([, runText]) => runText).join(""),
  );
};
