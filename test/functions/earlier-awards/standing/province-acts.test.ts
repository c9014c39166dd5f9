// @module-tag premerge

import { afterAll, beforeAll, describe } from "vitest";
import { checkEarlierAwards } from "#functions/audit/checks/check-entries.rules.ts";
import { loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifyCorrections } from "#functions/audit/verify/verify-corrections.ts";
import { verifySubmissions } from "#functions/audit/verify/verify-submissions.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { readTable } from "#test/journeys/export/exported-files.ts";
import { type Act, testActsAgainstReaders, type Total } from "#test/support/acts-and-readers.ts";
import { readDailyEmail } from "#test/support/daily-email.ts";
import { parsePage } from "#test/support/page-reader.ts";
import {
  type Followed,
  listProvinceReaders,
  loadCertificates,
  loadExport,
  readPaperPage,
  readReport,
} from "./province-readers.ts";
import { createProvinceWorld, idOf } from "./province-world.ts";

type Kind = "decision" | "proposal";

/** The first is followed, and the second's award always stands. A proposal's third is refused, and its fourth waits. */
const names = ["Lê Văn Anh", "Phan Bảy", "Phan Chín", "Phan Dần"];
const codes = { decision: "QĐ-LMHTX", proposal: "QĐ-UBND" };

/** Every page and email says this of a recorded grant that was withdrawn. */
const withdrawn = ["Đã hủy ghi nhận"];

async function fileAndGrant(kind: Kind): Promise<Followed> {
  const world = await createProvinceWorld();
  if (kind === "decision") return { ...world, ...(await world.filePaper("COMMENDATION", names.slice(0, 2), "615")) };

  const { paperId, ids } = await world.filePaper("MERIT_PROVINCE", names, "7");
  await world.deps.uploadScan(paperId, "evidence");
  const paper = Object.entries({ number: `615/${codes.proposal}`, date: "10/10/2022", issuer: "Tỉnh" });
  const outcomes = ["granted", "granted", "refused"].map((outcome, line): [string, string] => [outcome, ids[line]!]);
  idOf(await world.deps.request("lan", paperId, { fields: [...paper, ...outcomes] }));
  return { ...world, paperId, ids };
}

/** A reader cites a correction by its reason, or by calling the new name a correction. */
const correction = (name: string, facts: Record<string, string>): Act<Followed> => ({
  name,
  perform: async ({ correct, paperId }) => {
    const reason = `Lý do của ${name}`;
    await correct(paperId, 0, { ...facts, reason, wholePaper: "yes" });
    const { name: corrected } = facts;
    const byName = corrected === undefined ? [] : [`Đã đính chính ${corrected}`, `${corrected} (trước khi đính chính`];
    return { citations: [reason, ...byName], facts };
  },
});

const listActs = (kind: Kind): Act<Followed>[] => [
  {
    name: "the confirmed grant",
    perform: async ({ answer, findEntryId, paperId }) => {
      idOf(await answer("desk", await findEntryId(paperId, 0), "confirm", { together: "yes" }));
      return { citations: [], facts: { name: names[0]!, number: `615/${codes[kind]}` } };
    },
  },
  correction("a correction", { name: "Lê Văn Ân" }),
  correction("a second correction", { name: "Lê Văn Ấn" }),
  correction("a corrected number", { number: `651/${codes[kind]}` }),
  {
    name: "the withdrawal",
    perform: async ({ deps, answer, findEntryId, paperId }) => {
      deps.setNow(addSeconds(deps.clock.now(), 60));
      idOf(await answer("desk", await findEntryId(paperId, 0), "withdraw"));
      return { citations: withdrawn, ends: true };
    },
  },
];

const standing = (name: string, count: (world: Followed) => Promise<number>): Total<Followed> => ({
  name,
  count: async (world, held) => ({ actual: await count(world), expected: 1 + held }),
});

const readNumber = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1]);

const commonTotals: Total<Followed>[] = [
  standing("the count on the paper's page", async (world) =>
    readNumber(await readPaperPage(world), /(\d+) được khen/u),
  ),
  standing("the report's count", async (world) =>
    readNumber((await readReport(world)).join("|"), /(?:tặng cho |; )(\d+) cá nhân/u),
  ),
  standing("the season's count", ({ deps, paperId }) => deps.awardRegister.countGrants(2022, ["Kon Tum"], [paperId])),
  standing("the export's count", async (world) => {
    const rows = readTable(await loadExport(world), "khen-thuong");
    return rows.filter((row) => row["Hiệu lực"] === "Còn hiệu lực").length;
  }),
  {
    name: "the daily email, with all the news so far,",
    count: async ({ deps, ids }, held) => {
      const text = await readDailyEmail(deps, "hoa");
      const { name } = awardStanding((await deps.nominations.find(ids[0]!))!);
      const granted = [...text.matchAll(/(Lê Văn \S+) \(Kế toán\)/gu)].map((match) => match[1]);
      return {
        actual: { granted, tellsOfLostCorrection: held === 0 && /Lê Văn \S+\W+Đính chính/u.test(text) },
        expected: { granted: held === 1 ? [name] : [], tellsOfLostCorrection: false },
      };
    },
  },
  {
    name: "verify",
    count: async ({ deps, ids }) => {
      const { records } = await loadNominationRecords(deps, ids);
      const confirmed = await deps.earlierAwards.listByState("confirmed");
      const checks = [
        ...checkEarlierAwards(confirmed, await deps.seatChanges.listChain(), deps.hasher),
        ...(await verifySubmissions(deps, records)),
        await verifyCorrections(deps, records),
      ];
      return { actual: checks.flatMap(({ differences }) => differences), expected: [] };
    },
  },
];

const totals: Record<Kind, Total<Followed>[]> = {
  decision: [
    standing("the certificates' count", async (world) => (await loadCertificates(world)).holders.length),
    standing("the count in the list of papers", async ({ deps }) =>
      readNumber(parsePage(await deps.request("lan", "")).text, /(\d+) giấy khen/u),
    ),
  ],
  proposal: [
    {
      name: "the report's proposed against all their outcomes",
      count: async (world, held) => {
        const cells = await readReport(world);
        const first = cells.indexOf("Cộng", cells.indexOf("Chờ trả lời")) + 1;
        const [proposed, ...outcomes] = cells.slice(first, first + 4).map(Number);
        return {
          actual: { proposed, accountedFor: sum(outcomes), outcomes },
          expected: { proposed: 4, accountedFor: 4, outcomes: [1 + held, 2 - held, 1] },
        };
      },
    },
  ],
};

describe.each<Kind>(["decision", "proposal"])("an award by a province's %s", (kind) => {
  let world: Followed;
  beforeAll(async () => {
    world = await fileAndGrant(kind);
  });
  afterAll(() => world.deps.close());

  testActsAgainstReaders({
    getWorld: () => world,
    acts: listActs(kind),
    readers: listProvinceReaders(kind),
    totals: [...commonTotals, ...totals[kind]],
  });
});
