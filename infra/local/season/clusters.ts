import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";

/** A provincial alliance as the registry that every system has knows it. */
type Alliance = { readonly id: string; readonly name: string; readonly province: string };

/** A cluster of provinces with its alliances; the first leads it. */
type SeasonCluster = {
  readonly id: string;
  readonly name: string;
  readonly members: readonly Alliance[];
};

/** How the provinces and the national units were divided for emulation in a year. */
export type Division = { readonly clusters: readonly SeasonCluster[]; readonly blocks: number };

const Divided = z.object({
  clusters: z.array(
    z.object({ id: z.string(), name: z.string(), provinces: z.array(z.string()).min(1) }),
  ),
  blocks: z.int().positive(),
});

const Registry = z.object({
  organisations: z.array(
    z.object({
      id: z.string(),
      kind: z.string(),
      name: z.string(),
      province: z.string(),
      from: z.string(),
      until: z.string().optional(),
    }),
  ),
});

const read = (path: string): unknown =>
  JSON.parse(readFileSync(join(import.meta.dirname, path), "utf8"));

/** The provincial alliances of a day, in the order of the registry. */
const alliancesOn = (day: string): Alliance[] =>
  Registry.parse(read("../../../schemas/data/registry.json")).organisations.filter(
    ({ kind, from, until }) =>
      kind === "provincial-alliance" && from <= day && (until === undefined || day <= until),
  );

/** The division of 2021 over the alliances of a day; every province is in one cluster. */
export const divisionOf2021 = (day: string): Division => {
  const alliances = alliancesOn(day);
  const { clusters, blocks } = Divided.parse(read("data/clusters-2021.json"));
  return {
    blocks,
    clusters: clusters.map(({ id, name, provinces }) => ({
      id,
      name,
      members: provinces.map((province) => {
        const found = alliances.find((one) => one.province === province);
        if (!found) throw new Error(`no alliance of ${province} on ${day}`);
        return found;
      }),
    })),
  };
};

/** A body that nominates: itself, or persons of its own. Cooperatives and units are invented. */
export type House = {
  readonly id: string;
  readonly kind: "cooperative" | "unit" | "provincial-alliance";
  readonly name: string;
  readonly province: string;
  /** Whose officer writes its dossiers. */
  readonly officer: string;
};

const numbered = (number: number) => String(number).padStart(3, "0");

/** An invented cooperative of a real province. */
export const cooperative = (number: number, province: string): House => {
  const id = `htx-mau-${numbered(number)}-${slugOf(province)}`;
  const name = `HTX dịch vụ nông nghiệp Mẫu ${numbered(number)} ${province}`;
  return { id, kind: "cooperative", name, province, officer: `ho-so@${id}.example` };
};

/** An invented unit of the national alliance, which has its seat in the capital. */
export const unit = (number: number): House => {
  const id = `don-vi-mau-${numbered(number)}`;
  const name = `Đơn vị trực thuộc Mẫu ${numbered(number)}`;
  return { id, kind: "unit", name, province: "Hà Nội", officer: `ho-so@${id}.example` };
};

/** A provincial alliance that nominates for itself. */
export const allianceHouse = (alliance: Alliance): House => ({
  ...alliance,
  kind: "provincial-alliance",
  officer: castOf(alliance).officer,
});

/** Invented people of the national level, by what they do. */
export const nationalCast = {
  desk: "tccb@lmhtxvn.example",
  chairman: "chutich@lmhtxvn.example",
  council: Array.from(
    { length: 11 },
    (_, at) => `hoidong${String(at + 1).padStart(2, "0")}@lmhtxvn.example`,
  ),
} as const;

const houseOf = ({ province }: Pick<Alliance, "province">) => `lmhtx-${slugOf(province)}.example`;

/** Who writes, appraises and votes for an alliance. */
export const castOf = (alliance: Pick<Alliance, "province">) => ({
  officer: `thi-dua@${houseOf(alliance)}`,
  reviewer: `tham-dinh@${houseOf(alliance)}`,
  voter: `lanh-dao@${houseOf(alliance)}`,
});

const surnames =
  "Nguyễn Trần Lê Phạm Hoàng Phan Vũ Đặng Bùi Đỗ Hồ Ngô Dương Lý Đinh Mai Trịnh Lương Hà".split(
    " ",
  );
const middles =
  "Thị Văn Hữu Thanh Ngọc Minh Quang Xuân Đức Kim Thúy Hồng Công Bá Gia Diệu Như".split(" ");
const thirds =
  "An Bình Cúc Dung Giang Hạnh Hòa Khánh Lan Liên Mơ Nga Oanh Phúc Quế Sen Tâm Uyên Vân Xoan Yến Thảo Trúc".split(
    " ",
  );

/** Every name ends so, as names of the demonstration do: nobody is called that. */
const sample = "Mẫu";

/** A person who does not exist, by number; no two numbers of one season have the same name. */
export const inventedName = (number: number): string => {
  const word = (words: readonly string[]) => words[number % words.length] ?? "";
  // The lists are of lengths without a common divisor, so all combinations come before any again.
  const round = Math.floor(number / (surnames.length * middles.length * thirds.length));
  const parts = [word(surnames), word(middles), word(thirds), sample];
  return round === 0 ? parts.join(" ") : [...parts, String(round + 1)].join(" ");
};

/** A name as part of an id or an address: letters of the English alphabet, digits and hyphens. */
export const slugOf = (name: string): string =>
  name
    .replaceAll(/[Đđ]/gu, "d")
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .replaceAll(/^-|-$/gu, "");
