import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Instant } from "#schemas/primitives.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { addSeconds, dayBefore, toLocalDate } from "#schemas/values/dates.ts";

const from = "2021-01-01";

const holder = (id: string, name: string, role: RoleName, organisationId: string = nationalAllianceId) => ({
  id: `p-${id}`,
  name,
  email: `${id}@trial.example`,
  role,
  organisationId,
});

/** The national seats, which all runs share. */
export const trialStaff = {
  administrator: holder("admin", "Trần Văn Trị", "administrator"),
  desk: holder("desk", "Nguyễn Thị Sổ", "desk"),
  chairman: holder("chairman", "Nguyễn Văn Ký", "chairman"),
};

export const trialCouncil = ["Phạm Văn Nhất", "Lê Thị Nhị", "Trần Văn Tam"].map((name, index) =>
  holder(`council-${index + 1}`, name, index === 0 ? "council-chair" : "council-member"),
);

export type TrialPlan = ReturnType<typeof planTrial>;

/**
 * Invents one run's season, cluster, provinces and cooperative. They are its own, so no earlier run has used its flags
 * or left it work, and no real merger or campaign limits the date.
 */
export function planTrial(code: string, now: Instant) {
  const id = `trial-${code}`;
  const today = toLocalDate(now);
  const year = Number(today.slice(0, 4));
  const closes = toLocalDate(addSeconds(now, 7 * 86_400));

  const buildAlliance = (number: number) => ({
    id: `${id}-${number}`,
    kind: "provincial-alliance",
    name: `Liên minh HTX tỉnh Mẫu ${code}-${number}`,
    province: `Mẫu ${code}-${number}`,
  });
  const own = buildAlliance(1);
  // An alliance does not vote on its own cooperative, and a secret vote needs three voters.
  const others = [2, 3, 4].map(buildAlliance);
  const unit = {
    id: `${id}-htx`,
    kind: "cooperative",
    name: `HTX Mẫu ${code}`,
    province: own.province,
  };

  const officer = holder(`officer-${code}`, "Bùi Thị Mẫu", "officer", unit.id);
  const reviewer = holder(`reviewer-${code}`, "Đinh Thị Duyệt", "reviewer", own.id);
  const leader = holder(`leader-${code}`, "Nguyễn Thị Phiếu", "cluster-voter", own.id);
  const voters = others.map((one) => holder(`voter-${one.id}`, "Phan Văn Phiếu", "cluster-voter", one.id));
  const people = [...Object.values(trialStaff), ...trialCouncil, officer, reviewer, leader, ...voters];

  const registry = RegistryFile.parse({
    organisations: [own, ...others, unit].map((one) => ({ ...one, from, sample: true })),
    people,
    roles: people.map((person) => ({ ...person, personId: person.id, from })),
    campaigns: [{ id: "trial", name: "Phong trào thi đua mẫu", from }],
    clusters: [
      {
        id,
        name: `Cụm thi đua mẫu ${code}`,
        year,
        members: [own, ...others].map((one) => one.id),
        leader: own.id,
      },
    ],
    seasons: [
      {
        id,
        name: `Cờ thi đua năm ${year} (chạy thử ${code})`,
        kind: "annual",
        year,
        campaignId: "trial",
        opens: dayBefore(today),
        closes,
        awards: ["FLAG_VCA"],
        requiresPledge: false,
      },
    ],
  });

  return { code, seasonId: id, closes, unit, officer, reviewer, leader, voters, registry };
}
