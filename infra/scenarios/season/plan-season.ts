import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { demoNominationId } from "../demo/steps/nominate.ts";
import type { AwardFigure } from "./award-table.ts";
import {
  allianceAsNominator,
  sampleCooperative,
  type EmulationGroups,
  type Nominator,
  inventedName,
  sampleUnit,
} from "./clusters.ts";

/** A nomination round of the simulated half-year, stored in the registry as a season. */
export type SeasonRound = {
  readonly id: string;
  readonly name: string;
  readonly kind: "annual" | "thematic";
  readonly awards: readonly AwardCode[];
};

/** The four rounds of the first half of 2021, one for each line of the published figures. */
export const seasonRounds: readonly SeasonRound[] = [
  {
    id: "danh-hieu-2020",
    name: "Danh hiệu thi đua năm 2020 của Khối thi đua Cơ quan Liên minh HTX Việt Nam",
    kind: "annual",
    awards: ["WORKER_ADV", "FIGHTER_BASE", "FIGHTER_SECTOR", "TEAM_EXCELLENT", "TEAM_ADV"],
  },
  {
    id: "cum-khoi-2020",
    name: "Khen thưởng các Cụm, Khối thi đua hoàn thành xuất sắc nhiệm vụ năm 2020",
    kind: "annual",
    awards: ["FLAG_VCA", "MERIT_BCH"],
  },
  {
    id: "dai-hoi-lan-thu-vi",
    name: "Khen thưởng thành tích tổ chức Đại hội đại biểu toàn quốc lần thứ VI",
    kind: "thematic",
    awards: ["MERIT_CHAIR"],
  },
  {
    id: "75-nam-hop-tac-xa",
    name: "Kỷ niệm chương nhân dịp 75 năm ngày Hợp tác xã Việt Nam",
    kind: "thematic",
    awards: ["MEDAL_COOP"],
  },
];

/** A nomination that the simulated season will submit. */
export type PlannedNomination = {
  readonly id: string;
  readonly roundId: string;
  readonly award: AwardCode;
  readonly nominator: Nominator;
  /** Absent when the organisation itself is nominated. */
  readonly person?: { readonly name: string; readonly position: string };
  readonly name: string;
};

/** The organisations and nominations of a simulated season. */
export type SeasonPlan = {
  readonly nominators: readonly Nominator[];
  readonly nominations: readonly PlannedNomination[];
  /** The most flags that any one cluster nominates for. */
  readonly flagsPerCluster: number;
};

const unitAwards: readonly AwardCode[] = seasonRounds[0]?.awards ?? [];

/** Plans one nomination for each award in the figures. Deterministic. */
export function planSeason(figures: readonly AwardFigure[], groups: EmulationGroups): SeasonPlan {
  const alliances = groups.clusters.flatMap(({ members }) => members);
  const units: Nominator[] = [];
  const cooperatives: Nominator[] = [];
  const newUnit = () => append(units, sampleUnit(units.length + 1));
  const newCooperative = (province?: string) => {
    const homeProvince = province ?? alliances[cooperatives.length % alliances.length]?.province ?? "";
    return append(cooperatives, sampleCooperative(cooperatives.length + 1, homeProvince));
  };

  const flags = chooseFlagNominees(countOf(figures, "FLAG_VCA").collectives, groups, {
    newUnit,
    newCooperative,
  });
  const collectives = figures.flatMap(({ award, collectives: count }): NomineeChoice[] =>
    award === "FLAG_VCA"
      ? flags.nominators.map((nominator) => ({ award, nominator }))
      : repeat(count, () => ({
          award,
          nominator: unitAwards.includes(award) ? newUnit() : newCooperative(),
        })),
  );
  if (units.length === 0) newUnit();
  if (cooperatives.length === 0) newCooperative();

  let person = 0;
  const individuals = figures.flatMap(({ award, individuals: count }): NomineeChoice[] =>
    repeat(count, (index) => {
      const nominators = unitAwards.includes(award) ? units : cooperatives;
      const nominator = nominators[index % nominators.length] ?? newUnit();
      const position = positions[person % positions.length] ?? "";
      return { award, nominator, person: { name: inventedName((person += 1)), position } };
    }),
  );
  const nominations = [...collectives, ...individuals].map(toPlannedNomination);
  const nominators = [...new Set(nominations.map(({ nominator }) => nominator))];
  return { nominators, nominations, flagsPerCluster: flags.maxPerCluster };
}

const positions = ["Giám đốc", "Phó Giám đốc", "Kế toán trưởng", "Chuyên viên", "Thành viên"];

type NomineeChoice = Pick<PlannedNomination, "award" | "nominator" | "person">;

function toPlannedNomination(choice: NomineeChoice): PlannedNomination {
  const roundId = seasonRounds.find(({ awards }) => awards.includes(choice.award))?.id ?? "";
  const name = choice.person?.name ?? choice.nominator.name;
  return { ...choice, roundId, name, id: demoNominationId(roundId, choice.award, name) };
}

type NominatorFactory = {
  readonly newUnit: () => Nominator;
  readonly newCooperative: (province: string) => Nominator;
};

/** Spreads the flags evenly over blocks and clusters. A cluster's first flag goes to its leading alliance. */
function chooseFlagNominees(count: number, { clusters, blocks }: EmulationGroups, factory: NominatorFactory) {
  const bodies = blocks + clusters.length;
  const shareOf = (body: number) => Math.floor((count * (body + 1)) / bodies) - Math.floor((count * body) / bodies);
  const ofBlocks = Array.from({ length: blocks }, (_, body) => repeat(shareOf(body), () => factory.newUnit()));
  const ofClusters = clusters.map(({ members }, index) =>
    repeat(shareOf(blocks + index), (position) => {
      const member = members[position % members.length] ?? members[0];
      if (!member) throw new Error("a cluster without members");
      return position === 0 ? allianceAsNominator(member) : factory.newCooperative(member.province);
    }),
  );
  return {
    nominators: [...ofBlocks, ...ofClusters].flat(),
    maxPerCluster: Math.max(1, ...ofClusters.map((nominators) => nominators.length)),
  };
}

const countOf = (figures: readonly AwardFigure[], award: AwardCode) =>
  figures.find((figure) => figure.award === award) ?? { collectives: 0, individuals: 0 };

const repeat = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

function append(nominators: Nominator[], nominator: Nominator): Nominator {
  nominators.push(nominator);
  return nominator;
}
