// @module-tag premerge

import { afterAll, beforeAll, describe, expect } from "vitest";
import { loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifyAwardRows } from "#functions/audit/verify/verify-award-rows.ts";
import { verifyCorrections } from "#functions/audit/verify/verify-corrections.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import { showFairnessReport } from "#functions/reports/fairness/show-report.handler.ts";
import { parseResultsPeriod } from "#functions/reports/results/period.rules.ts";
import { loadResultsReport } from "#functions/reports/results/show-results.handler.ts";
import { showSeason } from "#functions/reports/season/show-season.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import type { CertificatesDocument } from "#schemas/documents/certificate-document.ts";
import type { AmendingAct, Nominee } from "#schemas/nominations/nomination.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { sum } from "#schemas/values/sum.ts";
import { readTable } from "#test/journeys/export/exported-files.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { type Act, testActsAgainstReaders, type Total } from "#test/support/acts-and-readers.ts";
import { readDailyEmail } from "#test/support/daily-email.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { actNames, listNationalReaders, loadExport, loadPayList, readCertificates } from "./national-readers.ts";
import { type Changes, createNationalWorld, type NationalWorld, prizeDong } from "./national-world.ts";

type Story = { readonly nominee: Nominee; readonly granted: Changes } & Record<"first" | "second" | "change", Changes>;

const stories: Record<string, Story> = {
  "a person's award": {
    nominee: { kind: "individual", name: "Lê Văn An", position: "Thủ quỹ", organisationId: "htx-po-ko" },
    granted: { name: "Lê Văn An", kind: "Thủ quỹ", place: "Ia Chim" },
    first: { name: "Lê Văn Ân", kind: "Kế toán" },
    second: { name: "Lê Văn Ấn", kind: "Kiểm soát viên", place: "HTX Nông, lâm nghiệp Pô Kô, xã Đắk Hà" },
    change: { kind: "Phó Giám đốc" },
  },
  "a unit's award": {
    nominee: { kind: "collective", name: "HTX Pô Cô", organisationId: "htx-po-ko" },
    granted: { name: "HTX Pô Cô", place: "Ia Chim" },
    first: { name: "HTX Công bằng Pô Kô" },
    second: { name: "HTX Nông nghiệp Pô Kô", place: "xã Đắk Hà" },
    change: { place: "xã Đắk Mar" },
  },
};

const cite = ({ number }: Decision) => formatDecisionNumber(number!);

const amendment = (name: string, act: AmendingAct, facts: Changes): Act<NationalWorld> => ({
  name,
  perform: async (world) => ({ citations: [cite(await world.amend(act, [2], facts))], facts }),
});

const listActs = ({ nominee, granted, first, second, change }: Story): Act<NationalWorld>[] => [
  {
    name: actNames.grant,
    perform: async (world) => ({ citations: [cite(await world.grant(nominee))], facts: granted }),
  },
  amendment(actNames.first, "correct", first),
  amendment(actNames.second, "correct", second),
  amendment(actNames.change, "change", change),
  {
    name: actNames.revocation,
    perform: async (world) => ({
      citations: [cite(await world.amend("revoke", [2])), "Khen thưởng đã bị thu hồi", '"standing":"revoked"'],
      ends: true,
    }),
  },
];

/** The bystander's award always stands. */
const standing = (name: string, count: (world: NationalWorld) => Promise<number>): Total<NationalWorld> => ({
  name,
  count: async (world, held) => ({ actual: await count(world), expected: 1 + held }),
});

const totals: Total<NationalWorld>[] = [
  standing("the pay list's count", async (world) => (await loadPayList(world)).rows.length),
  standing(
    "the certificates' count",
    async (world) => (JSON.parse(await readCertificates(world)) as CertificatesDocument).holders.length,
  ),
  standing("the export's count", async (world) => {
    return readTable(await loadExport(world), "khen-thuong").filter((row) => row["Hiệu lực"] === "Còn hiệu lực").length;
  }),
  standing("the register's count", async ({ deps }) => {
    return (await deps.decisions.listAwardRows(2022)).filter(({ revokedBy }) => revokedBy === undefined).length;
  }),
  standing("the public check's count", async ({ deps }) => {
    const { facts } = (await loadDecisionVerification(deps, 1, 2022))!;
    return facts!.awardees.filter(({ revokedBy }) => revokedBy === undefined).length;
  }),
  standing("the results report's count", async ({ deps }) => {
    const { all } = await loadResultsReport(
      deps,
      parseResultsPeriod(new URLSearchParams("year=2022&part=H2"), "2022-11-10"),
    );
    return all.collectives + all.individuals;
  }),
  standing("the season's count", async ({ deps }) => {
    const page = parsePage(
      await showSeason(deps, aSignedInRequest(signedInAs("desk"), { query: new URLSearchParams("year=2022") })),
    );
    return Number(/(\d+) trong 2 hồ sơ đã được khen thưởng/u.exec(page.text)?.[1]);
  }),
  ...["hoa", "lan"].map((personId): Total<NationalWorld> => ({
    name: `the daily email to ${personId}, with all the news so far,`,
    count: async (world, held) => {
      const text = await readDailyEmail(world.deps, personId);
      const dossier = (await world.deps.nominations.find(world.getAwardeeId(2)))!;
      const { name } = awardStanding(dossier);
      // Each amendment's own row quotes the name that it replaced.
      const congratulation = text.split(/Tin khác|Đã đính chính|Đã thu hồi/u)[0]!;
      const hasFormerName = name !== dossier.nominee.name && congratulation.includes(dossier.nominee.name);
      return {
        actual: { hasFormerName, offersLostCertificate: held === 0 && text.includes("bản in mới") },
        expected: { hasFormerName: false, offersLostCertificate: false },
      };
    },
  })),
  {
    name: "the prize money",
    count: async (world, held) => {
      const { rows, notes } = await loadPayList(world);
      const total = (1 + held) * prizeDong;
      return {
        actual: [sum(rows.map((row) => Number(row[6]))), notes[1]],
        expected: [total, `Tổng tiền thưởng: ${total.toLocaleString("vi-VN")} đồng`],
      };
    },
  },
  {
    name: "the fairness report, which counts choices,",
    count: async ({ deps }) => {
      const { text } = parsePage(
        await showFairnessReport(
          deps,
          aSignedInRequest(signedInAs("desk"), { query: new URLSearchParams("from=2022&to=2022") }),
        ),
      );
      return {
        actual: text,
        expected: expect.stringMatching(/và 2 khen thưởng đã ghi.*tính cả khen thưởng sau đó bị thu hồi/u),
      };
    },
  },
  {
    name: "verify",
    count: async ({ deps, getAwardeeId }) => {
      const { records } = await loadNominationRecords(deps, [getAwardeeId(1), getAwardeeId(2)]);
      const checks = [await verifyAwardRows(deps, [{ number: 1, year: 2022 }]), await verifyCorrections(deps, records)];
      return { actual: checks.flatMap(({ differences }) => differences), expected: [] };
    },
  },
];

describe.each(Object.entries(stories))("%s", (_, story) => {
  let world: NationalWorld;
  beforeAll(async () => {
    world = await createNationalWorld();
  });
  afterAll(() => world.deps.close());

  testActsAgainstReaders({
    getWorld: () => world,
    acts: listActs(story),
    readers: listNationalReaders(story.nominee, Object.keys(story.granted)),
    totals,
  });
});
