import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Chooser } from "../chooser.ts";
import type { Trait } from "./traits.ts";

export const national = "lien-minh-htx-viet-nam";
export const dakLak = "lien-minh-htx-dak-lak";
/** The province whose own server the `two-people` world is. */
export const ownProvince = "Đắk Lắk";
export const giaLai = "lien-minh-htx-gia-lai";

const demoYear = 2022;
const from = "2021-01-01";
const provinces = [
  {
    allianceId: dakLak,
    name: "Đắk Lắk",
    blocs: [
      ["Cà Phê", "Ca Cao", "Mắc Ca", "Lúa Gạo", "Mật Ong", "Sầu Riêng"],
      ["Thổ Cẩm", "Gốm Sứ", "Mây Tre", "Vận Tải"],
      ["Nấm Rơm", "Rau Sạch", "Hoa Lan"],
    ],
  },
  {
    allianceId: giaLai,
    name: "Gia Lai",
    blocs: [
      ["Hồ Tiêu", "Chanh Dây", "Mía Đường", "Cao Su"],
      ["Dược Liệu", "Chè Xanh", "Bò Sữa"],
    ],
  },
];

const toSlug = (name: string) =>
  name.toLowerCase().normalize("NFD").replaceAll("đ", "d").replaceAll(/\p{M}/gu, "").replaceAll(" ", "-");
const unitId = (name: string) => `htx-${toSlug(name)}`;

export const yearOf = (traits: readonly Trait[]): number => (traits.includes("new-year") ? 2026 : demoYear);

const readText = (path: string) => readFileSync(join(import.meta.dirname, "../../..", path), "utf8");

/**
 * The registry files of a run: one cluster of five provinces with the demo's people, of which two
 * have blocs and a season of their own. The merger of 2025 is left out, so that a run can enter its own.
 */
export function buildRegistryFiles(chooser: Chooser, traits: readonly Trait[]): object[] {
  const year = yearOf(traits);
  const base = JSON.parse(readText("schemas/data/registry.json")) as {
    organisations: { id: string }[];
    clusters: { year: number; members: string[] }[];
    campaigns: { until: string }[];
  };
  const clusters = base.clusters
    .filter((cluster) => cluster.members.includes(dakLak) && [demoYear, demoYear + 1].includes(cluster.year))
    .map((cluster) => ({ ...cluster, year: cluster.year - demoYear + year }));
  const kept = new Set([national, ...clusters.flatMap(({ members }) => members)]);
  const organisations = base.organisations
    .filter(({ id }) => kept.has(id))
    .map((organisation) => ({ ...organisation, until: undefined }));
  if (traits.includes("two-people"))
    return [
      { organisations },
      seatsOf([
        ["administrator", national, "Quản Lý"],
        ["reviewer", dakLak, "Soát Lại"],
      ]),
      buildProvince(provinces[0]!, year),
    ];
  const campaigns = base.campaigns.map((campaign) =>
    campaign.until > `${demoYear}` ? { ...campaign, until: `${year + 3}-12-31` } : campaign,
  );
  const demo = readText("infra/scenarios/demo/data/registry.json")
    .replaceAll(/(?<="closes": ")[^"]+/g, closingDay(year))
    .replaceAll(String(demoYear), String(year));
  return [
    { organisations, clusters, campaigns },
    withSecondSeason(JSON.parse(demo) as { seasons: { id: string; awards: string[] }[] }, year),
    seatsOf([
      ["officer", national, "Văn Phòng"],
      ...(chooser.chance("second reviewer", 0.5) ? [["reviewer", dakLak, "Soát Lại"]] : []),
      ...(chooser.chance("second administrator", 0.5) ? [["administrator", national, "Quản Lý"]] : []),
    ]),
    ...provinces.map((province) => buildProvince(province, year)),
  ];
}

/** Two open seasons offer an award of each scope, so that a nominee can wait in both. */
function withSecondSeason(demo: { seasons: { id: string; awards: string[] }[] }, year: number) {
  const first = demo.seasons.find(({ awards }) => awards.includes("MEDAL_COOP"));
  const awards = ["MEDAL_COOP", "TEAM_ADV", "MERIT_BCH"];
  const second = { ...first, id: `cuoi-nam-${year}`, name: `Đợt xét cuối năm ${year}`, awards };
  return { ...demo, seasons: [...demo.seasons, second] };
}

/** A run that starts in December also submits dossiers in the next year. */
const closingDay = (year: number) => (year === demoYear ? `${year}-12-31` : `${year + 1}-02-28`);

export const buildAdministratorFile = (today: string): object =>
  seatsOf([["administrator", national, "Tiếp Sức"]], today);

const seatsOf = (seats: readonly (readonly string[])[], firstDay = from) => ({
  people: seats.map(([, , name = ""]) => ({
    id: `p-${toSlug(name)}`,
    name: `Lê Thị ${name}`,
    email: `${toSlug(name)}@mau.example`,
  })),
  roles: seats.map(([role, organisationId, name = ""]) => ({
    role,
    organisationId,
    personId: `p-${toSlug(name)}`,
    from: firstDay,
  })),
});

const buildProvince = ({ allianceId, name: province, blocs }: (typeof provinces)[number], year: number) => ({
  organisations: blocs.flat().map((name) => ({
    id: unitId(name),
    kind: "cooperative",
    name: `HTX ${name} Mẫu`,
    province,
    place: `tỉnh ${province}`,
    from: "2013-07-01",
  })),
  ...seatsOf(blocs.flat().map((name) => ["officer", unitId(name), name])),
  clusters: blocs.map((names, index) => ({
    id: `${allianceId}-khoi-${index + 1}`,
    allianceId,
    name: `Khối ${index + 1}`,
    year,
    members: names.map(unitId),
    leader: unitId(names[0]!),
  })),
  seasons: [
    {
      id: `${allianceId}-${year}`,
      allianceId,
      name: `Khen thưởng của tỉnh ${province} năm ${year}`,
      kind: "annual",
      year,
      opens: `${year}-09-01`,
      closes: closingDay(year),
      awards: ["COMMENDATION", "MERIT_PROVINCE", "FLAG_PROVINCE", "MERIT_PM"],
      flagsPerCluster: 1,
      meritsPerCluster: 1,
    },
  ],
});
