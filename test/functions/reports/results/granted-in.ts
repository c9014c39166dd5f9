import { readFileSync } from "node:fs";
import { strFromU8, unzipSync } from "fflate";
import { writeDocument } from "../../../../functions/adapters/office/write-document.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import { showResults } from "../../../../functions/reports/results/show-results.ts";
import { divisionOf2021 } from "../../../../infra/local/season/clusters.ts";
import { type Planned, planSeason } from "../../../../infra/local/season/plan-season.ts";
import { seasonRegistry } from "../../../../infra/local/season/season-registry.ts";
import { grantedFigures } from "../../../../schemas/catalogue/granted-figures.ts";
import type { Decision } from "../../../../schemas/decision.ts";
import type { Language } from "../../../../schemas/primitives.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import type { RoleName } from "../../../../schemas/registry.ts";
import { aViewer, visitBy } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { type StoredWorld, storedWorld } from "../../../support/stored-fixture.ts";

const division = divisionOf2021("2021-04-05");
const plan = planSeason(grantedFigures[0]!.granted, division);

/** A registry as it was in 2021, with those who were honoured in its first half and a round for single deeds. */
export const worldOf2021 = async (): Promise<StoredWorld> => {
  const known = RegistryFile.parse(
    JSON.parse(
      readFileSync(new URL("../../../../schemas/data/registry.json", import.meta.url), "utf8"),
    ),
  );
  const own = RegistryFile.parse(seasonRegistry(plan, division));
  const [round] = own.seasons;
  const adHoc = { ...round!, id: "dot-xuat", name: "Phòng, chống dịch", kind: "ad-hoc" as const };
  const world = await storedWorld({
    ...own,
    campaigns: known.campaigns,
    organisations: [...known.organisations, ...own.organisations],
    seasons: [...own.seasons, { ...adHoc, awards: ["MERIT_CHAIR"] }],
  });
  world.setNow("2021-06-18T02:00:00.000Z");
  return world;
};

/** All who were honoured in that half year. */
export const { nominations } = plan;

/** Gives a decision on these its number on a day, as the step does that issues it. */
export const grant = async (
  world: StoredWorld,
  honoured: readonly Planned[],
  { date, ...more }: Pick<Decision, "id"> & { readonly date: string } & Partial<Decision>,
): Promise<Decision> => {
  const [first] = honoured;
  const decision: Decision = {
    seasonId: first!.roundId,
    award: first!.award,
    year: 2021,
    state: "approved",
    resumed: true,
    openedAt: world.clock.now(),
    version: 0,
    awardees: honoured.map(({ house, name, person }, at) => ({
      nominationId: anId("n", at + 1),
      nominee: { kind: person ? "individual" : "collective", name, organisationId: house.id },
      organisationName: house.name,
      province: house.province,
    })),
    ...more,
  };
  return world.decisions.number(await world.decisions.save(decision), date);
};

/** One decision for each award of a round, however long its list. */
export const grantAll = async (world: StoredWorld, date: string): Promise<void> => {
  const lists = Map.groupBy(nominations, ({ roundId, award }) => `${roundId} ${award}`);
  for (const [at, honoured] of [...lists.values()].entries())
    await grant(world, honoured, { id: anId("d", at + 1), date });
};

/** What somebody gets who asks for the report, or a file of it. */
export const asked = (
  world: StoredWorld,
  query: string,
  more: { readonly file?: string; readonly role?: RoleName; readonly language?: Language } = {},
) => {
  const { file, role = "desk", language = "vi" } = more;
  return showResults({ ...world, makeDocument: writeDocument, makeWorkbook: writeWorkbook })(
    visitBy(aViewer(role), {
      query: new URLSearchParams(query),
      language,
      params: file === undefined ? {} : { file },
    }),
  );
};

/** The paragraphs of the Word file, those in tables too. */
export const paragraphs = async (world: StoredWorld, query: string): Promise<string[]> => {
  const { body } = await asked(world, query, { file: "report.docx" });
  if (typeof body === "string") throw new Error("no file");
  const text = strFromU8(unzipSync(body)["word/document.xml"]!);
  return [...text.matchAll(/<w:p>.*?<\/w:p>/gsu)].map(([paragraph]) =>
    [...paragraph.matchAll(/<w:t [^>]*>([^<]*)</gu)].map(([, said]) => said).join(""),
  );
};
